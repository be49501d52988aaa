using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Imports;

/// <summary>A post or page in the spool: cleaned and with new links, but with the old URLs of its media.</summary>
internal sealed record ImportPost(Article Article, ImportTarget Target)
{
    /// <summary>The reason why it is not public.</summary>
    public string? Reason { get; init; }

    /// <summary>Whether its times are those of the reading, because the export has none.</summary>
    public bool IsUndated { get; init; }

    /// <summary>Path of a page: <c>about/contact</c>.</summary>
    public string? PagePath { get; init; }

    /// <summary>URLs of the media files that it shows or links to.</summary>
    public IReadOnlyList<string> Media { get; init; } = [];

    public bool IsPage() => Target is ImportTarget.Page or ImportTarget.UnpublishedPage;

    public bool IsDraft() => Target is ImportTarget.Draft or ImportTarget.Bin;

    /// <summary>Whether readers get it at once.</summary>
    public bool IsPublic() => Target is ImportTarget.Article or ImportTarget.Page && Article.Embargo is null;
}
