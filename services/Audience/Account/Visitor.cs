using Broadsheet.Audience.Members;
using Broadsheet.Audience.Payments;
using Broadsheet.Audience.Readers;
using Broadsheet.Site;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Sessions;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Account;

/// <summary>The reader behind one request for an account page.</summary>
internal sealed class Visitor(
    ReaderSessions sessions,
    MemberStore members,
    AccountPages pages,
    StripeApi stripe,
    IOptions<StripeOptions> options,
    IOptions<SiteOptions> site
)
{
    private const int MaxArticleId = 40;

    public HttpContext Context { get; private set; } = null!;

    public AccountVisit Visit { get; private set; } = null!;

    /// <summary>Null unless the reader is signed in, as are the account and the address.</summary>
    public Session? Session { get; private set; }

    public Member? Member { get; private set; }

    public Reader? Reader { get; private set; }

    public async Task IdentifyAsync(HttpContext context)
    {
        Context = context;
        var session = site.Value.HasAccounts() ? await sessions.ResumeAsync(context.Request) : null;
        var member = await members.FindAsync(session?.PersonId);
        if (await members.FindReaderAsync(member) is { } reader)
            (Session, Member, Reader) = (session, member, reader);
        var query = context.Request.Query;
        Visit = new(
            site.Value.GetEditionLanguage((string?)query["language"] ?? Reader?.Language),
            query["article"] is [{ Length: > 0 and <= MaxArticleId } id] && id.All(char.IsAsciiLetterOrDigit)
                ? id
                : null,
            query["next"] is [("join" or "gift" or "donate") and var next] ? next : null
        );
    }

    public AccountView CreateView(AccountStep step, AccountNotice? notice = null) =>
        new(step, Visit.Language, notice)
        {
            Visit = Visit,
            Member = Member is null ? null : members.Report(Member, Reader!),
            TakesPayments = stripe.IsConfigured,
        };

    public Task<IResult> ShowAsync(AccountStep step, AccountNotice? notice = null) =>
        ShowAsync(CreateView(step, notice));

    /// <summary>The page, with the status that its notice stands for.</summary>
    public Task<IResult> ShowAsync(AccountView view)
    {
        if (view is { TakesPayments: true, Step: AccountStep.Join or AccountStep.Donate or AccountStep.Me })
            Context.Response.Headers[AccountPaths.FormTargetsHeader] = options.Value.PageOrigins;
        return pages.ShowAsync(
            view,
            view.Notice switch
            {
                AccountNotice.BadAddress or AccountNotice.BadCode or AccountNotice.BadAmount =>
                    StatusCodes.Status400BadRequest,
                AccountNotice.SignInFirst => StatusCodes.Status403Forbidden,
                AccountNotice.MissingText => StatusCodes.Status404NotFound,
                AccountNotice.AddressTaken or AccountNotice.Subscribed => StatusCodes.Status409Conflict,
                AccountNotice.TooMany or AccountNotice.GiftLimit => StatusCodes.Status429TooManyRequests,
                AccountNotice.TryLater => StatusCodes.Status503ServiceUnavailable,
                _ => StatusCodes.Status200OK,
            }
        );
    }

    public Task<IResult> ShowMissingAsync() => ShowAsync(AccountStep.Outcome, AccountNotice.MissingText);

    public IResult Redirect(string path, string parameters = "") => Results.Redirect(Visit.GetUrl(path) + parameters);

    public IResult AskToSignIn(string? next = null) =>
        Results.Redirect((Visit with { Next = next }).GetUrl(AccountPaths.SignIn));
}
