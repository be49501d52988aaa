namespace Broadsheet.Contracts;

/// <summary>An article in a <see cref="ReadReport"/>. It has no headline and no path while Storage is down.</summary>
public sealed record ArticleReadCount(string Id, long Reads, string? Headline, string? Path)
{
    /// <summary>True if a note retracts the article; otherwise null.</summary>
    public bool? IsRetracted { get; init; }
}
