using Broadsheet.Api;
using Broadsheet.Contracts;
using Broadsheet.Site.Terms;
using Broadsheet.Text;

namespace Broadsheet.Admin.Access;

/// <summary>Lets a key act for a person. The person's rights only ever narrow those of the key.</summary>
internal static class Delegation
{
    private const int MaxName = 200;

    /// <summary>
    /// The key with the rights that it shares with the person, and with the name for version histories.
    /// </summary>
    /// <param name="key">The key of the request.</param>
    /// <param name="person">The person whom the request names.</param>
    /// <param name="isVerified">Whether the site has signed the person in. If not, the key is named too.</param>
    public static Result<ApiKeyRecord> Apply(ApiKeyRecord key, OnBehalfOf person, bool isVerified)
    {
        if (person.Name.Length > MaxName || PlainText.ToLine(person.Name) is not { } name)
            return new Problem($"{OnBehalfOf.NameHeader}: give a name of 1 to {MaxName} characters.");
        var wanted = person.Scopes?.Split(' ', StringSplitOptions.RemoveEmptyEntries) ?? KeyScope.All;
        if (wanted.Except(KeyScope.All).Any())
            return new Problem($"{OnBehalfOf.ScopesHeader}: give some of {string.Join(' ', KeyScope.All)}.");
        var sections = key.Sections;
        if (person.Sections is not null)
        {
            var own = person.Sections.Split(' ', StringSplitOptions.RemoveEmptyEntries);
            // Of two sections that overlap, the inner one is what both reach.
            var shared = own.Where(path => SectionLimit.Includes(key.Sections, path))
                .Union(
                    key.Sections?.Split(' ').Where(path => SectionLimit.Includes(string.Join(' ', own), path)) ?? []
                );
            if ((sections = string.Join(' ', shared)).Length == 0)
                return new Problem($"{OnBehalfOf.SectionsHeader}: the person and the key share no section.", 403);
        }
        var scopes = wanted.Where(scope =>
            KeyScope.Includes(key.Scopes, scope) && (sections is null || !KeyScope.SiteWide.Contains(scope))
        );
        return key with
        {
            // The key comes first, so that no name can push it out of sight.
            Label = isVerified ? name : $"{key.GetName()} for {name}",
            Scopes = string.Join(' ', scopes.Distinct()),
            Sections = sections,
        };
    }
}
