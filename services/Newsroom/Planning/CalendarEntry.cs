using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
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

    /// <summary>The people who are on it. The first is shown.</summary>
    public IReadOnlyList<StoryPerson> People { get; init; } = [];

    /// <summary>Whether it is a scheduled change that takes its article off the site.</summary>
    public bool IsTakedown { get; init; }

    public bool IsRetracted { get; init; }

    /// <summary>The draft of a planned story.</summary>
    public Draft? Draft { get; init; }

    /// <summary>Whether the planned day of a draft counts, because its article has no time of its own.</summary>
    /// <param name="draft">The draft.</param>
    /// <param name="article">Its article; null if none is listed under its id.</param>
    internal static bool IsPlanned(Draft draft, ListedArticle? article)
    {
        // A draft that was sent may be on its way to Storage, or have joined another article.
        if (article is null)
            return draft.State != DraftState.Published;
        var isScheduled = ListActive(article).Any(plan => Publishes(plan, article));
        return article is { State: ArticleStates.Withdrawn, IsUnreleased: true } && !isScheduled;
    }

    /// <summary>A planned story, under today's name of its section.</summary>
    internal static CalendarEntry FromDraft(Draft draft, Taxonomy taxonomy)
    {
        var day = PlanRules.ParseDay(draft.PlannedDay)!.Value;
        var names = draft.Section?.Split(" / ");
        return new(EntryKind.Planned, "draft:" + draft.Id, draft.GetUrl(), draft.Headline, day, null)
        {
            Section = names is null ? null : string.Join(" / ", taxonomy.Resolve(TermKind.Section, names)),
            SectionPath = taxonomy.ResolveSectionPath(draft.SectionPath),
            People = [.. PlanRules.ListPeople(draft)],
            Draft = draft,
        };
    }

    internal bool Concerns(Actor person) =>
        People.Any(one =>
            one.Id is null ? one.Name.Equals(person.Name, StringComparison.OrdinalIgnoreCase) : one.Id == person.Id
        );

    /// <summary>The publication of an article, and its scheduled changes.</summary>
    internal static IEnumerable<CalendarEntry> FromArticle(
        ListedArticle article,
        TimeZoneInfo zone,
        StoryPerson? writer = null
    )
    {
        if (article is { State: ArticleStates.Published, FirstPublished: { } date })
            yield return Create(EntryKind.Published, "article:" + article.Id, article.Headline, date) with
            {
                IsRetracted = article.IsRetracted == true,
            };
        if (article is { State: ArticleStates.Embargoed, Embargo: { } embargo })
            yield return Create(EntryKind.Scheduled, "article:" + article.Id, article.Headline, embargo);
        foreach (var plan in ListActive(article))
        {
            var kind = Publishes(plan, article) ? EntryKind.Scheduled : EntryKind.Change;
            yield return Create(kind, $"change:{article.Id}:{plan.Id}", plan.Headline, plan.Time) with
            {
                IsTakedown = kind == EntryKind.Change && plan.Changes.Contains("status"),
            };
        }

        CalendarEntry Create(EntryKind kind, string key, string title, DateTimeOffset time) =>
            new(kind, key, $"/newsroom/articles/{article.Id}", title, PlanRules.GetDay(time, zone), time)
            {
                Section = string.Join(" / ", article.Section),
                SectionPath = SectionLimit.ToPath(article.Section),
                People =
                [
                    .. article.Bylines.Select(name => new StoryPerson(null, name)).Append(writer).OfType<StoryPerson>(),
                ],
            };
    }

    private static IEnumerable<ListedPlan> ListActive(ListedArticle article) =>
        article.ScheduledChanges?.Where(plan => plan.Problem is null && article.State != ArticleStates.Killed) ?? [];

    // A story that was taken off the schedule returns to it by a scheduled change of its status.
    private static bool Publishes(ListedPlan plan, ListedArticle article) =>
        article.State == ArticleStates.Withdrawn && plan.Changes.Contains("status");
}
