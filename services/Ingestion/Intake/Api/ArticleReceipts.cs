using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>
/// An article with its state and its progress through the services. A time is absent until the step is done.
/// </summary>
/// <param name="Id">The article's permanent id: 16 lower-case letters and digits.</param>
/// <param name="Version">The version that is stored; 0 before the first.</param>
/// <param name="Waiting">Number of copies that were accepted and not stored yet.</param>
/// <param name="Received">Time at which the newest copy was accepted.</param>
/// <param name="Stored">Time at which this version was stored.</param>
/// <param name="Indexed">Time at which search first found this version.</param>
/// <param name="Visible">Time at which pages first showed this version.</param>
/// <param name="Path">Path of its page on the site, percent-encoded.</param>
/// <param name="Address">Absolute URL of its page.</param>
/// <param name="PartOf">
/// Id of the article that has this one as a copy. Version, times and URL are then those of that article. Absent for an
/// article of its own.
/// </param>
internal sealed record ArticleReceipts(
    string Id,
    int Version,
    int Waiting,
    DateTimeOffset? Received,
    DateTimeOffset? Stored,
    DateTimeOffset? Indexed,
    DateTimeOffset? Visible,
    string? Path,
    string? Address,
    string? PartOf
)
{
    /// <summary>
    /// <c>published</c>, <c>embargoed</c>, <c>withdrawn</c> by its source, or <c>killed</c>. An article that only the
    /// review queue has is in <c>review</c> or <c>rejected</c>.
    /// </summary>
    public string? State { get; init; }

    /// <summary>The key, person or source that created this version.</summary>
    public string? By { get; init; }

    /// <summary>The reason for this version.</summary>
    public string? Note { get; init; }

    /// <summary>Whether an editor has changed the article, so that updates from its source need approval.</summary>
    public bool? IsKeptByDesk { get; init; }

    /// <summary>Number of updates from sources that wait for an editor's approval.</summary>
    public int? Proposals { get; init; }

    /// <summary>Ids of the article's files whose right has ended. It keeps them, but they must not be shown.</summary>
    public IReadOnlyList<string>? EndedMedia { get; init; }

    /// <summary>Number of scheduled changes.</summary>
    public int? Plans { get; init; }

    /// <summary>Number of scheduled changes that a conflicting edit has stopped. They need a new time.</summary>
    public int? StoppedPlans { get; init; }

    /// <summary>Whether its source has killed or withheld the article, or it has expired.</summary>
    public bool? IsWithdrawnBySource { get; init; }

    /// <summary>Time at which its source ends the right to publish it.</summary>
    public DateTimeOffset? Expires { get; init; }

    /// <summary>The <c>changeId</c> of each of the last 20 changes that had one; absent if none had.</summary>
    public IReadOnlyList<string>? ChangeIds { get; init; }

    /// <summary>The last version that changed the words or the notes; absent if none did.</summary>
    public int? TextVersion { get; init; }

    /// <summary>True if readers have never had it; otherwise absent.</summary>
    public bool? IsUnreleased { get; init; }

    /// <summary>The ids of its tables, by which fronts name them; absent while they are 1, 2, 3 and so on.</summary>
    public IReadOnlyList<int>? TableIds { get; init; }

    /// <summary>
    /// For a translation that needs attention: its original was <c>corrected</c>, <c>withdrawn</c>, <c>killed</c> or
    /// <c>restricted</c>. Otherwise absent.
    /// </summary>
    public string? OriginalChange { get; init; }

    /// <summary>Its pinned place at the top of the home page, from 1.</summary>
    public int? Pin { get; init; }

    /// <summary>End of the pin; absent if it lasts until it is removed.</summary>
    public DateTimeOffset? PinnedUntil { get; init; }

    /// <summary>The note that readers get instead of a killed article.</summary>
    public KillNotice? Kill { get; init; }

    /// <summary>A version that waits for review or was rejected; absent if there is none.</summary>
    public ReviewReport? Review { get; init; }

    /// <summary>Content that was removed from the newest copy or changed, one sentence each.</summary>
    public IReadOnlyList<string>? Changes { get; init; }

    /// <summary>The article in the format that the API accepts; absent while Storage cannot be reached.</summary>
    public ArticleRequest? Article { get; init; }
}
