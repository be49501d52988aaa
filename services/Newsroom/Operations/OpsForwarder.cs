using System.Net;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Web;

namespace Broadsheet.Newsroom.Operations;

/// <summary>
/// Shows Ingestion's operators' pages in the newsroom's frame, as the person who is signed in. Their views and forms
/// stay in Ingestion, because a site without Newsroom needs them too.
/// </summary>
internal sealed class OpsForwarder(IngestionClient api, AuditLog audit, Actor actor, UiText text)
{
    private static readonly string[] Areas = ["sources", "keys", "webhooks", "mirrors", "backups", "export", "failed"];

    public static void Map(RouteGroupBuilder pages)
    {
        foreach (var path in Areas.Select(area => $"/{area}/{{**rest}}").Append("/sources.opml"))
            pages
                .MapMethods(path, [HttpMethods.Get, HttpMethods.Post], (HttpContext context, OpsForwarder forwarder) =>
                    forwarder.ForwardAsync(context)
                )
                .AllowDiskReserve()
                .Require(Permissions.Administer);
    }

    private async Task<IResult> ForwardAsync(HttpContext context)
    {
        RetryResult.KeepForm(context.Request);
        context.Request.Path.StartsWithSegments("/newsroom", out var page);
        return await api.TryForwardOpsAsync(context, page, text.Language, response =>
            TranslateAsync(response, page.Value!.Split('/', '.')[1].ToLowerInvariant(), context.RequestAborted)
        )
            ? Results.Empty
            : PageResults.Error(new(text["error.down"], StatusCodes.Status503ServiceUnavailable));
    }

    // Null for a download, which is streamed as it is.
    private async Task<IResult?> TranslateAsync(
        HttpResponseMessage response,
        string area,
        CancellationToken cancellation
    )
    {
        if (ReadHeader(response, OpsHeaders.Act) is { } act)
            await audit.RecordAsync(actor, act, ReadHeader(response, OpsHeaders.Subject));
        var content = response.Content;
        if (response.Headers.Location is { } location)
            return Results.Redirect(location.OriginalString);
        if (ReadHeader(response, OpsHeaders.Title) is { } title)
            return PageResults.Render<ForwardedPage>(
                new
                {
                    area,
                    Title = title,
                    Markup = await content.ReadAsStringAsync(cancellation),
                },
                (int)response.StatusCode
            );
        if (response.IsSuccessStatusCode && content.Headers.ContentDisposition?.FileName is not null)
            return null;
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
