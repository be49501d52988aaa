using Broadsheet.Audience.Members;
using Broadsheet.Audience.Payments;
using Broadsheet.Audience.Readers;
using Broadsheet.Audience.Sendings;
using Broadsheet.Mail;
using Broadsheet.Site;
using Broadsheet.Site.Languages;
using Broadsheet.Site.Newsletters;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Account;

/// <summary>Moves an account to another address, and tells Stripe and the old mailbox.</summary>
internal sealed partial class AddressChanger(
    MemberStore members,
    StripeSync sync,
    AccountPages pages,
    Mailer mailer,
    MailAllowance allowance,
    IOptions<SiteOptions> site,
    TimeProvider time,
    ILogger<AddressChanger> logger
)
{
    private static readonly TimeSpan SendLimit = TimeSpan.FromSeconds(10);

    /// <summary>False if the address has another account.</summary>
    public async Task<bool> MoveAsync(Member member, Reader from, string email)
    {
        if (Reader.DeriveId(email) == from.Id)
            return true;
        if (!await members.MoveAsync(member, from, email))
            return false;
        if (member.CustomerId is { } customer)
            await sync.QueueAsync(customer);
        if (from.Suppression is null)
            await NotifyAsync(member, from);
        return true;
    }

    // It is not queued, since the old address is erased. It omits the new one, since a stranger may read it.
    private async Task NotifyAsync(Member member, Reader from)
    {
        var language = site.Value.GetEditionLanguage(from.Language);
        var name = site.Value.EditionFor(language)?.Name ?? site.Value.Name;
        var mail = new OutgoingMail(
            from.Email!,
            Typography.Label(language, name, pages.GetText(language, "account")),
            $"{pages.GetText(language, "addressChanged")}\n\n<{site.Value.AddressOf("/")}>\n"
                + pages.GetMailFooter(language)
        )
        {
            IsEssential = true,
            Identity = site.Value.GetMailIdentity(language),
        };
        using var limit = new CancellationTokenSource(SendLimit, time);
        var result = await mailer.SendAsync(mail, limit.Token);
        await allowance.CountAsync(result);
        if (!result.MayHaveLeft())
            Log.NotSent(logger, member.Id, result.Outcome);
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "The old address of the member {Id} got no notice: {Outcome}"
        )]
        public static partial void NotSent(ILogger logger, string id, MailOutcome outcome);
    }
}
