using System.Diagnostics;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Broadsheet.Tests.EndToEnd.Outages;

/// <summary>
/// Fails the calls between services that a marked request causes. It sits on the receiving side, so it also sees
/// forwarded calls. The trace tells them from those of jobs.
/// </summary>
public sealed class CallFaults(Func<int> getPublicPort) : IStartupFilter
{
    /// <summary>The header that marks a request.</summary>
    public const string Header = "Test-Watched";

    private volatile string? trace;
    private volatile CancellationTokenSource? connection;

    /// <summary>Decides on a call like <c>GET /api/me</c>. Calls may come at the same time.</summary>
    public Func<string, CallFault> Decide { get; set; } = _ => CallFault.None;

    /// <summary>Decides on the calls that Newsroom makes in somebody's name, also those of its jobs.</summary>
    public Func<string, CallFault> DecideForPeople { get; set; } = _ => CallFault.None;

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) =>
        app =>
        {
            app.Use(HandleAsync);
            next(app);
        };

    private Task HandleAsync(HttpContext context, RequestDelegate next)
    {
        var request = context.Request;
        if (context.Connection.LocalPort == getPublicPort())
            return next(context);
        if (request.Headers.ContainsKey(Header))
            return WatchAsync(context, next);
        var isCaused = trace is { } id && request.Headers.TraceParent.ToString().Contains(id, StringComparison.Ordinal);
        var line = $"{request.Method} {request.Path}";
        var fault = isCaused ? Decide(line) : CallFault.None;
        if (fault == CallFault.None && request.Headers.ContainsKey("On-Behalf-Of"))
            fault = DecideForPeople(line);
        if (fault == CallFault.HangUp)
            connection!.Cancel();
        return fault switch
        {
            CallFault.LostRequest => FailAsync(context),
            CallFault.LostResponse => LoseResponseAsync(context, next),
            _ => next(context),
        };
    }

    private async Task WatchAsync(HttpContext context, RequestDelegate next)
    {
        using var activity = new Activity("watched").Start();
        connection = new();
        context.RequestAborted = connection.Token;
        trace = activity.TraceId.ToHexString();
        context.Response.OnStarting(() =>
        {
            trace = null;
            return Task.CompletedTask;
        });
        await next(context);
    }

    private static async Task LoseResponseAsync(HttpContext context, RequestDelegate next)
    {
        var body = context.Features.GetRequiredFeature<IHttpResponseBodyFeature>();
        context.Features.Set<IHttpResponseBodyFeature>(new StreamResponseBodyFeature(Stream.Null));
        await next(context);
        context.Features.Set(body);
        context.Response.Headers.Clear();
        await FailAsync(context);
    }

    // As a proxy answers for a service that is gone. HttpClient would repeat a call whose connection was closed.
    private static Task FailAsync(HttpContext context)
    {
        context.Response.StatusCode = StatusCodes.Status502BadGateway;
        return Task.CompletedTask;
    }
}
