using System.Globalization;

namespace Broadsheet.Stores.Documents;

/// <summary>A place in a list that has its newest record first. Its text is the cursor of the next page.</summary>
/// <param name="Time">The time of the last record that was read.</param>
/// <param name="Id">Its id, which orders the records of one time.</param>
public sealed record TimePosition(DateTimeOffset Time, string Id)
{
    private const string Format = "yyyyMMddHHmmssfffffff";

    /// <summary>Null if the text is no cursor.</summary>
    public static TimePosition? Parse(string? text)
    {
        if (text?.Split('-', 2) is not [var digits, var id])
            return null;
        var culture = CultureInfo.InvariantCulture;
        return DateTimeOffset.TryParseExact(digits, Format, culture, DateTimeStyles.AssumeUniversal, out var time)
            ? new(time, id)
            : null;
    }

    /// <summary>
    /// Reads the records of a query after a place, the newest first, in batches of the query's limit.
    /// </summary>
    public static async IAsyncEnumerable<T> ReadNewestAsync<T>(
        DocumentCollection<T> collection,
        DocumentQuery<T> query,
        DocumentField<T, DateTimeOffset> field,
        Func<T, TimePosition> locate,
        TimePosition? after
    )
        where T : class, IDocument
    {
        var newest = query with { OrderBy = field, IsDescending = true };
        while (true)
        {
            // An import gives thousands the same time, so the rest of a tie is read before older records.
            var next = after is null
                ? newest
                : newest.And(field.Is(after.Time), DocumentFields.GetId<T>().GreaterThan(after.Id));
            var page = await collection.ListAsync(next, default);
            if (page is [] && after is not null)
                page = await collection.ListAsync(newest.And(field.LessThan(after.Time)), default);
            if (page is [])
                yield break;
            foreach (var record in page)
                yield return record;
            after = locate(page[^1]);
        }
    }

    public override string ToString() => $"{Time.UtcDateTime.ToString(Format, CultureInfo.InvariantCulture)}-{Id}";
}
