using Broadsheet.Contracts;
using Broadsheet.Newsroom.Drafts;
using Broadsheet.Site.Terms;

namespace Broadsheet.Newsroom.Planning;

/// <summary>One line of the calendar. It is read from a draft, an article or a front, and never stored.</summary>
/// <param name="Kind">Its kind.</param>
/// <param name="Key">Names it in a move: <c>draft:ID</c>, <c>article:ID</c> or <c>change:ID:PLAN</c>.</param>
/// <param name="Url">Path of its page in the newsroom.</param>
/// <param name="Title">Its headline, or the name of its front.</param>
/// <param name="Day">Its day in the publication's zone.</param>
/// <param name="Time">Its time; null for a planned story.</param>
public sealed record CalendarEntry(
    EntryKind Kind,
    string Key,
    string Url,
    string Title,
    DateOnly Day,
    DateTimeOffset? Time
)
{
    /// <summary>Names of the section, like <c>News / Local</c>.</summary>
    public string? Section { get; init; }

    public string? SectionPath { get; init; }

    /// <summary>Names of the people who are on it. The first is shown.</summary>
    public IReadOnlyList<string> People { get; init; } = [];

    /// <summary>The draft of a planned story.</summary>
    public Draft? Draft { get; init; }

    /// <summary>Whether the planned day of a draft counts, because its article has no time of its own.</summary>
    /// <param name="article">The draft's article; null if none is stored.</param>
    internal static bool IsPlanned(ListedArticle? article) =>
        article is null
        || (
            article is { State: ArticleStates.Withdrawn, IsUnreleased: true }
            && !ListActive(article).Any(plan => Publishes(plan, article))
        );

    internal static CalendarEntry FromDraft(Draft draft, string sectionPath) =>
        new(
            EntryKind.Planned,
            "draft:" + draft.Id,
            draft.GetUrl(),
            draft.Headline,
            PlanRules.ParseDay(draft.PlannedDay)!.Value,
            null
        )
        {
            Section = draft.Section,
            SectionPath = sectionPath,
            People = [.. new[] { draft.AssigneeName, PlanRules.FindWriter(draft) }.OfType<string>()],
            Draft = draft,
        };

    /// <summary>The publication of an article, and its scheduled changes.</summary>
    internal static IEnumerable<CalendarEntry> FromArticle(ListedArticle article, TimeZoneInfo zone)
    {
        if (article is { State: ArticleStates.Published, FirstPublished: { } date })
            yield return Create(EntryKind.Published, "article:" + article.Id, article.Headline, date);
        if (article is { State: ArticleStates.Embargoed, Embargo: { } embargo })
            yield return Create(EntryKind.Scheduled, "article:" + article.Id, article.Headline, embargo);
        foreach (var plan in ListActive(article))
        {
            var kind = Publishes(plan, article) ? EntryKind.Scheduled : EntryKind.Change;
            yield return Create(kind, $"change:{article.Id}:{plan.Id}", plan.Headline, plan.Time);
        }

        CalendarEntry Create(EntryKind kind, string key, string title, DateTimeOffset time) =>
            new(kind, key, $"/newsroom/articles/{article.Id}", title, PlanRules.GetDay(time, zone), time)
            {
                Section = string.Join(" / ", article.Section),
                SectionPath = SectionLimit.ToPath(article.Section),
                People = article.Bylines,
            };
    }

    private static IEnumerable<ListedPlan> ListActive(ListedArticle article) =>
        article.ScheduledChanges?.Where(plan => plan.Problem is null && article.State != ArticleStates.Killed) ?? [];

    // A story that was taken off the schedule returns to it by a scheduled change of its status.
    private static bool Publishes(ListedPlan plan, ListedArticle article) =>
        article.State == ArticleStates.Withdrawn && plan.Changes.Contains("status");
}
