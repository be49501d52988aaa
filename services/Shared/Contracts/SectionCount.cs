namespace Broadsheet.Contracts;

/// <summary>The number of matching articles in a section.</summary>
/// <param name="Address">The path of the section without the leading slash, percent-encoded as in addresses. Accepted
/// as the parameter <c>section</c>.</param>
/// <param name="Name">The name of the section.</param>
/// <param name="Section">The names of the section and its parents, outermost first.</param>
/// <param name="Count">The number of articles.</param>
public sealed record SectionCount(string Address, string Name, IReadOnlyList<string> Section, int Count);
