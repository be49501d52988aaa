using Broadsheet.Contracts;
using Broadsheet.Formats.Archives.Ghost;

namespace Broadsheet.Ingestion.Imports;

/// <summary>The choices and the rights of the sender of an export.</summary>
/// <param name="By">Name of the key or person, for the history of the articles.</param>
internal sealed record ImportOrder(string By) : ExtensibleRecord
{
    /// <summary>Name of the file.</summary>
    public string? Name { get; init; }

    public Uri? SiteUrl { get; init; }

    /// <summary>The permalinks of a Ghost site; null if they are not given.</summary>
    public GhostRoutes? Routes { get; init; }

    /// <summary>Whether the import waits to be started once the export is read.</summary>
    public bool IsDryRun { get; init; }

    /// <summary>Whether media files that nobody has uploaded are fetched from their URLs.</summary>
    public bool Downloads { get; init; } = true;

    /// <summary>Unknown shortcodes, blocks and fields that guard no text.</summary>
    public IReadOnlyList<string> HarmlessNames { get; init; } = [];

    /// <summary>The access level for the paid posts of WordPress; null to hold them for review.</summary>
    public string? RestrictTo { get; init; }

    /// <summary>Whether WordPress had paid posts that its export does not mark; null if nobody has said.</summary>
    public bool? HasPaidPosts { get; init; }

    public CommentScope Comments { get; init; }

    /// <summary>Whether the sender may add articles, but no pages, redirects, sections or drafts.</summary>
    public bool IsArticlesOnly { get; init; }

    /// <summary>Whether the sender's policy sends every article to review.</summary>
    public bool ReviewsAll { get; init; }

    /// <summary>The sections to which the sender's key is limited; null for all.</summary>
    public string? Sections { get; init; }
}
