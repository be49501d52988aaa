using System.Net.Mail;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;

namespace Broadsheet.Newsroom.People;

/// <summary>Checks the fields of a person. Each check returns null if the value is good.</summary>
internal sealed class PersonFields(UiText text)
{
    public const int MaxName = 80;
    public const int MaxEmail = 254;
    public const int MinPassword = 12;
    public const int MaxPassword = 200;
    public const int MaxSections = 500;

    public Problem? CheckName(string name) =>
        name.Length is 0 or > MaxName || name.Any(char.IsControl)
            ? new Problem(text["people.badName", MaxName]).At("name")
            : null;

    public Problem? CheckEmail(string email) =>
        email.Length <= MaxEmail
        && email.All(letter => letter is > ' ' and <= '~')
        && MailAddress.TryCreate(email, out var parsed)
        && parsed.Address == email
            ? null
            : new Problem(text["people.badEmail", MaxEmail]).At("email");

    public Problem? CheckPassword(string password) =>
        password.Length is < MinPassword or > MaxPassword
            ? new Problem(text["people.badPassword", ("minimum", MinPassword), ("limit", MaxPassword)]).At("password")
            : null;

    /// <summary>Reads a role's name, and sections as names or paths, like <c>Sport</c> or <c>news/local</c>.</summary>
    public Result<Grant> ReadGrant(string? roleName, IReadOnlyList<string?>? sections)
    {
        var role = Enum.GetValues<Role>()
            .FirstOrDefault(known => known.ToString().Equals(roleName, StringComparison.OrdinalIgnoreCase));
        if (role == default)
            return new Problem(text["people.badRole"]).At("role");
        if (sections is null)
            return new Grant(role, null);
        if (!AreSections(sections))
            return new Problem(text["people.badSections", MaxSections]).At("sections");
        // An administrator could lift the limit anyway.
        if (role == Role.Administrator)
            return new Problem(text["people.limitedAdministrator"]).At("sections");
        var paths = sections.Select(section => SectionLimit.ToPath(section!.Split('/'))).Distinct();
        return new Grant(role, string.Join(' ', paths));
    }

    /// <summary>Whether a list is a well-formed limit. An empty one could mean no section as well as all.</summary>
    public static bool AreSections(IReadOnlyList<string?> sections) =>
        sections.Count > 0
        && sections.Sum(section => section?.Length) <= MaxSections
        && sections.All(section => section?.Split('/').All(name => Slug.Create(name) != "") is true);
}
