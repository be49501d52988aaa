using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Stores.Documents;
using Broadsheet.Stores.Sessions;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.People.Links;

/// <summary>Issues and redeems one-time links.</summary>
internal sealed class OneTimeLinks(DocumentCollection<OneTimeLink> links, IOptions<SiteOptions> site, TimeProvider time)
{
    public async Task<IssuedLink> IssueAsync(
        LinkPurpose purpose,
        string? email,
        Grant grant,
        string? issuerId = null,
        string? stamp = null
    )
    {
        var (token, now) = (Tokens.Create(), time.Now());
        var expires = now.AddDays(purpose == LinkPurpose.Invitation ? 7 : 1);
        var id = email is null ? "first" : Person.DeriveId(email);
        await links.RemoveAsync(OneTimeLink.ByExpires.LessThan(now), default);
        var link = new OneTimeLink(id, Tokens.Hash(token), purpose, email, grant, expires)
        {
            IssuerId = issuerId,
            Issued = now,
            StampHash = stamp is null ? null : Tokens.Hash(stamp),
        };
        await links.SetAsync(link, default);
        // Traces record the path of a request, but not the values of its query.
        return new(site.Value.NewsroomAddressOf("/newsroom/join?token=" + token), expires);
    }

    public async Task<OneTimeLink?> FindAsync(string token) =>
        (await ListAsync(OneTimeLink.ByTokenHash.Is(Tokens.Hash(token)))).SingleOrDefault();

    public async Task<IReadOnlyList<OneTimeLink>> ListInvitationsAsync() =>
        [.. (await ListAsync()).Where(link => link.Purpose == LinkPurpose.Invitation).OrderBy(link => link.Expires)];

    public async Task<OneTimeLink?> FindInvitationAsync(string personId) =>
        (await ListInvitationsAsync()).SingleOrDefault(link => link.Id == personId);

    /// <summary>Uses a link up. Of concurrent calls, one returns true.</summary>
    public async Task<bool> TryRedeemAsync(OneTimeLink link)
    {
        var used = link with { TokenHash = Tokens.Create(), Expires = DateTimeOffset.UnixEpoch };
        var stored = await links.ChangeAsync(link.Id, now => now.TokenHash == link.TokenHash ? used : now, default);
        return ReferenceEquals(stored, used);
    }

    public Task RevokeAsync(string personId) => links.RemoveAsync(personId, default);

    public Task RevokeIssuedByAsync(string personId) =>
        links.RemoveAsync(
            new DocumentQuery<OneTimeLink>(OneTimeLink.ByIssuerId.Is(personId)) { IsScan = true },
            default
        );

    private Task<IReadOnlyList<OneTimeLink>> ListAsync(params DocumentCondition<OneTimeLink>[] conditions) =>
        links.ListAsync(new([.. conditions, OneTimeLink.ByExpires.GreaterThan(time.Now())]), default);
}
