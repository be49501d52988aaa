namespace Broadsheet.Newsroom.People.Management;

/// <summary>A person who can sign in to the newsroom.</summary>
/// <param name="Id">Names the person in <c>/api/people/{id}</c>, and is the <c>actorId</c> in the audit log.</param>
/// <param name="Name">The name that colleagues see on drafts, in version histories and in the audit log.</param>
/// <param name="Email">The e-mail address with which the person signs in.</param>
/// <param name="Role"><c>writer</c>, <c>editor</c> or <c>administrator</c>.</param>
/// <param name="Sections">
/// Paths of the sections to which the person is limited, such as <c>news/local</c>, with their subsections. Absent for
/// all.
/// </param>
/// <param name="Disabled">Whether the person is barred from signing in. Only a disabled person can be erased.</param>
/// <param name="LiveBlogs">Ids of the live blogs to which this writer may post; absent if there are none.</param>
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
