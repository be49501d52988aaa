namespace Broadsheet.Contracts;

/// <summary>The number of matching articles in a section.</summary>
/// <param name="Address">
/// The path of the section without the leading slash, percent-encoded. Send it as the parameter <c>section</c> to
/// filter.
/// </param>
/// <param name="Name">The section's own name, without those of its parents.</param>
/// <param name="Section">The names of the section and its parents, outermost first.</param>
/// <param name="Count">The number of matching articles in the section and its subsections.</param>
public sealed record SectionCount(string Address, string Name, IReadOnlyList<string> Section, int Count);
