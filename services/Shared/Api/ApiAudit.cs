using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using MassTransit;

namespace Broadsheet.Api;

/// <summary>Tells the audit log of acts that do not pass through Newsroom.</summary>
public static partial class ApiAudit
{
    // A kill is accepted while the broker is down, and its response must not wait for it.
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    /// <summary>Records each accepted request. Its subject is the route value <c>id</c>, unless it names one.</summary>
    public static RouteHandlerBuilder Audit(this RouteHandlerBuilder endpoint, string action)
    {
        endpoint.Finally(built =>
        {
            var handler = built.RequestDelegate!;
            // A download is recorded too, and must end with its client.
            built.RequestDelegate = context =>
                HttpMethods.IsGet(context.Request.Method) ? handler(context) : HangUp.IgnoreAsync(context, handler);
        });
        return endpoint.AddEndpointFilter(
            async (invocation, next) =>
            {
                var (context, result) = (invocation.HttpContext, await next(invocation));
                var status = ((result as INestedHttpResult)?.Result ?? result) as IStatusCodeHttpResult;
                var isDone = status?.StatusCode < 300 || result is IFileHttpResult;
                var subject = context.Features.Get<Subject>()?.Name ?? context.GetRouteValue("id") as string;
                if (isDone)
                    await RecordAsync(context.Request, action, subject);
                return result;
            }
        );
    }

    /// <summary>Names the object of an audited request in words. No erasure reaches them, so use no headline.</summary>
    public static void NameSubject(HttpRequest request, string name) =>
        request.HttpContext.Features.Set(new Subject(name));

    /// <summary>Records an act of a request's key. Newsroom records those of people itself.</summary>
    public static async Task RecordAsync(HttpRequest request, string action, string? subjectId)
    {
        if (RequestActor.IsSignedInPerson(request))
            return;
        var caller = RequestActor.Describe(request);
        await RecordAsync(request.HttpContext.RequestServices, action, subjectId, caller.Id, caller.Name);
    }

    /// <summary>Records one act. A failure is only logged.</summary>
    public static async Task RecordAsync(
        IServiceProvider services,
        string action,
        string? subjectId,
        string keyId,
        string by
    )
    {
        var time = services.GetRequiredService<TimeProvider>();
        var act = new ActPerformed
        {
            Id = Guid.CreateVersion7(time.Now()),
            Action = action,
            SubjectId = subjectId,
            KeyId = keyId,
            By = by,
            PerformedAt = time.Now(),
        };
        using var timeout = new CancellationTokenSource(Timeout, time);
        try
        {
            await services.GetRequiredService<IBus>().PublishCancellableAsync(act, timeout.Token);
        }
        catch (Exception exception)
        {
            Log.NotRecorded(
                services.GetRequiredService<ILogger<ActPerformed>>(),
                action,
                act.SubjectId,
                act.By,
                exception
            );
        }
    }

    private sealed record Subject(string Name);

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "The audit log lacks {Action} of {Id} by {By}")]
        public static partial void NotRecorded(
            ILogger logger,
            string action,
            string? id,
            string by,
            Exception exception
        );
    }
}
