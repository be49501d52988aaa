namespace Broadsheet.Contracts;

/// <summary>An unknown shortcode, block, field or term that holds posts of an import for review.</summary>
/// <param name="Name">The name by which it can be declared harmless.</param>
/// <param name="Posts">Number of the posts and pages that it holds.</param>
/// <param name="Title">Headline of one of them.</param>
/// <param name="Sample">The first words that it encloses there; absent if it encloses none.</param>
public sealed record ImportDoubt(string Name, int Posts, string Title, string? Sample) : ExtensibleRecord;
