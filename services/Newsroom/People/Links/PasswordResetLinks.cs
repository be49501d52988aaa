using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Stores.Documents;
using Broadsheet.Stores.Sessions;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.People.Links;

/// <summary>Issues and redeems the links of "Forgot your password?".</summary>
internal sealed class PasswordResetLinks(
    DocumentCollection<PasswordResetLink> links,
    DocumentCollection<Person> people,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    public async Task<IssuedLink> IssueAsync(Person person)
    {
        var (token, stampHash) = (Tokens.Create(), Tokens.Hash(person.SecurityStamp ?? ""));
        var link = new PasswordResetLink(person.Id, Tokens.Hash(token), stampHash, time.Now());
        await links.SetAsync(link, default);
        return new(site.Value.NewsroomAddressOf("/newsroom/reset-password?token=" + token), link.Expires);
    }

    /// <summary>The person whose password a token may set; null if it is not valid.</summary>
    public async Task<Person?> FindPersonAsync(string token) =>
        await FindAsync(token) is { } link
        && await people.FindAsync(link.Id, default) is { } person
        && link.IsValidFor(person, time.Now())
            ? person
            : null;

    /// <summary>
    /// Sets the password and ends all sessions, as changing it does. The same write ends the link, so of concurrent
    /// calls one returns true.
    /// </summary>
    public async Task<bool> TryRedeemAsync(string token, string passwordHash)
    {
        if (await FindAsync(token) is not { } link)
            return false;
        var stamp = Tokens.Create();
        var stored = await people.EditAsync(link.Id, known =>
            link.IsValidFor(known, time.Now())
                ? known with
                {
                    PasswordHash = passwordHash,
                    SecurityStamp = stamp,
                    DeviceHashes = [],
                }
                : known
        );
        return stored?.SecurityStamp == stamp;
    }

    private async Task<PasswordResetLink?> FindAsync(string token)
    {
        var query = new DocumentQuery<PasswordResetLink>(PasswordResetLink.ByTokenHash.Is(Tokens.Hash(token)));
        return (await links.ListAsync(query, default)).SingleOrDefault();
    }
}
