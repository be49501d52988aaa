using System.Collections.Concurrent;
using System.Globalization;
using System.Runtime.InteropServices;
using MongoDB.Bson;
using MongoDB.Driver;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>
/// The <see cref="DayCount"/>s of long lists in MongoDB: one document a list, with its past days. No count is ever
/// incremented, so none can drift. A writer marks the days that it changed, and the next reader counts those again. The
/// current day is counted for each request, so that new articles need no mark.
/// </summary>
/// <param name="states">Holds the counts.</param>
/// <param name="articles">The counted articles.</param>
/// <param name="time">The clock.</param>
/// <param name="timeField">The time by which the lists are sorted.</param>
/// <param name="idPrefix">Begins the ids of the documents with these counts.</param>
internal sealed class MongoDayCounts(
    IMongoCollection<BsonDocument> states,
    IMongoCollection<ArticleRow> articles,
    TimeProvider time,
    string timeField = "firstPublished",
    string idPrefix = "days:"
)
{
    // Earlier releases mark no days, but increase the count in this document with each write.
    private const string EarlierRelease = "flush";

    // Marked days that are at most this far apart are counted by one query.
    private const int MaxGapDays = 7;

    // A day's count is stored this long after its end. Larger than any clock difference among Rendering's processes.
    private static readonly TimeSpan Delay = TimeSpan.FromHours(1);

    private readonly ConcurrentDictionary<string, Lazy<Task<IReadOnlyList<DayCount>>>> firstCounts = new();

    /// <summary>Marks past days of lists as changed. Call it after the articles are written.</summary>
    public async Task MarkChangedAsync(
        IReadOnlyList<(IReadOnlyList<string> Lists, DateTimeOffset Time)> places,
        CancellationToken cancellation
    )
    {
        var today = DayCount.GetDay(time.GetUtcNow());
        var past = places.Where(place => DayCount.GetDay(place.Time) < today).ToList();
        if (past.Count == 0)
            return;
        // One write marks each of the days in each of the lists. A list without a document needs no mark.
        var ids = past.SelectMany(place => place.Lists).Distinct().Select(list => idPrefix + list);
        var marks = past.Select(place => DayCount.GetDay(place.Time))
            .Distinct()
            .Select(day => new BsonElement($"marks.{day}", ObjectId.GenerateNewId()));
        await states.UpdateManyAsync(
            ByIds(ids),
            new BsonDocument("$set", new BsonDocument(marks)),
            cancellationToken: cancellation
        );
    }

    /// <summary>The days on which a list has articles, newest first.</summary>
    public async Task<IReadOnlyList<DayCount>> ReadAsync(string list, CancellationToken cancellation)
    {
        var (stored, earlierWrites) = await FindAsync(list, cancellation);
        if (stored is null)
        {
            var start = await CountAsync(list, 0, int.MaxValue, DayCount.MaxWalk, cancellation);
            if (start.Sum(day => day.Count) < DayCount.MaxWalk)
                return start;
        }
        if (stored?.GetValue("earlierWrites", null) == earlierWrites)
            return await UpdateAsync(list, stored!, earlierWrites, cancellation);
        // Readers share the count of a whole list, and it goes on if they give up. It may have begun before the change
        // that this reader must see, so the document is read again.
        await firstCounts.GetOrAdd(list, _ => new(() => CountAllAsync(list))).Value.WaitAsync(cancellation);
        (stored, earlierWrites) = await FindAsync(list, cancellation);
        return stored is null ? [] : await UpdateAsync(list, stored, earlierWrites, cancellation);
    }

    /// <summary>
    /// The lengths of some lists, in two queries. Only a long list whose stored days are outdated is read by itself,
    /// which renews them.
    /// </summary>
    public async Task<List<int>> SumAsync(IReadOnlyList<string> lists, CancellationToken cancellation)
    {
        var ids = lists.Select(list => idPrefix + list).Append(EarlierRelease);
        var found = (await states.Find(ByIds(ids)).ToListAsync(cancellation)).ToDictionary(row => row["_id"].AsString);
        var earlierWrites = found.GetValueOrDefault(EarlierRelease)?["count"] ?? 0;
        var stored = lists.Select(list => found.GetValueOrDefault(idPrefix + list)).Select(KeepIfCurrent).ToList();
        var pipelines = lists.Select((list, index) => CountRest(list, stored[index]?["until"].AsInt32 ?? 0, index));
        var rests = (await articles.AggregateAllAsync([.. pipelines], cancellation)).ToDictionary(
            row => row["_id"].AsInt32,
            row => row["count"].ToInt32()
        );
        var lengths = new List<int>();
        foreach (var (index, list) in lists.Index())
        {
            var rest = rests.GetValueOrDefault(index);
            if (rest < DayCount.MaxWalk)
                lengths.Add(rest + (stored[index] is { } past ? GetDays(past).Sum(day => day.Count) : 0));
            else
                lengths.Add((await ReadAsync(list, cancellation)).Sum(day => day.Count));
        }
        return lengths;

        BsonDocument? KeepIfCurrent(BsonDocument? row) =>
            row?.GetValue("earlierWrites", null) == earlierWrites && row!["marks"].AsBsonDocument.ElementCount == 0
                ? row
                : null;

        BsonDocument[] CountRest(string list, int from, int index) =>
            [
                new("$match", CreateFilter(list, from, int.MaxValue)),
                new("$limit", DayCount.MaxWalk),
                new(
                    "$group",
                    new BsonDocument
                    {
                        ["_id"] = new BsonDocument("$literal", index),
                        ["count"] = new BsonDocument("$sum", 1),
                    }
                ),
            ];
    }

    /// <summary>Like <see cref="ReadAsync"/>, but counts anew if the days do not add up to the known length.</summary>
    public async Task<IReadOnlyList<DayCount>> ReadCheckedAsync(string list, int length, CancellationToken cancellation)
    {
        var days = await ReadAsync(list, cancellation);
        if (days.Sum(day => day.Count) == length)
            return days;

        var invalidate = new BsonDocument("$unset", new BsonDocument("earlierWrites", ""));
        await states.UpdateOneAsync(ByIds([idPrefix + list]), invalidate, cancellationToken: cancellation);
        return await ReadAsync(list, cancellation);
    }

    /// <summary>The lists with a prefix that ends in a colon. It reads every article of these lists.</summary>
    public async Task<IReadOnlyList<(string List, int Count)>> CountListsAsync(
        string prefix,
        CancellationToken cancellation
    )
    {
        // The semicolon is the character after the colon.
        var range = new BsonDocument { ["$gt"] = prefix, ["$lt"] = prefix[..^1] + ";" };
        BsonDocument[] steps =
        [
            new("$match", new BsonDocument("lists", new BsonDocument("$elemMatch", range))),
            new("$unwind", "$lists"),
            new("$match", new BsonDocument("lists", range)),
            new("$group", new BsonDocument { ["_id"] = "$lists", ["count"] = new BsonDocument("$sum", 1) }),
        ];
        using var cursor = await articles.AggregateAsync<BsonDocument>(
            steps,
            new() { AllowDiskUse = true },
            cancellation
        );
        return
        [
            .. (await cursor.ToListAsync(cancellation)).Select(row => (row["_id"].AsString, row["count"].ToInt32())),
        ];
    }

    private async Task<(BsonDocument? Stored, BsonValue EarlierWrites)> FindAsync(
        string list,
        CancellationToken cancellation
    )
    {
        var found = await states.Find(ByIds([idPrefix + list, EarlierRelease])).ToListAsync(cancellation);
        return (
            found.Find(document => document["_id"] != EarlierRelease),
            found.Find(document => document["_id"] == EarlierRelease)?["count"] ?? 0
        );
    }

    private async Task<IReadOnlyList<DayCount>> CountAllAsync(string list)
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(10));
        try
        {
            // The document comes first, so that it gets the marks of changes during the count.
            await states.UpdateOneAsync(
                new BsonDocument("_id", idPrefix + list),
                new BsonDocument(
                    "$setOnInsert",
                    new BsonDocument { ["revision"] = ObjectId.GenerateNewId(), ["marks"] = new BsonDocument() }
                ),
                new UpdateOptions { IsUpsert = true },
                timeout.Token
            );
            var (stored, earlierWrites) = await FindAsync(list, timeout.Token);
            return stored is null ? [] : await UpdateAsync(list, stored, earlierWrites, timeout.Token);
        }
        finally
        {
            firstCounts.TryRemove(list, out _);
        }
    }

    // Counts the days that the document lacks or has marked, and stores the past ones.
    private async Task<IReadOnlyList<DayCount>> UpdateAsync(
        string list,
        BsonDocument stored,
        BsonValue earlierWrites,
        CancellationToken cancellation
    )
    {
        var isValid = stored.GetValue("earlierWrites", null) == earlierWrites;
        var (storedUntil, marks) = (isValid ? stored["until"].AsInt32 : 0, stored["marks"].AsBsonDocument);
        var until = Math.Max(storedUntil, DayCount.GetDay(time.GetUtcNow() - Delay));
        var days = isValid ? GetDays(stored) : [];
        foreach (var (from, to) in GetRanges(marks, storedUntil))
        {
            days.RemoveAll(day => day.Day >= from && day.Day < to);
            var index = days.FindIndex(day => day.Day < from);
            days.InsertRange(index < 0 ? days.Count : index, await CountAsync(list, from, to, null, cancellation));
        }
        if (until > storedUntil || marks.ElementCount > 0)
            await SaveAsync(stored, days.FindAll(day => day.Day < until), until, earlierWrites, cancellation);
        return days;
    }

    private static List<(int From, int To)> GetRanges(BsonDocument marks, int storedUntil)
    {
        var ranges = new List<(int From, int To)>();
        var marked = marks.Names.Select(name => int.Parse(name, CultureInfo.InvariantCulture));
        foreach (var day in marked.Where(day => day < storedUntil).Order())
            if (ranges is [.., var last] && day - last.To < MaxGapDays)
                ranges[^1] = (last.From, day + 1);
            else
                ranges.Add((day, day + 1));
        return [.. ranges, (storedUntil, int.MaxValue)];
    }

    // Does nothing if another reader was first. Marks that were set or renewed since the document was read stay.
    private Task SaveAsync(
        BsonDocument stored,
        List<DayCount> days,
        int until,
        BsonValue earlierWrites,
        CancellationToken cancellation
    )
    {
        var (current, counted) = (
            new BsonDocument("$objectToArray", "$marks"),
            new BsonDocument("$objectToArray", new BsonDocument("$literal", stored["marks"]))
        );
        var fields = new BsonDocument
        {
            ["revision"] = ObjectId.GenerateNewId(),
            ["earlierWrites"] = earlierWrites,
            ["until"] = until,
            // As bytes: the driver takes milliseconds to decode the thousands of documents of a decade.
            ["days"] = MemoryMarshal.AsBytes(CollectionsMarshal.AsSpan(days)).ToArray(),
            ["marks"] = new BsonDocument(
                "$arrayToObject",
                new BsonDocument("$setDifference", new BsonArray { current, counted })
            ),
        };
        return states.UpdateOneAsync(
            new BsonDocument { ["_id"] = stored["_id"], ["revision"] = stored["revision"] },
            new PipelineUpdateDefinition<BsonDocument>(new[] { new BsonDocument("$set", fields) }),
            cancellationToken: cancellation
        );
    }

    // Reads an index alone. Only the index of all published articles has the time of storing.
    private async Task<List<DayCount>> CountAsync(
        string list,
        int from,
        int to,
        int? limit,
        CancellationToken cancellation
    )
    {
        var isAll = list == ListNames.All;
        var filter = CreateFilter(list, from, to);
        var day = new BsonDocument(
            "$dateDiff",
            new BsonDocument
            {
                ["startDate"] = new BsonDateTime(0),
                ["endDate"] = "$" + timeField,
                ["unit"] = "day",
            }
        );
        var group = new BsonDocument { ["_id"] = day, ["count"] = new BsonDocument("$sum", 1) };
        if (isAll)
            group["changed"] = new BsonDocument("$max", "$storedAt");
        BsonDocument[] steps = limit is { } most
            ? [new("$match", filter), new("$limit", most), new("$group", group)]
            : [new("$match", filter), new("$group", group)];
        using var cursor = await articles.AggregateAsync<BsonDocument>(steps, cancellationToken: cancellation);
        return
        [
            .. (await cursor.ToListAsync(cancellation))
                .Select(row => new DayCount(
                    row["_id"].ToInt32() + DayCount.EpochDay,
                    row["count"].ToInt32(),
                    isAll ? row["changed"].AsBsonDateTime.MillisecondsSinceEpoch : 0
                ))
                .OrderByDescending(counted => counted.Day),
        ];
    }

    private BsonDocument CreateFilter(string list, int from, int to)
    {
        var filter = list == ListNames.All ? new BsonDocument("status", "Published") : new BsonDocument("lists", list);
        filter[timeField] = new BsonDocument
        {
            ["$gte"] = new BsonDateTime(DayCount.GetStart(from)),
            ["$lt"] = new BsonDateTime(DayCount.GetStart(to)),
        };
        return filter;
    }

    private static List<DayCount> GetDays(BsonDocument stored) =>
        [.. MemoryMarshal.Cast<byte, DayCount>(stored["days"].AsByteArray)];

    private static BsonDocument ByIds(IEnumerable<string> ids) =>
        new("_id", new BsonDocument("$in", new BsonArray(ids)));
}
