using Broadsheet.Audience.Account;
using Broadsheet.Audience.Members;
using Broadsheet.Audience.Payments;
using Broadsheet.Contracts;
using Broadsheet.Mail;
using Broadsheet.Site;
using Broadsheet.Site.Members;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Desk;

/// <summary>Answers the other services' questions about members, and carries out their orders.</summary>
internal sealed class MemberDesk(
    MemberStore members,
    ReaderSessions sessions,
    GiftLinks gifts,
    ReaderEraser eraser,
    AddressChanger addresses,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    private static readonly Problem Unknown = new("There is no such member.", StatusCodes.Status404NotFound);

    /// <summary>Reads at most two records by their ids, however many members there are.</summary>
    public async Task<ReaderAccess> FindAccessAsync(AccessQuery query)
    {
        if (!await members.HasAccountsAsync(site.Value))
            return ReaderAccess.None;
        if (query.Gift is { } token)
            return await gifts.OpenAsync(token);
        var session = await sessions.Store.ResumeAsync(query.Session, default);
        return new(members.ListLevels(await members.FindAsync(session?.PersonId)));
    }

    public async Task<Result<MemberReport>> AddAsync(string address)
    {
        if (!site.Value.HasAccounts())
            return new Problem(
                "This site has no accounts. Create a tier first.",
                StatusCodes.Status409Conflict
            ).WithCode("member.noAccounts");
        return EmailAddress.Parse(address) is { } email
            ? await ReportAsync(members.EnsureAsync(email, site.Value.Language)!)
            : new Problem("email: give an e-mail address like ada@example.org.").WithCode("email").At("email");
    }

    public async Task<Result<MemberReport>> FindAsync(string id) =>
        await ReportAsync(members.FindAsync(await members.ResolveIdAsync(id)));

    public async Task<Result<MemberReport>> GrantAsync(string id, TierGrant grant)
    {
        if (site.Value.FindTier(grant.Tier) is null)
            return new Problem(
                "There is no such tier. The site's settings list their ids.",
                StatusCodes.Status404NotFound
            )
                .WithCode("unknownChoice")
                .At("tier");
        if (grant.End <= time.Now())
            return new Problem("end: give a time in the future, or revoke the grant.").WithCode("timePassed").At("end");
        id = await members.ResolveIdAsync(id);
        return await ReportAsync(
            members.ChangeAsync(id, known => known.Grant(grant with { End = grant.End?.ToUniversalTime() }))
        );
    }

    public async Task<Result<MemberReport>> RevokeAsync(string id, string tier, GrantOrigin origin)
    {
        id = await members.ResolveIdAsync(id);
        if (
            await members.FindAsync(id) is { } member
            && member.Revoke(tier, origin).Grants.Count == member.Grants.Count
        )
            return new Problem(
                $"The member has no grant of this tier with the origin {origin}.",
                StatusCodes.Status404NotFound
            );
        return await ReportAsync(members.ChangeAsync(id, known => known.Revoke(tier, origin)));
    }

    public async Task<Result<MemberReport>> MoveAsync(string id, string address)
    {
        if (EmailAddress.Parse(address) is not { } email)
            return new Problem("Give an e-mail address like ada@example.org.").WithCode("email").At("email");
        var member = await members.FindAsync(id);
        if (await members.FindReaderAsync(member) is not { } reader)
            return Unknown;
        return await addresses.MoveAsync(member!, reader, email)
            ? await FindAsync(id)
            : new Problem(
                "This address has an account. Erase that one, or link the Stripe customer to it.",
                StatusCodes.Status409Conflict
            )
                .WithCode("member.exists")
                .At("email");
    }

    public async Task<Problem?> EraseAsync(string id)
    {
        var member = await members.FindAsync(await members.ResolveIdAsync(id));
        return member is null ? Unknown : await eraser.EraseAsync(member);
    }

    private async Task<Result<MemberReport>> ReportAsync(Task<Member?> member) =>
        await members.ReportAsync(await member) is { } report ? report : Unknown;
}
