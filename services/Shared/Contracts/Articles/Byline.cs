namespace Broadsheet.Contracts;

/// <summary>One author: the name alone, without "By".</summary>
public sealed record Byline : ExtensibleRecord
{
    /// <summary>A person or an agency, as readers see it; at most 300 characters.</summary>
    public required string Name { get; init; }
}
