using Broadsheet.Audience.Members;
using Broadsheet.Audience.Payments;
using Broadsheet.Audience.Readers;
using Broadsheet.Clients.Rendering;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Mail;
using Broadsheet.Site;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Sessions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Primitives;

namespace Broadsheet.Audience.Account;

/// <summary>The reader behind one request for an account page.</summary>
internal sealed class Visitor(
    ReaderSessions sessions,
    MemberStore members,
    AccountPages pages,
    Mailer mailer,
    StripeApi stripe,
    IOptions<StripeOptions> options,
    RenderingServiceClient rendering,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    private const int MaxIdLength = 40;

    public HttpContext Context { get; private set; } = null!;

    public AccountVisit Visit { get; private set; } = null!;

    /// <summary>Null unless the reader is signed in, as are the account and the address.</summary>
    public Session? Session { get; private set; }

    public Member? Member { get; private set; }

    public Reader? Reader { get; private set; }

    /// <summary>Whether readers can sign in.</summary>
    public bool HasAccounts { get; private set; }

    /// <summary>Reads the request, or reads it again after a sign-in.</summary>
    /// <param name="context">The request.</param>
    /// <param name="started">A session that the request has no cookie for yet.</param>
    public async Task IdentifyAsync(HttpContext context, Session? started = null)
    {
        Context = context;
        HasAccounts = await members.HasAccountsAsync(site.Value);
        var session = started ?? (HasAccounts ? await sessions.ResumeAsync(context.Request) : null);
        var member = await members.FindAsync(session?.PersonId);
        if (await members.FindReaderAsync(member) is { } reader)
            (Session, Member, Reader) = (session, member, reader);
        var query = context.Request.Query;
        Visit = new(
            site.Value.GetEditionLanguage((string?)query["language"] ?? Reader?.Language),
            ReadId(query["article"]),
            query["next"] is [{ Length: > 0 and <= MaxIdLength } next] && next.Split('/').All(IsWord) ? next : null
        )
        {
            Plan = MemberPlan.Find(site.Value.Tiers, query["plan"])?.Id,
            Item = ReadId(query["item"]),
        };
    }

    public async Task ReloadAsync() => Member = await members.FindAsync(Member?.Id) ?? Member;

    public void Choose(MemberPlan? plan) => Visit = Visit with { Plan = plan?.Id, Next = null };

    /// <summary>Has a sign-in lead to a page with an item.</summary>
    public void ReturnTo(string next, string item) => Visit = Visit with { Next = next, Item = item, Plan = null };

    /// <summary>The article of the visit. Status 404: none is published. Status 503: Rendering is down.</summary>
    public async Task<Result<RenderedMessage>> FindStoryAsync() =>
        Visit.Article is { } id
            ? await rendering
                .RenderMessageAsync(new(MessageKind.Article, Visit.Language, [], [id], null), default)
                .CatchOutageAsync()
            : new Problem("The visit has no article.", StatusCodes.Status404NotFound);

    public bool MayRead(RenderedMessage story) =>
        story.RestrictedTo is null || AccessLevels.Admit(story.RestrictedTo, members.ListLevels(Member));

    public AccountView CreateView(AccountStep step, AccountNotice? notice = null) =>
        new(step, Visit.Language, notice)
        {
            Visit = Visit,
            Member = Member is null ? null : members.Report(Member, Reader!),
            LacksMail = !mailer.ReachesReaders,
            TakesPayments = stripe.IsConfigured,
            HasSubscribed = Member?.HasSubscribed == true,
            Membership = Member?.FindMembership(time.Now()),
        };

    public Task<IResult> ShowAsync(AccountStep step, AccountNotice? notice = null) =>
        ShowAsync(CreateView(step, notice));

    /// <summary>The page, with the status that its notice stands for.</summary>
    public Task<IResult> ShowAsync(AccountView view)
    {
        var leadsToStripe =
            view
            is { Step: AccountStep.Join or AccountStep.Donate or AccountStep.Me }
                or { Step: AccountStep.Code, Visit.Plan: not null };
        if (view.TakesPayments && leadsToStripe)
            Context.Response.Headers[AccountPaths.FormTargetsHeader] = options.Value.PageOrigins;
        return pages.ShowAsync(
            view,
            view.Notice switch
            {
                AccountNotice.BadAddress
                or AccountNotice.BadCode
                or AccountNotice.BadAmount
                or AccountNotice.ConsentNeeded
                or AccountNotice.AmountUnclear => StatusCodes.Status400BadRequest,
                AccountNotice.SignInFirst or AccountNotice.NotIncluded => StatusCodes.Status403Forbidden,
                AccountNotice.MissingText => StatusCodes.Status404NotFound,
                AccountNotice.AddressTaken
                or AccountNotice.Subscribed
                or AccountNotice.WrongTier
                or AccountNotice.TierHeld
                or AccountNotice.PlanHeld
                or AccountNotice.CannotChange
                or AccountNotice.CannotCancel
                or AccountNotice.OtherCurrency
                or AccountNotice.Unmatched
                or AccountNotice.NoPayments
                or AccountNotice.NoMail
                or AccountNotice.TermsMissing
                or AccountNotice.NoticeGone
                or AccountNotice.EndsEarlier => StatusCodes.Status409Conflict,
                AccountNotice.TooMany or AccountNotice.TooManyToday or AccountNotice.GiftLimit =>
                    StatusCodes.Status429TooManyRequests,
                AccountNotice.TryLater => StatusCodes.Status503ServiceUnavailable,
                _ => StatusCodes.Status200OK,
            }
        );
    }

    public Task<IResult> ShowMissingAsync() => ShowAsync(AccountStep.Outcome, AccountNotice.MissingText);

    public IResult Redirect(string path, string parameters = "") => Results.Redirect(Visit.GetUrl(path) + parameters);

    public IResult AskToSignIn(string? next = null) =>
        Results.Redirect((Visit with { Next = next }).GetUrl(AccountPaths.SignIn));

    private static string? ReadId(StringValues values) =>
        values is [{ Length: > 0 and <= MaxIdLength } id] && id.All(char.IsAsciiLetterOrDigit) ? id : null;

    private static bool IsWord(string segment) => segment.Length > 0 && segment.All(char.IsAsciiLetterLower);
}
