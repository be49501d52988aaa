namespace Broadsheet.Newsroom.People.Management;

/// <summary>A person in the API, without secrets.</summary>
internal sealed record PersonSummary(
    string Id,
    string Name,
    string Email,
    string Role,
    string[]? Sections,
    bool Disabled,
    IReadOnlyList<string>? LiveBlogs
)
{
    public static PersonSummary From(Person person) =>
        new(
            person.Id,
            person.Name,
            person.Email,
            person.Role.ToString().ToLowerInvariant(),
            person.Sections?.Split(' '),
            person.IsDisabled,
            person.LiveBlogs is [] ? null : person.LiveBlogs
        );
}
