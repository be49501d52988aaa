using Broadsheet.Contracts;
using Broadsheet.Hosting;

namespace Broadsheet.Newsroom.People.Sessions;

/// <summary>Finds the person of a request below <c>/newsroom</c>. The cookie counts nowhere else.</summary>
internal sealed class SessionMiddleware(RequestDelegate next)
{
    public async Task InvokeAsync(HttpContext context, SessionManager sessions)
    {
        var path = context.Request.Path;
        if (path.StartsWithSegments(ManualUrl.Root))
            await TryAuthenticateAsync(context, sessions);
        else if (path.StartsWithSegments("/newsroom") && !path.StartsWithSegments("/newsroom/assets"))
            await sessions.AuthenticateAsync(context.RequestAborted);
        await next(context);
    }

    private static async Task TryAuthenticateAsync(HttpContext context, SessionManager sessions)
    {
        // An outage of the database cancels requests. That may end the look for the session, but not the page.
        var cancellation = context.RequestAborted;
        context.RequestAborted = CancellationToken.None;
        try
        {
            await sessions.AuthenticateAsync(cancellation);
        }
        catch (Exception exception) when (OutageCause.IsOutage(exception, context.RequestServices))
        {
            // The help has the runbook for this outage, and serves it as it does to those who are signed out.
        }
    }
}
