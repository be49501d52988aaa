using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using static Broadsheet.Contracts.ArticleStates;

namespace Broadsheet.Newsroom.History;

/// <summary>A request that changes a stored article.</summary>
/// <param name="Name">Names its UI texts: <c>audit.article.NAME</c> and <c>history.done.NAME</c>.</param>
/// <param name="Send">Sends it for the id and the version of an article.</param>
/// <param name="State">The only state in which it makes sense; null for all but killed.</param>
internal sealed record ArticleAction(
    string Name,
    Func<ArticlesClient, string, int, Task<Result<WriteOutcome>>> Send,
    string? State = null
)
{
    /// <summary>Gives the time at which something comes out, null for now. Null if it sets no such time.</summary>
    public Func<Article, DateTimeOffset?>? GetRelease { get; init; }

    /// <summary>Whether the person has confirmed that a translation comes out before its original.</summary>
    public bool MayPrecedeOriginal { get; init; }

    /// <summary>Publishes an unpublished article again. An embargo that it has still holds.</summary>
    public static ArticleAction Republish { get; } =
        new("republished", (api, id, seen) => api.SetStatusAsync(id, ArticleStatus.Published, null, seen), Withdrawn)
        {
            GetRelease = article => article.Embargo,
        };

    public static ArticleAction PublishNow { get; } =
        new("publishedNow", (api, id, seen) => api.SetEmbargoAsync(id, null, seen), Embargoed)
        {
            GetRelease = _ => null,
        };

    public static ArticleAction Unschedule { get; } =
        new("unscheduled", (api, id, seen) => api.UnscheduleAsync(id, seen), Embargoed);

    public static ArticleAction Revive { get; } = new("revived", (api, id, seen) => api.ReviveAsync(id, seen), Killed);

    /// <summary>The action that brings out an article in a state.</summary>
    public static ArticleAction Publish(string state) => state == Embargoed ? PublishNow : Republish;

    public static ArticleAction Unpublish(string? reason) =>
        new("unpublished", (api, id, seen) => api.SetStatusAsync(id, ArticleStatus.Withdrawn, reason, seen), Published);

    public static ArticleAction Reschedule(DateTimeOffset time) =>
        new("rescheduled", (api, id, seen) => api.SetEmbargoAsync(id, time, seen), Embargoed)
        {
            GetRelease = _ => time,
        };

    public static ArticleAction ChangeSection(string section) =>
        new("moved", (api, id, seen) => api.SetSectionAsync(id, section, seen));

    public static ArticleAction AddTopic(Article article, string topic) =>
        new("topicAdded", (api, id, seen) => api.SetTopicsAsync(id, article.Topics.Append(topic), seen));

    public static ArticleAction SendAlert(ArticleAlert alert) =>
        new("alerted", (api, id, seen) => api.SetAlertAsync(id, alert, seen), Published);

    public static ArticleAction MovePlan(string plan, DateTimeOffset time) =>
        new("planMoved", (api, id, seen) => api.MovePlanAsync(id, plan, time, seen)) { GetRelease = _ => time };

    public static ArticleAction CancelPlan(string plan) =>
        new("planCancelled", (api, id, seen) => api.CancelPlanAsync(id, plan, seen));

    public static ArticleAction AddNote(ArticleNoteKind kind, string text, bool showChanges) =>
        new("noteAdded", (api, id, seen) => api.AddNoteAsync(id, kind, text, showChanges, seen));

    public static ArticleAction SetNotes(string name, IEnumerable<ArticleNote> notes) =>
        new(name, (api, id, seen) => api.SetNotesAsync(id, notes, seen));

    public static ArticleAction Kill(KillKind kind, string reason, string? note) =>
        new("killed", (api, id, seen) => api.KillAsync(
                id,
                new()
                {
                    Kind = kind,
                    Reason = reason,
                    Note = note,
                },
                seen
            ));

    public bool AppliesTo(string state) => State is null ? state != Killed : state == State;
}
