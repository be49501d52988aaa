namespace Broadsheet.Publication.Terms;

/// <summary>A section of an archive.</summary>
/// <param name="Names">The names of its parents, outermost first, then its own.</param>
/// <param name="Description">Plain text for its page.</param>
internal sealed record ImportedSection(IReadOnlyList<string> Names, string? Description = null);
