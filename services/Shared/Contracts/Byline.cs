namespace Broadsheet.Contracts;

/// <summary>One author: the name alone, without "By".</summary>
public sealed record Byline : ExtensibleRecord
{
    /// <summary>The author's name.</summary>
    public required string Name { get; init; }
}
