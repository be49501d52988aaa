using System.Globalization;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Drafts;

namespace Broadsheet.Newsroom.Planning;

/// <summary>Decides, without reading or writing, what the plan of a story means.</summary>
internal static class PlanRules
{
    /// <summary>The most characters of a brief.</summary>
    public const int MaxBrief = 10_000;

    // Each calendar that a language may use covers these years.
    private const int FirstYear = 1901;
    private const int LastYear = 2076;
    private const string DayFormat = "yyyy-MM-dd";

    /// <summary>Reads a day like <c>2027-05-17</c>; null if the text is none.</summary>
    public static DateOnly? ParseDay(string? text)
    {
        var isDay = DateOnly.TryParseExact(text, DayFormat, CultureInfo.InvariantCulture, default, out var day);
        return isDay && day.Year is >= FirstYear and <= LastYear ? day : null;
    }

    public static string Format(DateOnly day) => day.ToString(DayFormat, CultureInfo.InvariantCulture);

    /// <summary>Reads a time. A day alone means its end.</summary>
    public static DateTimeOffset? ParseDeadline(string text, TimeZoneInfo zone)
    {
        var time = WallTime.Parse(ParseDay(text) is null ? text : text + "T23:59", zone);
        return time?.Year is >= FirstYear and <= LastYear ? time : null;
    }

    public static DateOnly GetDay(DateTimeOffset time, TimeZoneInfo zone) =>
        DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(time, zone).DateTime);

    /// <summary>The time that a clock in the zone shows alike on another day.</summary>
    public static DateTimeOffset MoveToDay(DateTimeOffset time, DateOnly day, TimeZoneInfo zone)
    {
        var clock = TimeOnly.FromDateTime(TimeZoneInfo.ConvertTime(time, zone).DateTime);
        return WallTime.Parse(day.ToDateTime(clock).ToString("O"), zone)!.Value;
    }

    /// <summary>Whether the deadline has passed while the text is still with its writer.</summary>
    public static bool IsOverdue(Draft draft, DateTimeOffset now) =>
        draft.Deadline <= now && draft.State is DraftState.Draft or DraftState.Returned;

    /// <summary>Whether an edit makes its author the story's owner, in place of the planner.</summary>
    public static bool IsTakenOver(Draft draft, string json, Actor actor)
    {
        if (
            draft is not { PlannedDay: not null, ArticleId: null, State: DraftState.Draft }
            || draft.OwnerId == actor.Id
        )
            return false;
        if (draft.AssigneeId is not null)
            return draft.AssigneeId == actor.Id;
        return !IsWritten(draft.Article) && IsWritten(json);
    }

    /// <summary>The draft with another assignee. During a review that is a reviewer, and the writer stays.</summary>
    public static Draft Assign(Draft draft, Actor? person)
    {
        draft = draft with { AssigneeId = person?.Id, AssigneeName = person?.Name };
        if (draft.State is not (DraftState.Draft or DraftState.Returned))
            return draft;
        return draft with { Writer = person is null ? null : new(person.Id, person.Name) };
    }

    /// <summary>The writer of a story, and then the person whose turn it is.</summary>
    public static IEnumerable<StoryPerson> ListPeople(Draft draft)
    {
        if (draft.Writer is { } writer)
            yield return writer;
        // Until a story has a text, its owner has only planned it.
        else if (draft.OwnerName is { } owner && IsWritten(draft.Article))
            yield return new(draft.OwnerId, owner);
        if (draft.AssigneeName is { } assignee)
            yield return new(draft.AssigneeId, assignee);
    }

    /// <summary>A planned story that was taken off the schedule: approved, and with its deadline again.</summary>
    public static Draft Reopen(Draft draft)
    {
        if (draft.PlannedDay is null || (draft.State != DraftState.Published && draft.MetDeadline is null))
            return draft;
        var state = draft.State == DraftState.Published ? DraftState.Ready : draft.State;
        return DraftRules.SetTurn(
            draft with
            {
                State = state,
                Deadline = draft.Deadline ?? draft.MetDeadline,
                MetDeadline = null,
            }
        );
    }

    /// <summary>The content of an unwritten story with its assignee as the byline; null if it stays as it is.</summary>
    /// <param name="draft">The draft with its new assignee.</param>
    /// <param name="formerName">Name of the assignee before.</param>
    public static string? SignUnwritten(Draft draft, string? formerName)
    {
        if (draft is not { PlannedDay: not null, ArticleId: null } || IsWritten(draft.Article))
            return null;
        var article = DraftArticle.Parse(draft.Article);
        var byline = article["bylines"] is JsonArray and [var only] ? DraftArticle.GetText(only) : null;
        var isDerived = byline is not null && (byline == formerName || byline == draft.OwnerName);
        if (article["bylines"] is not null && !isDerived)
            return null;
        article["bylines"] = draft.AssigneeName is null ? null : new JsonArray(draft.AssigneeName);
        var json = DraftArticle.Serialize(article);
        return json == draft.Article ? null : json;
    }

    /// <summary>The draft without an assignee who is being erased, and without the byline that they gave it.</summary>
    public static Draft RemoveAssignee(Draft draft)
    {
        var free = DraftRules.SetTurn(Assign(draft, null));
        return SignUnwritten(free, draft.AssigneeName) is { } json
            ? free with
            {
                Article = json,
                Document = null,
            }
            : free;
    }

    private static bool IsWritten(string json) => DraftArticle.Parse(json).ContainsKey("body");
}
