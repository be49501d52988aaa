namespace Broadsheet.Formats.Archives;

/// <summary>Facts about the site that wrote an export. All texts are plain.</summary>
public sealed record ArchiveSite
{
    public string? Title { get; init; }

    public string? Description { get; init; }

    /// <summary>BCP 47 tag, as the export gives it.</summary>
    public string? Language { get; init; }

    /// <summary>
    /// URL of its home page. If null, the site's own URLs in entries begin with <see cref="Archive.UnknownSite"/>.
    /// </summary>
    public Uri? Url { get; init; }

    /// <summary>IANA name of its time zone. WordPress exports none.</summary>
    public string? TimeZone { get; init; }

    public string? LogoUrl { get; init; }

    /// <summary>Its accent colour, as <c>#rrggbb</c>.</summary>
    public string? Colour { get; init; }

    /// <summary>The top level of its main menu.</summary>
    public IReadOnlyList<ArchiveLink> Navigation { get; init; } = [];

    /// <summary>Old URLs of the feed of all posts, in the form of <see cref="ArchiveEntry.OldUrls"/>.</summary>
    public IReadOnlyList<string> OldFeedUrls { get; init; } = [];

    /// <summary>Old URLs of lists that the home page replaces, such as “Uncategorized”, in the same form.</summary>
    public IReadOnlyList<string> UncategorizedUrls { get; init; } = [];
}
