using Broadsheet.Site;
using Broadsheet.Stores.Documents;
using Broadsheet.Stores.Sessions;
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
    private readonly SessionStore store = new(sessions, TimeSpan.FromDays(14), TimeSpan.FromDays(90), time);

    // Browsers keep the cookies from before the newsroom got its own host, where readers' scripts could use them.
    private string Cookie => site.Value.NewsroomAddress is null ? "newsroom-session" : "newsroom-host-session";

    /// <summary>The options of the newsroom's cookies. Their path keeps them away from readers' pages.</summary>
    public static CookieOptions CreateCookieOptions(HttpContext context, TimeSpan? maxAge) =>
        SessionStore.CreateCookieOptions(context.Request, "/newsroom", maxAge);

    /// <summary>Sets the features Actor, Person and Session, if the request has a valid session.</summary>
    public async Task AuthenticateAsync(CancellationToken cancellation)
    {
        if (
            await store.ResumeAsync(context.Request.Cookies[Cookie], cancellation) is not { } session
            || await people.FindAsync(session.PersonId, cancellation) is not { } person
            || !IsValid(session, person)
        )
            return;
        context.Features.Set(session);
        context.Features.Set(person);
        context.Features.Set(directory.CreateActor(person));
    }

    /// <summary>Signs a person in, in place of the request's session.</summary>
    public async Task StartAsync(Person person)
    {
        if (context.Features.Get<Session>() is { } earlier)
            await EndAsync(earlier.PersonId, earlier.Id);
        await store.RemoveIdleAsync(default);
        var address = context.Connection.RemoteIpAddress?.ToString();
        var token = await store.StartAsync(person.Id, person.SecurityStamp, context.Request, address);
        context.Response.Cookies.Append(Cookie, token, CreateCookieOptions(context, store.Lifetime));
    }

    public async Task<IReadOnlyList<Session>> ListAsync(Person person) =>
        [.. (await store.ListAsync(person.Id, context.RequestAborted)).Where(session => IsValid(session, person))];

    public Task EndAsync(string personId, string id) => store.EndAsync(personId, id);

    public Task EndAllAsync(string personId) => store.EndAllAsync(personId);

    public void DeleteCookie() => context.Response.Cookies.Delete(Cookie, CreateCookieOptions(context, null));

    private static bool IsValid(Session session, Person person) =>
        !person.IsDisabled && session.SecurityStamp == person.SecurityStamp;
}
