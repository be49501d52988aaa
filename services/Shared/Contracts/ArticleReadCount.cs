namespace Broadsheet.Contracts;

/// <summary>An article in a <see cref="ReadReport"/>. It has no headline and no path while Storage is down.</summary>
public sealed record ArticleReadCount(string Id, long Reads, string? Headline, string? Path);
