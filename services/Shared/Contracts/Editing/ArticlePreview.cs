namespace Broadsheet.Contracts;

/// <summary>An article as it would be published. Nothing of it is stored.</summary>
public sealed record ArticlePreview
{
    /// <summary>The cleaned article, with a path and with the pictures that the site already has.</summary>
    public required Article Article { get; init; }

    /// <summary>Content that would be removed or changed, one sentence each.</summary>
    public IReadOnlyList<string> Changes { get; init; } = [];

    /// <summary>Effects that the sender may not expect; absent if there are none.</summary>
    public string? Notice { get; init; }

    /// <summary>The difference from the current version; absent for a new article.</summary>
    public VersionDifference? Difference { get; init; }
}
