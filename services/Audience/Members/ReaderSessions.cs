using Broadsheet.Site.Members;
using Broadsheet.Stores.Documents;
using Broadsheet.Stores.Sessions;

namespace Broadsheet.Audience.Members;

/// <summary>Readers' sessions, in Audience's own database. They record no IP address.</summary>
internal sealed class ReaderSessions(IServiceProvider services, TimeProvider time)
{
    public SessionStore Store { get; } =
        new(
            services.OpenDocuments(AudienceService.Name, Session.Schema),
            idleLimit: TimeSpan.FromDays(180),
            lifetime: TimeSpan.FromDays(365),
            time
        );

    public static void DeleteCookie(HttpContext context) =>
        context.Response.Cookies.Delete(
            ReaderCookie.GetName(context.Request.IsHttps),
            SessionStore.CreateCookieOptions(context.Request, "/", null)
        );

    public Task<Session?> ResumeAsync(HttpRequest request) =>
        Store.ResumeAsync(request.Cookies[ReaderCookie.GetName(request.IsHttps)], default);

    /// <summary>Signs a member in, in place of the request's session. Returns the new one.</summary>
    public async Task<Session?> StartAsync(Member member, HttpContext context)
    {
        if (await ResumeAsync(context.Request) is { } earlier)
            await Store.EndAsync(earlier.PersonId, earlier.Id);
        var token = await Store.StartAsync(member.Id, stamp: null, context.Request, address: null);
        context.Response.Cookies.Append(
            ReaderCookie.GetName(context.Request.IsHttps),
            token,
            SessionStore.CreateCookieOptions(context.Request, "/", Store.Lifetime)
        );
        return await Store.ResumeAsync(token, default);
    }
}
