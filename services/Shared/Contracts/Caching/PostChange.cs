namespace Broadsheet.Contracts;

/// <summary>A change of a post of a live blog, for open pages of its article.</summary>
public sealed record PostChange
{
    /// <summary>Id of the article that is the live blog.</summary>
    public required string ArticleId { get; init; }

    /// <summary>Id of the post.</summary>
    public required string PostId { get; init; }

    /// <summary>Its current revision.</summary>
    public required int Revision { get; init; }

    /// <summary>The post as the page shows it; null if it was withdrawn.</summary>
    public string? Html { get; init; }
}
