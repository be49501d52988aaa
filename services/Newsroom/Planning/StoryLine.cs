using Broadsheet.Newsroom.Access;

namespace Broadsheet.Newsroom.Planning;

/// <summary>A planned story as one line, like <c>Budget vote @Ada #Politics</c>.</summary>
/// <param name="Title">The line without the person and the section.</param>
/// <param name="Person">The first person whom it names.</param>
/// <param name="Section">Names of the first section that it names, like <c>News / Politics</c>.</param>
internal sealed record StoryLine(string Title, Actor? Person, string? Section)
{
    /// <summary>Reads a line. A word after <c>@</c> or <c>#</c> that names nothing stays in the title.</summary>
    /// <param name="line">The line.</param>
    /// <param name="people">The people of the newsroom.</param>
    /// <param name="sections">The names of each section, the outermost first.</param>
    public static StoryLine Parse(string line, IReadOnlyList<Actor> people, IEnumerable<string[]> sections)
    {
        var person = MentionRules.Find(line, people).FirstOrDefault();
        if (person is not null)
            line = line.Remove(person.Start, person.Length);
        var names = sections.SelectMany(ListSpellings);
        var section = NameMatch<string>.FindAll(line, '#', names).FirstOrDefault();
        if (section is not null)
            line = line.Remove(section.Start, section.Length);
        var title = string.Join(' ', line.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        return new(title, person?.Value, section?.Value);
    }

    private static IEnumerable<(string Name, string Section)> ListSpellings(string[] names)
    {
        var section = string.Join(" / ", names);
        return [(names[^1], section), (section, section), (string.Join('/', names), section)];
    }
}
