using Broadsheet.Contracts;
using Broadsheet.Ingestion.Intake.Acceptances;

namespace Broadsheet.Ingestion.Policy;

/// <summary>
/// Carries the embargo and the doubts of a version that Storage never gets over to the next one. A sender who corrects
/// a text often leaves its notice out, and does not mean to release it.
/// </summary>
internal static class EarlierHold
{
    private const string Explanation = "A later version does not lift the hold of an earlier one.";
    private const int MaxDoubts = 100;

    /// <summary>The later version, held like the earlier one unless it says otherwise.</summary>
    public static PendingArticle Keep(PendingArticle later, PendingArticle? earlier, DateTimeOffset now)
    {
        if (earlier is null || IsDecided(later))
            return later;
        if (later.Article.Embargo is { } stated && stated != earlier.Article.Embargo)
            return later;
        later = KeepEmbargo(later, earlier.Article.Embargo, now);
        var inherited = earlier.Doubts.Except(later.Doubts).ToList();
        if (inherited is [])
            return later;
        return later with
        {
            Doubts = [.. later.Doubts.Concat(inherited).Take(MaxDoubts).Where(one => one != Explanation), Explanation],
            SuggestedTime = later.SuggestedTime ?? earlier.SuggestedTime,
        };
    }

    /// <summary>The version with a running embargo, if it says nothing of one.</summary>
    public static PendingArticle KeepEmbargo(PendingArticle later, DateTimeOffset? end, DateTimeOffset now)
    {
        if (later.Article.Embargo is not null || IsDecided(later) || !(end > now))
            return later;
        return later with
        {
            Article = later.Article with { Embargo = end },
            Origin = (later.Origin ?? new()) with { IsEmbargoKept = true },
            Changes = [.. later.Changes, $"It names no embargo, so that of its earlier version stays, until {end:u}."],
        };
    }

    /// <summary>The versions in their order, each held like the one of its article before it.</summary>
    public static IReadOnlyList<PendingArticle> KeepAll(IEnumerable<PendingArticle> versions, DateTimeOffset now)
    {
        var all = versions.ToArray();
        var previous = new Dictionary<string, PendingArticle>();
        // Files and lines need not come in the order of their versions.
        foreach (var (index, version) in all.Index().OrderBy(one => GetTime(one.Item)).ToList())
        {
            all[index] = Keep(version, previous.GetValueOrDefault(version.Article.Id), now);
            if (version.Article.Status == ArticleStatus.Published)
                previous[version.Article.Id] = all[index];
        }
        return all;
    }

    private static DateTimeOffset GetTime(PendingArticle version) =>
        version.IsUndated ? DateTimeOffset.MaxValue : version.Article.Updated;

    // An archive states of each post whether it is public.
    private static bool IsDecided(PendingArticle version) =>
        version.Origin?.LiftsEmbargo == true
        || version.IsFromPerson
        || version.Article.Status == ArticleStatus.Withdrawn
        || version.Article.ImportedVersion is not null;
}
