using Broadsheet.Newsroom.Access;
using Broadsheet.Site.Terms;

namespace Broadsheet.Newsroom.Terms;

/// <summary>The pages of one kind of term.</summary>
/// <param name="Kind">The kind.</param>
/// <param name="Name">Its segment in URLs, and the prefix of its UI texts.</param>
public sealed record TermArea(TermKind Kind, string Name)
{
    public static IReadOnlyList<TermArea> All { get; } =
    [new(TermKind.Section, "sections"), new(TermKind.Topic, "topics"), new(TermKind.Author, "authors")];

    public string Url => "/newsroom/" + Name;

    public bool IsSections => Kind == TermKind.Section;

    /// <summary>A term's name with its parents.</summary>
    public static string GetFullName(TermReport term) => string.Join(" / ", term.Parents.Append(term.Name));

    public string GetUrl(string id) => $"{Url}/{Uri.EscapeDataString(id)}";

    /// <summary>Whether somebody may change the term with these names, or order those below it.</summary>
    public bool MayChange(Actor actor, IEnumerable<string> names) =>
        actor.Sections is null || (IsSections && actor.Reaches(SectionLimit.ToPath(names)));
}
