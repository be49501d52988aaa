using Broadsheet.Audience.Members;
using Broadsheet.Audience.Readers;
using Broadsheet.Audience.Sendings;
using Broadsheet.Clients.Audience;
using Broadsheet.Clients.Rendering;
using Broadsheet.Hosting;
using Broadsheet.Mail;
using Broadsheet.Site;
using Broadsheet.Site.Languages;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Account;

/// <summary>Mails the codes that prove an address.</summary>
internal sealed partial class CodeMailer(
    DocumentCollection<Reader> readers,
    MemberStore members,
    AccountPages pages,
    Mailer mailer,
    MailAllowance allowance,
    RenderingServiceClient rendering,
    IOptions<SiteOptions> site,
    TimeProvider time,
    ILogger<CodeMailer> logger
)
{
    private static readonly TimeSpan SendLimit = TimeSpan.FromSeconds(15);

    /// <inheritdoc cref="Mailer.ReachesReaders"/>
    public bool ReachesReaders => mailer.ReachesReaders;

    /// <summary>A bounce locks nobody out, and nothing locks out a member who must sign in to cancel.</summary>
    public async Task<bool> MayMailAsync(string email)
    {
        var reader = await readers.FindAsync(Reader.DeriveId(email), default);
        return reader?.Suppression switch
        {
            null or Suppression.Bounce => true,
            Suppression.Blocked => (await members.FindAsync(reader))?.Subscriptions.Count > 0,
            _ => (await members.FindAsync(reader))?.IsSupporter() == true,
        };
    }

    // It is not queued: the reader waits for it, and should learn of an outage at once.
    public async Task<bool> TrySendAsync(AccountVisit visit, SignInRequest request, string code, string token)
    {
        var language = visit.Language;
        var url = site.Value.AddressOf($"{visit.GetUrl(AccountPaths.Code)}&id={request.Id}&token={token}");
        var name = site.Value.EditionFor(language)?.Name ?? site.Value.Name;
        var purpose = pages.GetText(language, request.MemberId is null ? "signIn" : "changeAddress");
        var order = new MessageOrder(MessageKind.Code, language, [], [], "") { Content = new(purpose, code, url, []) };
        var mail = new OutgoingMail(
            request.Email,
            Typography.Label(language, name, purpose),
            $"{code}\n\n{pages.GetText(language, "codeMail")}\n\n<{url}>\n{pages.GetMailFooter(language)}"
        )
        {
            // Without Rendering, the text part is enough.
            Html = (await rendering.RenderMessageAsync(order, default).OrNullIfUnavailableAsync())?.Html,
            IsEssential = true,
            Identity = site.Value.GetMailIdentity(language),
        };
        using var limit = new CancellationTokenSource(SendLimit, time);
        var result = await mailer.SendAsync(mail, limit.Token);
        await allowance.CountAsync(result);
        if (result.MayHaveLeft())
            return true;
        Log.NotSent(logger, result.Outcome);
        return false;
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "The mail relay did not take a sign-in code: {Outcome}")]
        public static partial void NotSent(ILogger logger, MailOutcome outcome);
    }
}
