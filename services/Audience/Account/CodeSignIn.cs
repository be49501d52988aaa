using System.Security.Cryptography;
using Broadsheet.Audience.Members;
using Broadsheet.Audience.Payments;
using Broadsheet.Audience.Readers;
using Broadsheet.Audience.Sendings;
using Broadsheet.Clients.Audience;
using Broadsheet.Clients.Rendering;
using Broadsheet.Contracts;
using Broadsheet.Mail;
using Broadsheet.Site;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;
using Broadsheet.Stores.Sessions;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Account;

/// <summary>
/// Proves an address by a mailed code or link, to sign in or to move an account there. Some scanners submit the forms
/// behind a mail's links, so the link works only with a cookie of the browser that asked.
/// </summary>
internal sealed partial class CodeSignIn(
    DocumentCollection<SignInRequest> requests,
    DocumentCollection<Reader> readers,
    Visitor visitor,
    OwnAccount account,
    MemberStore members,
    ReaderSessions sessions,
    SignUpLimits limits,
    StripeSync sync,
    AccountPages pages,
    Mailer mailer,
    MailAllowance allowance,
    RenderingServiceClient rendering,
    IOptions<SiteOptions> site,
    TimeProvider time,
    ILogger<CodeSignIn> logger
)
{
    private const int CodeLength = 6;
    private const int MaxTries = 5;

    private static readonly TimeSpan SendLimit = TimeSpan.FromSeconds(15);

    private HttpRequest Request => visitor.Context.Request;

    private string Cookie => ReaderCookie.GetName(Request.IsHttps) + "-request";

    public async Task<IResult> RequestAsync(IFormCollection form, bool isMove)
    {
        if (EmailAddress.Parse(form["email"])?.ToLowerInvariant() is not { } email)
            return await RejectAsync(AccountNotice.BadAddress);
        if (!await limits.AllowsCodeAsync(email, visitor.Context.Connection.RemoteIpAddress))
            return await RejectAsync(AccountNotice.TooMany);
        // The cookie stays, so that the link of an earlier mail still works.
        var browser = Request.Cookies[Cookie] ?? Tokens.Create();
        var (id, token, code) = (
            Tokens.Create(),
            Tokens.Create(),
            RandomNumberGenerator.GetString("0123456789", CodeLength)
        );
        var request = new SignInRequest(
            id,
            email,
            Tokens.Hash(id + code),
            HashLink(token, browser),
            isMove ? visitor.Member!.Id : null,
            time.Now() + SignInRequest.Lifetime
        );
        await requests.SetAsync(request, default);
        if (
            form[AccountPaths.TrapField].ToString() == ""
            && await MayMailAsync(email)
            && !await TrySendAsync(request, code, token)
        )
        {
            await requests.RemoveAsync(id, default);
            await limits.RefundCodeAsync(email);
            return await RejectAsync(AccountNotice.TryLater);
        }
        visitor.Context.Response.Cookies.Append(
            Cookie,
            browser,
            SessionStore.CreateCookieOptions(Request, "/", SignInRequest.Lifetime)
        );
        return visitor.Redirect(AccountPaths.Code, "&id=" + id);

        Task<IResult> RejectAsync(AccountNotice notice) =>
            isMove
                ? account.ShowAsync(notice)
                : visitor.ShowAsync(visitor.CreateView(AccountStep.SignIn, notice) with { Email = form["email"] });
    }

    public async Task<IResult> AskAsync(string? token, AccountNotice? notice = null)
    {
        var request = await requests.FindAsync(Request.Query["id"].ToString(), default);
        if (request is null || !IsOpen(request) || (request.Tries >= MaxTries && !IsOwnLink(request, token)))
            return await visitor.ShowAsync(AccountStep.SignIn, AccountNotice.BadCode);
        if (!MayRedeem(request))
            return await visitor.ShowAsync(AccountStep.SignIn, AccountNotice.SignInFirst);
        var view = visitor.CreateView(AccountStep.Code, notice);
        return await visitor.ShowAsync(
            view with
            {
                RequestId = request.Id,
                Email = request.Email,
                Token = IsOwnLink(request, token) ? token : null,
                Member = request.MemberId is null ? null : view.Member,
            }
        );
    }

    public async Task<IResult> RedeemAsync(IFormCollection form)
    {
        if (await ClaimAsync(form) is not { } request)
            return await AskAsync(null, AccountNotice.BadCode);
        await requests.RemoveAsync(request.Id, default);
        if (request.MemberId is null)
        {
            await sessions.StartAsync(
                await members.EnsureAsync(request.Email, visitor.Visit.Language),
                visitor.Context
            );
            return Results.Redirect(visitor.Visit.GetDestination());
        }
        if (!await members.MoveAsync(visitor.Member!, visitor.Reader!, request.Email))
            return await account.ShowAsync(AccountNotice.AddressTaken);
        if (visitor.Member!.CustomerId is { } customer)
            await sync.QueueAsync(customer);
        return visitor.Redirect(AccountPaths.Me, "&done=saved");
    }

    private static string HashLink(string? token, string? browser) => Tokens.Hash($"{token} {browser}");

    private bool IsOpen(SignInRequest request) => !request.IsUsed && request.Expires > time.Now();

    private bool MayRedeem(SignInRequest request) => request.MemberId is null || request.MemberId == visitor.Member?.Id;

    private bool IsOwnLink(SignInRequest request, string? token) =>
        HashLink(token, Request.Cookies[Cookie]) == request.LinkHash;

    // One atomic write checks and counts, so parallel guesses get no more tries. Guesses never spoil the link.
    private async Task<SignInRequest?> ClaimAsync(IFormCollection form)
    {
        // Persian and Arabic keyboards have digits of their own.
        var code = string.Concat(
            form["code"].ToString().Where(char.IsDigit).Select(digit => (char)('0' + char.GetNumericValue(digit)))
        );
        SignInRequest? claimed = null;
        await requests.ChangeAsync(
            Request.Query["id"].ToString(),
            known =>
            {
                claimed = null;
                if (!IsOpen(known) || !MayRedeem(known))
                    return known;
                var isTry = code.Length == CodeLength && known.Tries < MaxTries;
                if (IsOwnLink(known, form["token"]) || (isTry && Tokens.Hash(known.Id + code) == known.CodeHash))
                    return claimed = known with { IsUsed = true };
                return isTry ? known with { Tries = known.Tries + 1 } : known;
            },
            default
        );
        return claimed;
    }

    // A bounce locks nobody out, and a spam report must not lock out a member who needs to sign in to cancel.
    private async Task<bool> MayMailAsync(string email)
    {
        var reader = await readers.FindAsync(Reader.DeriveId(email), default);
        return reader?.Suppression is null or Suppression.Bounce
            || (reader.Suppression != Suppression.Blocked && (await members.FindAsync(reader))?.IsSupporter() == true);
    }

    // It is not queued: the reader waits for it, and should learn of an outage at once.
    private async Task<bool> TrySendAsync(SignInRequest request, string code, string token)
    {
        var language = visitor.Visit.Language;
        var url = site.Value.AddressOf($"{visitor.Visit.GetUrl(AccountPaths.Code)}&id={request.Id}&token={token}");
        var name = site.Value.EditionFor(language)?.Name ?? site.Value.Name;
        var purpose = pages.GetText(language, request.MemberId is null ? "signIn" : "changeAddress");
        var order = new MessageOrder(MessageKind.Code, language, [], [], "") { Content = new(purpose, code, url, []) };
        var mail = new OutgoingMail(
            request.Email,
            $"{name}: {purpose}",
            $"{code}\n\n{pages.GetText(language, "codeMail")}\n\n<{url}>\n"
        )
        {
            // Without Rendering, the text part is enough.
            Html = (await rendering.RenderMessageAsync(order, default)).Value?.Html,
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
