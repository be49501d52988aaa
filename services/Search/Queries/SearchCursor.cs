using System.Globalization;
using Broadsheet.Search.Engines;

namespace Broadsheet.Search.Queries;

/// <summary>
/// The end of a page of hits. The next page begins behind that hit, wherever it stands by then, so that a withdrawal
/// or a new article before it makes no reader miss another.
/// </summary>
/// <param name="Skipped">The number of hits up to it, when its page was read.</param>
/// <param name="Now">The time of the first page, from which ages are counted on all pages.</param>
/// <param name="Last">The last hit.</param>
/// <param name="EarlierIds">The hits just before it, which stand in if it is gone.</param>
internal sealed record SearchCursor(int Skipped, DateTimeOffset Now, IndexHit Last, IReadOnlyList<string> EarlierIds)
{
    public const string Pattern = "[0-9]{1,5}_[0-9]{1,14}_-?[0-9]{1,15}_[0-9]{1,12}(_[a-z0-9]{1,16}){1,4}";

    private const int MaxEarlierIds = 3;
    private const double ScoreUnit = 1e-6;

    // Other articles shift all scores, because they make a word more or less rare.
    private const float Drift = 2;

    /// <summary>The cursor behind the last of some hits, which begin with the first of the search.</summary>
    public static SearchCursor Create(IReadOnlyList<IndexHit> hits, DateTimeOffset now) =>
        new(hits.Count, now, hits[^1], [.. hits.SkipLast(1).TakeLast(MaxEarlierIds).Select(hit => hit.Id)]);

    /// <summary>Reads a text that matches <see cref="Pattern"/>.</summary>
    public static SearchCursor Parse(string text)
    {
        var parts = text.Split('_');
        var numbers = Array.ConvertAll(parts[..4], part => long.Parse(part, CultureInfo.InvariantCulture));
        var last = new IndexHit(parts[4], (float)(numbers[3] * ScoreUnit), numbers[2]);
        return new((int)numbers[0], DateTimeOffset.FromUnixTimeMilliseconds(numbers[1]), last, parts[5..]);
    }

    public string Format()
    {
        var score = float.IsFinite(Last.Score) ? (long)Math.Ceiling(Last.Score / ScoreUnit) : 0;
        long[] numbers = [Skipped, Now.ToUnixTimeMilliseconds(), Last.Published, score];
        var parts = numbers.Select(number => number.ToString(CultureInfo.InvariantCulture));
        return string.Join('_', [.. parts, Last.Id, .. EarlierIds]);
    }

    /// <summary>The number of today's hits that stand before the next page.</summary>
    public int CountPassed(List<IndexHit> hits, SearchOrder order)
    {
        if (order != SearchOrder.Relevance)
            return hits.TakeWhile(hit => IsPassed(hit, order)).Count();
        var places = EarlierIds
            .Append(Last.Id)
            .Select(id => hits.FindIndex(hit => hit.Id == id))
            .Where(place => place >= 0)
            .ToList();
        // An edit may have moved one of them, so the highest decides. In doubt, a hit comes twice.
        return places is []
            ? hits.TakeWhile(hit => hit.Score > Last.Score * Drift).Count()
            : places.Min() + places.Count;
    }

    private bool IsPassed(IndexHit hit, SearchOrder order)
    {
        if (hit.Published == Last.Published)
            return string.CompareOrdinal(hit.Id, Last.Id) <= 0;
        return hit.Published > Last.Published == (order == SearchOrder.Newest);
    }
}
