using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Articles;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Web;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Guard;

/// <summary>Asks Ingestion, which stores the API keys, for the rights of a request's key.</summary>
internal sealed class KeyVerifier(IngestionClientFactory clients, IOptions<SiteOptions> site)
{
    private static readonly Dictionary<string, Permissions> ByScope = new()
    {
        [KeyScope.Read] = Permissions.Read,
        [KeyScope.Write] = Permissions.Write | Permissions.Publish,
        [KeyScope.Kill] = Permissions.Kill,
        [KeyScope.Operate] = Permissions.Administer,
    };

    public async Task<Result<Actor>> FindAsync(HttpRequest request)
    {
        if (OnBehalfOf.FindProblem(request) is { } unreadable)
            return unreadable;
        var stranger = new Actor("", "", Permissions.None, null)
        {
            Authorization = request.Headers.Authorization.ToString(),
            Person = OnBehalfOf.Read(request),
            NameDefaultSection = language => DefaultSection.GetName(site.Value, language),
            ResolveSection = site.Value.GetTaxonomy().ResolveSectionPath,
        };
        return (await clients.Create(stranger).Operations.ReadCallerAsync()).Then<Actor>(caller =>
            stranger with
            {
                Id = Actor.KeyPrefix + caller.Id,
                Name = caller.Name,
                IsReviewed = caller.IsReviewed,
                Permissions = GetPermissions(caller.Scopes),
                Sections = caller.Sections is null ? null : string.Join(' ', caller.Sections),
            }
        );
    }

    // Responses to changes contain the draft, and a share link shows it. So writing needs the scope read too.
    private static Permissions GetPermissions(IReadOnlyList<string> scopes) =>
        scopes
            .Where(scope => scope != KeyScope.Write || scopes.Contains(KeyScope.Read))
            .Aggregate(Permissions.None, (all, scope) => all | ByScope.GetValueOrDefault(scope));
}
