using Broadsheet.Audience.Members;
using Broadsheet.Audience.Payments;
using Broadsheet.Audience.Readers;
using Broadsheet.Hosting.People;
using Broadsheet.Site;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Account;

/// <summary>The account page of a reader who is signed in, and its forms.</summary>
internal sealed class OwnAccount(
    Visitor visitor,
    ReaderSessions sessions,
    GiftLinks gifts,
    Preferences preferences,
    ReaderEraser eraser,
    IOptions<SiteOptions> site
)
{
    private Member Member => visitor.Member!;

    private Reader Reader => visitor.Reader!;

    public async Task<IResult> ShowAsync(AccountNotice? notice)
    {
        // Its forms must not carry on a purchase that was refused.
        visitor.Choose(null);
        var own = await sessions.Store.ListAsync(Member.Id, default);
        return await visitor.ShowAsync(
            visitor.CreateView(AccountStep.Me, notice) with
            {
                Newsletters = Reader.ListNewsletters(),
                Sections = [.. Reader.Sections.Select(site.Value.GetTaxonomy().ResolveSectionPath)],
                Gifts = gifts.ListOpen(Member),
                Sessions =
                [
                    .. own.Select(session => new ListedSession(
                        session.Id,
                        session.DescribeDevice(),
                        session.LastSeen,
                        session.Id == visitor.Session!.Id
                    )),
                ],
            }
        );
    }

    public async Task<IResult> ChooseAsync(IFormCollection form)
    {
        if (Reader.Suppression is not null)
            return await ShowAsync(AccountNotice.Unsubscribed);
        await preferences.ChooseAsync(Reader, form, ConsentOrigin.Account);
        return visitor.Redirect(AccountPaths.Me, "&done=saved");
    }

    /// <summary>Ends a session, by default that of this browser.</summary>
    public async Task<IResult> SignOutAsync(string? id)
    {
        var isOwn = string.IsNullOrEmpty(id);
        await sessions.Store.EndAsync(Member.Id, isOwn ? visitor.Session!.Id : id!);
        if (isOwn)
            ReaderSessions.DeleteCookie(visitor.Context);
        return visitor.Redirect(isOwn ? AccountPaths.SignIn : AccountPaths.Me);
    }

    public async Task<IResult> ExportAsync() =>
        await preferences.ExportAsync(
            new(PersonKind.Reader, Reader.Id, Member.Id),
            new
            {
                Member.Id,
                Member.Joined,
                Mail = await preferences.DescribeAsync(Reader),
                Member.Grants,
                StripeCustomer = Member.CustomerId,
                Member.Subscriptions,
                Gifts = Member.Gifts.Select(gift => new
                {
                    gift.ArticleId,
                    gift.Created,
                    gift.End,
                }),
                SignIns = (await sessions.Store.ListAsync(Member.Id, default)).Select(session => new
                {
                    session.Started,
                    session.LastSeen,
                    session.UserAgent,
                }),
            }
        );

    public async Task<IResult> EraseAsync()
    {
        if (await eraser.EraseAsync(Reader.Id) is { } problem)
            return await ShowAsync(problem == Billing.Unmatched ? AccountNotice.Unmatched : AccountNotice.TryLater);
        ReaderSessions.DeleteCookie(visitor.Context);
        return await visitor.ShowAsync(AccountStep.Outcome, AccountNotice.DataErased);
    }
}
