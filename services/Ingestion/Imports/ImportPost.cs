using System.Text.Json.Serialization;
using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;

namespace Broadsheet.Ingestion.Imports;

/// <summary>A post or page in the spool: cleaned and with new links, but with the old URLs of its media.</summary>
internal sealed record ImportPost(
    [property: JsonConverter(typeof(SplitArticleConverter))] Article Article,
    ImportTarget Target
)
{
    /// <summary>The reason why it is not public.</summary>
    public string? Reason { get; init; }

    /// <summary>Whether its times are those of the reading, because the export has none.</summary>
    public bool IsUndated { get; init; }

    /// <summary>Path of a page: <c>about/contact</c>.</summary>
    public string? PagePath { get; init; }

    /// <summary>The place that the dry run has found for a page.</summary>
    public PagePlace? Place { get; init; }

    /// <summary>The lines of the report that its conversion has made.</summary>
    public IReadOnlyList<ImportNote> Notes { get; init; } = [];

    /// <summary>The notes that need no action, and are counted instead of listed.</summary>
    public IReadOnlyList<Finding> RoutineFindings { get; init; } = [];

    /// <summary>The same in a spool of release 0.6.</summary>
    public IReadOnlyList<string>? RoutineNotes { get; init; }

    /// <inheritdoc cref="ArchivePost.UnknownNames"/>
    public IReadOnlyList<UnknownName> UnknownNames { get; init; } = [];

    /// <summary>The post and its withheld passages as they are if all those names are harmless.</summary>
    public IReadOnlyList<ImportPost> IfHarmless { get; init; } = [];

    /// <summary>URLs of the media files that it shows or links to.</summary>
    public IReadOnlyList<string> Media { get; init; } = [];

    /// <inheritdoc cref="ArchivePost.MissingAttachments"/>
    public IReadOnlyCollection<long> MissingAttachments { get; init; } = [];

    /// <summary>Number of its media files that the export or the site lacks.</summary>
    public int MissingMedia { get; init; }

    /// <summary>
    /// Whether an earlier import has scheduled it, and readers do not have all its files yet. An editor may have
    /// postponed or changed it here, so the export no longer tells when they do.
    /// </summary>
    public bool HasWaitingFiles { get; init; }

    /// <summary><see cref="MissingMedia"/> as records keep it: null for none.</summary>
    public int? CountMissingMedia() => MissingMedia > 0 ? MissingMedia : null;

    public bool IsPage() => Target is ImportTarget.Page or ImportTarget.UnpublishedPage;

    public bool IsDraft() => Target is ImportTarget.Draft or ImportTarget.Bin;

    /// <summary>Whether readers get it at once.</summary>
    public bool IsPublic() => Target is ImportTarget.Article or ImportTarget.Page && Article.Embargo is null;

    /// <summary>Whether everybody gets all of it, so that the old URLs of its files may lead to them.</summary>
    public bool IsFree() => IsPublic() && Article.RestrictedTo is null && !HasWaitingFiles;
}
