using System.Security.Cryptography;
using System.Text;
using Broadsheet.Hosting;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Broadsheet.Api;

/// <summary>Tells the audit log of acts that do not pass through Newsroom, which records the others itself.</summary>
public static class ApiAudit
{
    /// <summary>Marks a call that Newsroom makes for an API key. Its value is Newsroom's own key.</summary>
    public const string NewsroomHeader = "Broadsheet-Newsroom";

    /// <summary>
    /// Records each accepted request, and finishes it if its client hangs up. Its subject is the route value
    /// <c>id</c>, unless the handler names one.
    /// </summary>
    public static RouteHandlerBuilder Audit(this RouteHandlerBuilder endpoint, string action) =>
        endpoint.Audit((context, _) => new(action, FindSubject(context)));

    /// <summary>The same, with a subject from the response. No erasure reaches it, so use no headline.</summary>
    public static RouteHandlerBuilder Audit<T>(
        this RouteHandlerBuilder endpoint,
        string action,
        Func<T, string?> name
    ) => endpoint.Audit((context, response) => new(action, response is T value ? name(value) : FindSubject(context)));

    /// <summary>The same for a handler that tells its acts with <see cref="Note"/>.</summary>
    public static RouteHandlerBuilder AuditNotedActs(this RouteHandlerBuilder endpoint) =>
        endpoint.Audit((_, _) => null);

    /// <summary>Records the acts that the handler of a write tells with <see cref="Note"/>.</summary>
    public static ValueTask<object?> RecordNotedActsAsync(
        EndpointFilterInvocationContext invocation,
        EndpointFilterDelegate next
    ) => InvokeAsync(invocation, next, (_, _) => null);

    /// <summary>Names the object of an audited request in words. No erasure reaches them, so use no headline.</summary>
    public static void NameSubject(HttpRequest request, string? name) =>
        request.HttpContext.Features.Set(new Subject(name));

    /// <summary>Gives an audited request a more exact action than its endpoint declares.</summary>
    public static void NameAction(HttpRequest request, string action) =>
        request.HttpContext.Features.Set(new ExactAction(action));

    /// <summary>Tells of an act that an audited request has done.</summary>
    public static void Note(HttpRequest request, string action, string? subject) =>
        request.HttpContext.Features.Get<List<Act>>()?.Add(new(action, subject));

    /// <summary>Records an act at once, such as a download that is about to begin.</summary>
    public static Task RecordAsync(HttpContext context, string action) =>
        IsFromNewsroom(context)
            ? Task.CompletedTask
            : GetJournal(context).RecordAsync(GetSender(context), action, null);

    private static RouteHandlerBuilder Audit(
        this RouteHandlerBuilder endpoint,
        Func<HttpContext, object?, Act?> describe
    )
    {
        endpoint.Finally(built =>
        {
            var handler = built.RequestDelegate!;
            // A download is recorded too, and must end with its client.
            built.RequestDelegate = context =>
                HttpMethods.IsGet(context.Request.Method) ? handler(context) : HangUp.IgnoreAsync(context, handler);
        });
        return endpoint.AddEndpointFilter((invocation, next) => InvokeAsync(invocation, next, describe));
    }

    private static async ValueTask<object?> InvokeAsync(
        EndpointFilterInvocationContext invocation,
        EndpointFilterDelegate next,
        Func<HttpContext, object?, Act?> describe
    )
    {
        var context = invocation.HttpContext;
        if (IsFromNewsroom(context))
            return await next(invocation);

        var acts = new List<Act>();
        context.Features.Set(acts);
        object? result = null;
        await GetJournal(context).WatchAsync(context.Request, GetSender(context), RunAsync);
        return result;

        async Task<int?> RunAsync()
        {
            try
            {
                result = await next(invocation);
                var response = (result as INestedHttpResult)?.Result ?? result;
                // A forwarded request has sent its response already.
                var status =
                    response is EmptyHttpResult
                        ? context.Response.StatusCode
                        : (response as IStatusCodeHttpResult)?.StatusCode;
                if (response is ProblemHttpResult problem)
                    ActJournal.NoteProblem(
                        context,
                        problem.ProblemDetails.Extensions.AsReadOnly().GetValueOrDefault("code") as string
                    );
                var isDone = status < StatusCodes.Status300MultipleChoices || response is IFileHttpResult;
                if (isDone && describe(context, (response as IValueHttpResult)?.Value) is { } declared)
                    acts.Add(declared with { Action = context.Features.Get<ExactAction>()?.Name ?? declared.Action });
                return status;
            }
            finally
            {
                foreach (var act in acts)
                    await GetJournal(context).RecordAsync(GetSender(context), act.Action, act.Subject);
            }
        }
    }

    private static string? FindSubject(HttpContext context) =>
        context.Features.Get<Subject>()?.Name ?? context.GetRouteValue("id") as string;

    private static ActJournal GetJournal(HttpContext context) =>
        context.RequestServices.GetRequiredService<ActJournal>();

    private static ActSender GetSender(HttpContext context) =>
        new(RequestActor.GetName(context.Request), context.Features.Get<ApiKeyRecord>()?.ShortId() ?? "");

    private static bool IsFromNewsroom(HttpContext context)
    {
        if (RequestActor.IsSignedInPerson(context.Request))
            return true;
        var key = ServiceToken.DeriveNewsroomKey(context.RequestServices.GetRequiredService<IConfiguration>());
        return key is not null
            && CryptographicOperations.FixedTimeEquals(
                Encoding.UTF8.GetBytes(context.Request.Headers[NewsroomHeader].ToString()),
                Encoding.UTF8.GetBytes(key)
            );
    }

    private sealed record Subject(string? Name);

    private sealed record ExactAction(string Name);

    private sealed record Act(string Action, string? Subject);
}
