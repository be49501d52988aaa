using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Broadsheet.Web;

/// <summary>
/// Applies the conventions of the API to a group of endpoints, from what each one declares: ignored input, paging and
/// entity tags.
/// </summary>
public static class ApiConventions
{
    /// <summary>Applies the conventions. An endpoint that is excluded from the description is left as it is.</summary>
    public static RouteGroupBuilder ApplyConventions(this RouteGroupBuilder group)
    {
        group.AddEndpointFilter(
            async (invocation, next) => UnknownFields.Report(invocation.HttpContext, await next(invocation))
        );
        group.WrapDescribed(endpoint =>
        {
            var input = new DeclaredInput(endpoint);
            var paging = endpoint.Metadata.OfType<Paging>().LastOrDefault();
            var tag = endpoint.Metadata.OfType<VersionField>().LastOrDefault();
            var handler = endpoint.RequestDelegate!;
            return context => RejectBrokenBodyAsync(context, InvokeAsync(context, input, paging, tag, handler));
        });
        return group;
    }

    /// <summary>Replaces the delegate of each described endpoint, once its declarations are complete.</summary>
    public static void WrapDescribed(
        this IEndpointConventionBuilder endpoints,
        Func<RouteEndpointBuilder, RequestDelegate> wrap
    ) =>
        endpoints.Finally(endpoint =>
        {
            var exclusion = endpoint.Metadata.OfType<IExcludeFromDescriptionMetadata>().LastOrDefault();
            if (exclusion?.ExcludeFromDescription != true)
                endpoint.RequestDelegate = wrap((RouteEndpointBuilder)endpoint);
        });

    /// <summary>Declares that the endpoint is a list, and how it is divided into pages.</summary>
    public static T Paged<T>(this T endpoint, Paging paging)
        where T : IEndpointConventionBuilder => endpoint.WithMetadata(paging);

    /// <summary>Declares that the response has an <c>ETag</c>, see <see cref="VersionField"/>.</summary>
    public static T SendsETag<T>(this T endpoint, string? field = "version")
        where T : IEndpointConventionBuilder => endpoint.WithMetadata(new VersionField(field));

    /// <summary>Declares a change that honours <c>If-Match</c>, and whose response has the new <c>ETag</c>.</summary>
    public static T Versioned<T>(this T endpoint, string? field = "version")
        where T : IEndpointConventionBuilder => endpoint.SendsETag(field).WithMetadata(ApiParameter.IfMatch);

    /// <summary>The problem as an HTTP response (RFC 9457).</summary>
    public static Task WriteAsync(this Problem problem, HttpContext context) =>
        TypedResults
            .Problem(problem.Detail, statusCode: problem.Status, extensions: problem.ListFields())
            .ExecuteAsync(context);

    // The conventions read some bodies before the handler, which would answer this itself.
    private static async Task RejectBrokenBodyAsync(HttpContext context, Task request)
    {
        try
        {
            await request;
        }
        catch (BadHttpRequestException exception) when (!context.Response.HasStarted)
        {
            await TypedResults.Problem(statusCode: exception.StatusCode).ExecuteAsync(context);
        }
    }

    private static async Task InvokeAsync(
        HttpContext context,
        DeclaredInput input,
        Paging? paging,
        VersionField? tag,
        RequestDelegate handler
    )
    {
        var problem = await input.CheckAsync(context) ?? paging?.Begin(context);
        if (problem is not null)
        {
            await problem.WriteAsync(context);
            return;
        }
        if (tag?.Path is null && paging?.NeedsResponse(context) != true)
        {
            await handler(context);
            return;
        }

        var body = await ResponseBuffer.CaptureAsync(context, handler);
        if (context.RequestAborted.IsCancellationRequested)
            return;
        var isSuccess = context.Response.StatusCode is StatusCodes.Status200OK or StatusCodes.Status201Created;
        if (isSuccess && context.Response.ContentType?.StartsWith("application/json", StringComparison.Ordinal) == true)
        {
            var json = JsonNode.Parse(body)!;
            tag?.SetETag(context.Response, json);
            var page = paging?.Finish(context, json, body) ?? body;
            if (!page.Ok)
            {
                context.Response.ContentLength = null;
                await page.Problem.WriteAsync(context);
                return;
            }
            body = page.Value;
        }
        await ResponseBuffer.SendAsync(context, body);
    }
}
