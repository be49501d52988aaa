namespace Broadsheet.Formats.Archives;

/// <summary>A category, tag or author. Posts refer to it by its name.</summary>
public sealed record ArchiveTerm : ArchiveEntry
{
    public required ArchiveTermKind Kind { get; init; }

    public required string Name { get; init; }

    /// <summary>Names of a category's ancestors, outermost first. Their entries come before this one.</summary>
    public IReadOnlyList<string> Parents { get; init; } = [];

    /// <summary>Its word in old URLs, decoded.</summary>
    public required string Slug { get; init; }

    /// <summary>The description, or an author's biography.</summary>
    public string? Description { get; init; }

    public string? PictureUrl { get; init; }

    /// <summary>An author's own website.</summary>
    public string? Website { get; init; }

    /// <summary>Whether a published post has it. If not, readers may never have seen it.</summary>
    public bool IsInUse { get; init; }

    /// <summary>The languages of its published posts, as far as they are known; null stands for the site's.</summary>
    public IReadOnlyList<string?> Languages { get; init; } = [];

    /// <summary>Whether it is a category that is a topic of its posts, because each has another section.</summary>
    public bool IsTopicOnly { get; init; }

    /// <summary>Old URLs of its feed, in the form of <see cref="ArchiveEntry.OldUrls"/>.</summary>
    public IReadOnlyList<string> OldFeedUrls { get; init; } = [];
}
