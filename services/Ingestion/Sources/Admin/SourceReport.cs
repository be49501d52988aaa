using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Ingestion.Sources.Polling;
using Broadsheet.Ingestion.Sources.WebSub;

namespace Broadsheet.Ingestion.Sources.Admin;

/// <summary>A source with its state, for operators. Credentials are left out.</summary>
internal sealed record SourceReport
{
    /// <summary>Names the source in <c>/api/sources/{id}</c>.</summary>
    public required string Id { get; init; }

    /// <summary>The name that readers see as the source of its articles.</summary>
    public required string Name { get; init; }

    /// <summary>URL of the feed that is polled.</summary>
    public required string Address { get; init; }

    /// <summary>Its format as found at the last poll.</summary>
    public string? Format { get; init; }

    /// <summary>The feed's own title.</summary>
    public string? Title { get; init; }

    /// <summary>Fallback URLs, tried in order when <see cref="Address"/> fails.</summary>
    public IReadOnlyList<string> AlternateAddresses { get; init; } = [];

    /// <summary>Names of the default section for items without one, outermost first.</summary>
    public IReadOnlyList<string> Section { get; init; } = [];

    /// <summary>Rules that give items another section. The first match counts.</summary>
    public IReadOnlyList<SectionRule> SectionRules { get; init; } = [];

    /// <summary>Default language for items without one, as a BCP 47 tag.</summary>
    public string? Language { get; init; }

    /// <summary>Default copyright notice for items without one.</summary>
    public string? Rights { get; init; }

    /// <summary>
    /// Priority from -5 to 5. Sources with a higher one are polled first, and of several copies of an article, theirs
    /// is shown.
    /// </summary>
    public int Priority { get; init; }

    /// <summary>Polling interval that an operator has set; absent if it follows the source's rhythm.</summary>
    public int? PollEveryMinutes { get; init; }

    /// <summary>Whether the text is fetched from an item's page if the feed has only a summary.</summary>
    public bool FullContent { get; init; }

    /// <summary>
    /// Days after their last change for which its unused items are kept; absent if they are kept for ever.
    /// </summary>
    public int? RetentionDays { get; init; }

    /// <summary>
    /// Its review policy: <c>explicit-only</c>, <c>review-doubtful</c> or <c>review-all</c>. Absent if nobody has
    /// chosen one, so that all its items wait.
    /// </summary>
    public string? Policy { get; init; }

    /// <summary>The agency whose conventions its items follow; absent if the format alone decides.</summary>
    public string? Profile { get; init; }

    /// <summary>Whether it has credentials; they are never shown.</summary>
    public bool HasCredentials { get; init; }

    /// <summary>The cause of a pause: <c>operator</c> or <c>failures</c>. Absent if it is not paused.</summary>
    public string? PausedBy { get; init; }

    /// <summary>Time of the next poll; absent while the source is paused.</summary>
    public DateTimeOffset? NextPoll { get; init; }

    /// <summary>Time of the latest poll, successful or not; absent before the first.</summary>
    public DateTimeOffset? LastPoll { get; init; }

    /// <summary>Time of the latest successful poll; absent before the first.</summary>
    public DateTimeOffset? LastSuccess { get; init; }

    /// <summary>The problem at the last poll; absent if there was none.</summary>
    public string? LastError { get; init; }

    /// <summary>Number of failed polls since the last success.</summary>
    public int Failures { get; init; }

    /// <summary>Average number of new items per day.</summary>
    public double? ItemsPerDay { get; init; }

    /// <summary>Number of polls that were answered.</summary>
    public long Polls { get; init; }

    /// <summary>Number of polls without changes.</summary>
    public long Unchanged { get; init; }

    /// <summary>Number of articles and new versions that were accepted.</summary>
    public long Accepted { get; init; }

    /// <summary>Recent items that were left out, each with the reason.</summary>
    public IReadOnlyList<string> Dropped { get; init; } = [];

    /// <summary>The last 10 articles that were accepted from it, those of the latest poll first.</summary>
    public IReadOnlyList<RecentArticle> Latest { get; init; } = [];

    /// <summary>Refused claims of this source to articles of other sources, the newest first.</summary>
    public IReadOnlyList<NoteReport> Conflicts { get; init; } = [];

    /// <summary>Items that went to review or had expired, and orders without effect, the newest first.</summary>
    public IReadOnlyList<NoteReport> Notices { get; init; } = [];

    /// <summary>Items of AP or dpa that were not taken in and are not tried again, the newest first.</summary>
    public IReadOnlyList<NoteReport> Rejected { get; init; } = [];

    /// <summary>Reasons why pictures of this source were left out, the newest first.</summary>
    public IReadOnlyList<NoteReport> PicturesLeftOut { get; init; } = [];

    /// <summary>A permanent redirect that is not followed yet; absent if there is none.</summary>
    public string? AnnouncedMove { get; init; }

    /// <summary>Permanent redirects that were followed, the newest first.</summary>
    public IReadOnlyList<NoteReport> Moves { get; init; } = [];

    /// <summary>State of the subscription at its hub, if it has one.</summary>
    public HubReport? Hub { get; init; }

    /// <summary>A side effect of the request, such as removed credentials; absent if there was none.</summary>
    public string? Note { get; init; }

    public static SourceReport Create(
        FeedSource source,
        Subscription? subscription,
        IEnumerable<SourceNote> notes,
        DateTimeOffset now
    )
    {
        var noted = notes.ToLookup(note => note.Kind, note => new NoteReport(note.Text, note.At));
        var state = source.State;
        var paused =
            source.Paused ? "operator"
            : state.GivenUp is not null ? "failures"
            : null;
        return new SourceReport
        {
            Id = source.Id,
            Name = source.Name,
            Address = source.Address,
            Format = state.Format,
            Title = state.Title,
            AlternateAddresses = source.AlternateAddresses,
            Section = source.Section,
            SectionRules = source.SectionRules,
            Language = source.Language,
            Rights = source.Rights,
            Priority = source.Priority,
            PollEveryMinutes = source.PollEvery is { } every ? (int)every.TotalMinutes : null,
            FullContent = source.FullContent,
            RetentionDays = source.RetentionDays,
            Policy = source.Policy,
            Profile = source.Profile,
            HasCredentials = source.Credentials is not null,
            PausedBy = paused,
            NextPoll = paused is null ? state.NextPoll : null,
            LastPoll = state.LastPoll,
            LastSuccess = state.LastSuccess,
            LastError = state.LastError,
            Failures = state.Failures,
            ItemsPerDay = state.ItemsPerDay is { } perDay ? Math.Round(perDay, 2) : null,
            Polls = state.Polls,
            Unchanged = state.Unchanged,
            Accepted = state.Accepted,
            Dropped = state.Dropped,
            Latest = state.Latest,
            Conflicts = [.. noted[SourceNoteKind.Conflict]],
            Notices = [.. noted[SourceNoteKind.Order]],
            Rejected = [.. noted[SourceNoteKind.Rejected]],
            PicturesLeftOut = [.. noted[SourceNoteKind.Pictures]],
            AnnouncedMove = state is { MovedTo: { } movedTo, MovedSince: { } since }
                ? string.Create(
                    CultureInfo.InvariantCulture,
                    $"The server says that the feed has moved permanently to {movedTo}. From {since + FeedPoller.MoveDelay:yyyy-MM-dd} on the feed is read there."
                )
                : null,
            Moves = [.. noted[SourceNoteKind.Moved]],
            Hub = subscription is null
                ? null
                : new HubReport(
                    subscription.Hub,
                    subscription.IsActive(now),
                    subscription.LeaseEnds,
                    subscription.LastDelivery,
                    subscription.Deliveries,
                    subscription.Refused,
                    subscription.Error
                ),
        };
    }
}
