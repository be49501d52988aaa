using Microsoft.AspNetCore.Diagnostics;

namespace Broadsheet.Newsroom.Layout;

/// <summary>Declares how an endpoint below <c>/newsroom</c> responds in an outage: by default with a page.</summary>
internal static class PageConventions
{
    /// <summary>Marks an endpoint outside <c>/newsroom/api</c> whose failures are read by a script, as JSON.</summary>
    public static T ForScripts<T>(this T endpoint)
        where T : IEndpointConventionBuilder => endpoint.WithMetadata(new ScriptEndpoint());

    /// <summary>Lets the <see cref="RetryPage"/> keep a hidden field that has the name of a secret.</summary>
    public static T WithPlainField<T>(this T endpoint, string name)
        where T : IEndpointConventionBuilder => endpoint.WithMetadata(new PlainField(name));

    public static bool IsScriptRequest(this HttpContext context) =>
        context.Request.Path.StartsWithSegments("/newsroom/api") || FindMetadata<ScriptEndpoint>(context) is not null;

    public static string? FindPlainField(this HttpContext context) => FindMetadata<PlainField>(context)?.Name;

    // The handler of exceptions takes the endpoint off the request.
    private static T? FindMetadata<T>(HttpContext context)
        where T : class =>
        (
            context.GetEndpoint() ?? context.Features.Get<IExceptionHandlerFeature>()?.Endpoint
        )?.Metadata.GetMetadata<T>();

    private sealed record ScriptEndpoint;

    private sealed record PlainField(string Name);
}
