using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.People.Sessions;

/// <summary>
/// Starts, finds and ends sessions. Each request reads its session and its person from the store, so that a change
/// acts at once in every process.
/// </summary>
internal sealed class SessionManager(
    DocumentCollection<Session> sessions,
    DocumentCollection<Person> people,
    PeopleDirectory directory,
    HttpContext context,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    private const int MaxUserAgent = 300;

    private static readonly TimeSpan IdleLimit = TimeSpan.FromDays(14);
    private static readonly TimeSpan Lifetime = TimeSpan.FromDays(90);
    private static readonly TimeSpan LastSeenPrecision = TimeSpan.FromMinutes(5);

    // Browsers keep the cookies from before the newsroom got its own host, where readers' scripts could use them.
    private string Cookie => site.Value.NewsroomAddress is null ? "newsroom-session" : "newsroom-host-session";

    /// <summary>The options of the newsroom's cookies. Their path keeps them away from readers' pages.</summary>
    public static CookieOptions CreateCookieOptions(HttpContext context, TimeSpan? maxAge) =>
        new()
        {
            Path = "/newsroom",
            HttpOnly = true,
            SameSite = SameSiteMode.Lax,
            Secure = context.Request.IsHttps,
            MaxAge = maxAge,
        };

    /// <summary>Sets the features Actor, Person and Session, if the request has a valid session.</summary>
    public async Task AuthenticateAsync()
    {
        if (
            context.Request.Cookies[Cookie] is not { } token
            || await sessions.FindAsync(Tokens.Hash(token), context.RequestAborted) is not { } session
            || await people.FindAsync(session.PersonId, context.RequestAborted) is not { } person
            || !IsValid(session, person)
        )
            return;
        if (time.Now() - session.LastSeen > LastSeenPrecision)
            await sessions.ChangeAsync(session.Id, known => known with { LastSeen = time.Now() }, default);
        context.Features.Set(session);
        context.Features.Set(person);
        context.Features.Set(directory.CreateActor(person));
    }

    /// <summary>Signs a person in, in place of the request's session.</summary>
    public async Task StartAsync(Person person)
    {
        var (token, now) = (Tokens.Create(), time.Now());
        if (context.Features.Get<Session>() is { } earlier)
            await EndAsync(earlier.PersonId, earlier.Id);
        var idle = new DocumentQuery((nameof(Session.LastSeen), Comparison.Less, now - IdleLimit));
        await sessions.RemoveAsync(idle, default);
        var agent = string.Concat(context.Request.Headers.UserAgent.ToString().Take(MaxUserAgent));
        var address = context.Connection.RemoteIpAddress?.ToString();
        var session = new Session(Tokens.Hash(token), person.Id, person.SecurityStamp, now, now, agent, address);
        await sessions.SetAsync(session, default);
        context.Response.Cookies.Append(Cookie, token, CreateCookieOptions(context, Lifetime));
    }

    public async Task<IReadOnlyList<Session>> ListAsync(Person person) =>
        [
            .. (await sessions.ListAsync(new(BelongsTo(person.Id)), context.RequestAborted))
                .Where(session => IsValid(session, person))
                .OrderByDescending(session => session.LastSeen),
        ];

    public Task EndAsync(string personId, string id) =>
        sessions.RemoveAsync(
            new DocumentQuery(BelongsTo(personId), (nameof(Session.Id), Comparison.Equal, id)),
            default
        );

    public Task EndAllAsync(string personId) => sessions.RemoveAsync(new DocumentQuery(BelongsTo(personId)), default);

    public void DeleteCookie() => context.Response.Cookies.Delete(Cookie, CreateCookieOptions(context, null));

    private static (string, Comparison, object?) BelongsTo(string personId) =>
        (nameof(Session.PersonId), Comparison.Equal, personId);

    private bool IsValid(Session session, Person person) =>
        !person.IsDisabled
        && session.SecurityStamp == person.SecurityStamp
        && time.Now() - session.LastSeen < IdleLimit
        && time.Now() - session.Started < Lifetime;
}
