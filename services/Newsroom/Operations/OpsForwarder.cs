using System.Net;
using System.Net.Http.Headers;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Articles;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Web;

namespace Broadsheet.Newsroom.Operations;

/// <summary>
/// Shows Ingestion's operators' pages in the newsroom's frame, as the person who is signed in. Their views and forms
/// stay in Ingestion, because a site without Newsroom needs them too.
/// </summary>
internal sealed class OpsForwarder(
    IHttpClientFactory clients,
    ArticleClient articles,
    AuditLog audit,
    Actor actor,
    UiText text
)
{
    private const long LargeBodyBytes = 256 * 1024;

    // Until the headers have come. Below the 30 s for which the gateway waits, so that the person gets our explanation.
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(28);

    private static readonly string[] Areas = ["sources", "keys", "webhooks", "mirrors", "backups", "failed"];

    public static void Add(WebApplicationBuilder builder)
    {
        builder
            .Services.AddHttpClient(nameof(OpsForwarder), client =>
            {
                client.ConfigureForService(builder.Configuration, "ingestion");
                client.Timeout = Timeout;
            })
            .ConfigurePrimaryHttpMessageHandler(() =>
                new SocketsHttpHandler
                {
                    AllowAutoRedirect = false,
                    UseCookies = false,
                    UseProxy = false,
                }
            );
        builder.Services.AddScoped<OpsForwarder>();
    }

    public static void Map(RouteGroupBuilder pages)
    {
        foreach (var path in Areas.Select(area => $"/{area}/{{**rest}}").Append("/sources.opml"))
            pages
                .MapMethods(path, [HttpMethods.Get, HttpMethods.Post], (HttpContext context, OpsForwarder forwarder) =>
                    forwarder.ForwardAsync(context)
                )
                .Require(Permissions.Administer);
    }

    private async Task<IResult> ForwardAsync(HttpContext context)
    {
        try
        {
            var response = await clients
                .CreateClient(nameof(OpsForwarder))
                .SendAsync(CreateRequest(context), HttpCompletionOption.ResponseHeadersRead, context.RequestAborted);
            context.Response.RegisterForDispose(response);
            if (ReadHeader(response, OpsHeaders.Act) is { } act)
                await audit.RecordAsync(actor, act, ReadHeader(response, OpsHeaders.Subject));
            return await TranslateAsync(response, context.RequestAborted);
        }
        catch (Exception exception)
            when (exception is HttpRequestException or TaskCanceledException { InnerException: TimeoutException })
        {
            return PageResults.Error(new(text["error.down"], StatusCodes.Status503ServiceUnavailable));
        }
    }

    private HttpRequestMessage CreateRequest(HttpContext context)
    {
        var own = context.Request;
        own.Path.StartsWithSegments("/newsroom", out var rest);
        var request = new HttpRequestMessage(new(own.Method), new PathString("/ops").Add(rest).Add(own.QueryString));
        context.Response.RegisterForDispose(request);
        articles.Authorize(request);
        request.Headers.AcceptLanguage.ParseAdd(text.Language);
        if (!HttpMethods.IsPost(own.Method))
            return request;
        request.Content = new StreamContent(own.Body) { Headers = { ContentLength = own.ContentLength } };
        if (MediaTypeHeaderValue.TryParse(own.ContentType, out var type))
            request.Content.Headers.ContentType = type;
        // The rejection of a large body is lost if the body is already on its way.
        request.Headers.ExpectContinue = own.ContentLength > LargeBodyBytes;
        return request;
    }

    private async Task<IResult> TranslateAsync(HttpResponseMessage response, CancellationToken cancellation)
    {
        var content = response.Content;
        if (response.Headers.Location is { } location)
            return Results.Redirect(location.OriginalString);
        if (ReadHeader(response, OpsHeaders.Title) is { } title)
            return PageResults.Render<ForwardedPage>(
                new { Title = title, Markup = await content.ReadAsStringAsync(cancellation) },
                (int)response.StatusCode
            );
        if (response.IsSuccessStatusCode && content.Headers.ContentDisposition?.FileName is { } name)
            return Results.Stream(
                await content.ReadAsStreamAsync(cancellation),
                content.Headers.ContentType?.MediaType,
                name.Trim('"')
            );
        return PageResults.Error(
            response.StatusCode switch
            {
                HttpStatusCode.NotFound or HttpStatusCode.MethodNotAllowed => new(text["error.notFound"], 404),
                HttpStatusCode.Forbidden when actor.Sections is not null => new(text["error.section"], 403),
                _ => new(text["error.down"], StatusCodes.Status503ServiceUnavailable),
            }
        );
    }

    private static string? ReadHeader(HttpResponseMessage response, string name) =>
        response.Headers.TryGetValues(name, out var values) ? Uri.UnescapeDataString(values.First()) : null;
}
