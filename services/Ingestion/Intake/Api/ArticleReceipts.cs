using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>Progress of an article through the services. A time is null until the step is done.</summary>
/// <param name="Id">Id of the article.</param>
/// <param name="Version">The version that is stored; 0 before the first.</param>
/// <param name="Waiting">Number of copies that were accepted and not stored yet.</param>
/// <param name="Received">Time at which the newest copy was accepted.</param>
/// <param name="Stored">Time at which this version was stored.</param>
/// <param name="Indexed">Time at which search first found this version.</param>
/// <param name="Visible">Time at which pages first showed this version.</param>
/// <param name="Path">Address of its page below the site.</param>
/// <param name="Address">Address of its page.</param>
/// <param name="PartOf">Id of the article that has this one as a copy. Version, times and address are then those of
/// that article. Null for an article of its own.</param>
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

    /// <summary>Whether the desk has taken the article over from its source.</summary>
    public bool? IsKeptByDesk { get; init; }

    /// <summary>Number of newer texts of sources that wait for the desk.</summary>
    public int? Proposals { get; init; }

    /// <summary>Ids of the article's files whose right has ended. It keeps them, but they must not be shown.</summary>
    public IReadOnlyList<string>? EndedMedia { get; init; }

    /// <summary>Number of planned changes.</summary>
    public int? Plans { get; init; }

    /// <summary>Number of the planned changes that were stopped and need the desk.</summary>
    public int? StoppedPlans { get; init; }

    /// <summary>Whether its source has killed or withheld the article, or it has expired.</summary>
    public bool? IsWithdrawnBySource { get; init; }

    /// <summary>Time at which its source ends the right to publish it.</summary>
    public DateTimeOffset? Expires { get; init; }

    /// <summary>The last version that changed the words or the notes; null if none did.</summary>
    public int? TextVersion { get; init; }

    /// <inheritdoc cref="ListedArticle.OriginalChange"/>
    public string? OriginalChange { get; init; }

    /// <summary>Its pinned place at the top of the home page, from 1.</summary>
    public int? Pin { get; init; }

    /// <summary>End of the pin; null if it lasts until it is removed.</summary>
    public DateTimeOffset? PinnedUntil { get; init; }

    /// <summary>The note that readers get instead of a killed article.</summary>
    public KillNotice? Kill { get; init; }

    /// <summary>A version that waits for review or was rejected; null if there is none.</summary>
    public ReviewReport? Review { get; init; }

    /// <summary>Content that was removed from the newest copy or changed, one sentence each.</summary>
    public IReadOnlyList<string>? Changes { get; init; }

    /// <summary>The article in the format that the API accepts; null while Storage cannot be reached.</summary>
    public ArticleRequest? Article { get; init; }
}
