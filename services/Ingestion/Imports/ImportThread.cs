using Broadsheet.Clients.Comments;

namespace Broadsheet.Ingestion.Imports;

/// <summary>A thread in the spool. A long one is split, and its first part comes first.</summary>
/// <param name="Id">Id of the <see cref="ImportedItem"/> that remembers it.</param>
/// <param name="Title">The title of its post, for the report.</param>
internal sealed record ImportThread(string Id, string? Title)
{
    /// <summary>The id that its post has as an article, if the export tells.</summary>
    public string? ArticleId { get; init; }

    /// <summary>The key of its old URL (<see cref="Site.FormerUrl"/>), if it may be matched by that.</summary>
    public string? UrlKey { get; init; }

    public bool IsPage { get; init; }

    public bool IsClosed { get; init; }

    public DateTimeOffset? Created { get; init; }

    /// <summary>Number of the whole thread's comments in its first part; 0 in the others.</summary>
    public int Count { get; init; }

    /// <summary>The comments of this part, still without the id of their article.</summary>
    public List<ImportedComment> Comments { get; init; } = [];

    /// <summary>The sources of the comments that are spam or deleted at the old site.</summary>
    public List<string> Withdrawn { get; init; } = [];
}
