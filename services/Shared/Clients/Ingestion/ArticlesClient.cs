using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>
/// The endpoints of articles. A draft may be incomplete and is merged field by field, so its content is JSON.
/// </summary>
public sealed class ArticlesClient(IngestionClient api)
{
    // In a merge patch null removes a field, so the serialiser must not leave it out.
    private static readonly JsonElement Null = JsonElement.Parse("null");

    /// <summary>The value in a merge patch that replaces every field of an alert.</summary>
    public static JsonObject ToPatch(ArticleAlert alert) =>
        new()
        {
            ["isWithheld"] = alert.IsWithheld,
            ["title"] = alert.Title,
            ["text"] = alert.Text,
            ["at"] = alert.At,
        };

    public Task<Result<ArticleListPage>> ListAsync(ArticleListQuery query) =>
        api.GetAsync<ArticleListPage>(
            $"/api/articles{(query.IsOldestFirst ? "oldest" : "newest"):order}{query.Limit:limit}{query.State:state}"
                + $"{query.After:after}{query.Text:text}{query.TranslationOf:translationOf}{query.Story:story}"
                + $"{query.PublishedSince:publishedSince}{query.PublishedBefore:publishedBefore}{query.Ids:ids}"
                + $"{query.Section:section}{query.Author:author}{query.Kind:kind}{query.Language:language}"
                + $"{query.Has:has}"
        );

    /// <summary>An article. One that was accepted but is not stored yet has version 0, and may lack content.</summary>
    public async Task<Result<ArticleDetails>> FindAsync(string id)
    {
        var found = await api.GetAsync<ArticleDetails>($"/api/articles/{id}");
        // The API responds without a state while Storage is down.
        return found.Value is { Version: > 0, State: null } ? throw api.CreateOutage() : found;
    }

    /// <summary>An article with its state and content. One that still waits for Storage counts as an outage.</summary>
    public async Task<Result<ArticleDetails>> FindWithContentAsync(string id)
    {
        var found = await FindAsync(id);
        return found.Value is { State: null } or { Article: null } ? throw api.CreateOutage() : found;
    }

    public Task<Result<ListedVersion[]>> ListVersionsAsync(string id, int after, int limit) =>
        api.GetAsync<ListedVersion[]>($"/api/articles/{id}/versions{after:after}{limit:limit}");

    public Task<Result<ArticleState>> FindVersionAsync(string id, int version) =>
        api.GetAsync<ArticleState>($"/api/articles/{id}/versions/{version}");

    public Task<Result<VersionDifference>> CompareAsync(string id, int from, int to) =>
        api.GetAsync<VersionDifference>($"/api/articles/{id}/diff{from:from}{to:to}");

    /// <summary>Cleans an article without storing it. With an id, it is compared with that article.</summary>
    public Task<Result<ArticlePreview>> PreviewAsync(JsonObject article, string? id) =>
        api.PostAsync<ArticlePreview>($"/api/preview{id:id}", article);

    public Task<Result<WriteOutcome>> CreateAsync(JsonObject article, DateTimeOffset drafted) =>
        api.PostAsync<WriteOutcome>($"/api/articles{drafted:drafted}", article);

    /// <summary>Applies a merge patch (RFC 7396).</summary>
    public Task<Result<WriteOutcome>> ChangeAsync(string id, JsonObject patch, int version) =>
        PatchAsync(id, patch, version);

    public Task<Result<WriteOutcome>> SetStatusAsync(string id, ArticleStatus status, string? note, int version) =>
        PatchAsync(id, new { status, note }, version);

    /// <summary>Moves the end of an embargo, or with null lifts it.</summary>
    public Task<Result<WriteOutcome>> SetEmbargoAsync(string id, DateTimeOffset? end, int version) =>
        PatchAsync(id, new { Embargo = (object?)end ?? Null }, version);

    /// <summary>Removes the embargo of an article, and keeps it off the site.</summary>
    public Task<Result<WriteOutcome>> UnscheduleAsync(string id, int version) =>
        PatchAsync(id, new { Status = ArticleStatus.Withdrawn, Embargo = Null }, version);

    public Task<Result<WriteOutcome>> SetSectionAsync(string id, string section, int version) =>
        PatchAsync(id, new { section }, version);

    public Task<Result<WriteOutcome>> SetTopicsAsync(string id, IEnumerable<string> topics, int version) =>
        PatchAsync(id, new { topics }, version);

    public Task<Result<WriteOutcome>> SetAlertAsync(string id, ArticleAlert alert, int version) =>
        PatchAsync(id, new { Alert = ToPatch(alert) }, version);

    /// <summary>Ends the coverage of a live blog, or with null reopens it.</summary>
    public Task<Result<WriteOutcome>> SetLiveEndedAsync(string id, DateTimeOffset? end) =>
        PatchAsync(id, new { LiveEnded = (object?)end ?? Null }, version: 0);

    public Task<Result<WriteOutcome>> AddNoteAsync(
        string id,
        ArticleNoteKind kind,
        string text,
        bool showChanges,
        int version
    ) =>
        api.PostAsync<WriteOutcome>(
            $"/api/articles/{id}/notes",
            new
            {
                kind,
                text,
                showChanges,
            },
            version
        );

    /// <summary>Replaces all notes. One that keeps its time is the same note, edited.</summary>
    public Task<Result<WriteOutcome>> SetNotesAsync(string id, IEnumerable<ArticleNote> notes, int version) =>
        PatchAsync(
            id,
            new
            {
                Notes = notes.Select(note => new
                {
                    note.Kind,
                    note.Text,
                    note.Language,
                    note.Time,
                    note.ShowChanges,
                }),
            },
            version
        );

    public Task<Problem?> UnpinAsync(string id) => api.ExecuteAsync(HttpMethod.Delete, $"/api/articles/{id}/pin");

    public Task<Result<ListedPlan[]>> ListPlansAsync(string id) =>
        api.GetAsync<ListedPlan[]>($"/api/articles/{id}/plans");

    /// <summary>Schedules a merge patch.</summary>
    public Task<Result<WriteOutcome>> AddPlanAsync(string id, JsonObject patch, DateTimeOffset time, int version)
    {
        var plan = patch.DeepClone();
        plan["time"] = time;
        return api.PostAsync<WriteOutcome>($"/api/articles/{id}/plans", plan, version);
    }

    public Task<Result<WriteOutcome>> MovePlanAsync(string id, string plan, DateTimeOffset time, int version) =>
        api.SendAsync<WriteOutcome>(HttpMethod.Put, $"/api/articles/{id}/plans/{plan}{time:time}", null, version);

    public Task<Result<WriteOutcome>> CancelPlanAsync(string id, string plan, int version = 0) =>
        api.SendAsync<WriteOutcome>(HttpMethod.Delete, $"/api/articles/{id}/plans/{plan}", null, version);

    public Task<Result<ListedProposal[]>> ListProposalsAsync(string id) =>
        api.GetAsync<ListedProposal[]>($"/api/articles/{id}/proposals");

    public Task<Result<ProposalEffect>> PreviewProposalAsync(string id, string proposal) =>
        api.GetAsync<ProposalEffect>($"/api/articles/{id}/proposals/{proposal}");

    public Task<Result<WriteOutcome>> TakeProposalAsync(string id, string proposal, DateTimeOffset? at, int version) =>
        api.PostAsync<WriteOutcome>($"/api/articles/{id}/proposals/{proposal}/take{at:time}", null, version);

    public Task<Result<WriteOutcome>> IgnoreProposalAsync(string id, string proposal, int version = 0) =>
        api.PostAsync<WriteOutcome>($"/api/articles/{id}/proposals/{proposal}/ignore", null, version);

    /// <summary>Publishes the item in review that has this tag, or any; at a time and with a patch if given.</summary>
    public Task<Result<WriteOutcome>> ReleaseAsync(
        string id,
        string? tag,
        DateTimeOffset? time,
        JsonObject? changes,
        string? changeId = null
    ) =>
        api.PostAsync<WriteOutcome>(
            $"/api/articles/{id}/release",
            new
            {
                tag,
                time,
                changes,
                changeId,
            }
        );

    public Task<Result<WriteOutcome>> RejectAsync(string id, string tag) =>
        api.PostAsync<WriteOutcome>($"/api/articles/{id}/reject", new { tag });

    public Task<Result<WriteOutcome>> KillAsync(string id, KillRequest kill, int version) =>
        api.PostAsync<WriteOutcome>($"/api/articles/{id}/kill", kill, version);

    public Task<Result<KillReport>> ReadKillAsync(string id) => api.GetAsync<KillReport>($"/api/articles/{id}/kill");

    public Task<Result<WriteOutcome>> ReviveAsync(string id, int version) =>
        api.PostAsync<WriteOutcome>($"/api/articles/{id}/revive", null, version);

    public Task<Result<ErasureReport>> EraseAsync(string id) =>
        api.PostAsync<ErasureReport>($"/api/articles/{id}/erase");

    /// <summary>The reads of an article, or with null of the whole site.</summary>
    public Task<Result<ReadReport>> CountReadsAsync(string? id, int days) =>
        id is null
            ? api.GetAsync<ReadReport>($"/api/reads{days:days}")
            : api.GetAsync<ReadReport>($"/api/articles/{id}/reads{days:days}");

    public Task<Result<HourReport>> CountLastHourAsync() => api.GetAsync<HourReport>($"/api/reads/hour");

    private Task<Result<WriteOutcome>> PatchAsync(string id, object patch, int version) =>
        api.SendAsync<WriteOutcome>(HttpMethod.Patch, $"/api/articles/{id}", patch, version);
}
