using Broadsheet.Contracts;
using Broadsheet.Ingestion.Admin.FailedMessages;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Admin.Ops;

/// <summary>The operators' page about failed messages, and its forms.</summary>
internal static class FailedRoutes
{
    private const string FailedPath = "/ops/failed";

    /// <summary>Maps the pages into the group that requires a session.</summary>
    public static void MapFailedPages(this RouteGroupBuilder pages)
    {
        pages.MapGet("/failed", ListAsync);
        pages.MapGet("/failed/{id}", ShowAsync);
        pages.MapPost("/failed/retry", (HttpContext context, FailedMessageService failed) =>
            ApplyAsync(context, failed, "retry", failed.RetryAsync(null, context.RequestAborted))
        );
        pages.MapPost("/failed/{id}/retry", (string id, HttpContext context, FailedMessageService failed) =>
            ApplyAsync(context, failed, "retry", failed.RetryAsync(id, context.RequestAborted))
        );
        pages.MapPost("/failed/{id}/drop", (string id, HttpContext context, FailedMessageService failed) =>
            ApplyAsync(context, failed, "drop", failed.DropAsync(id, context.RequestAborted))
        );
    }

    private static Task<IResult> ListAsync(HttpContext context, FailedMessageService failed) =>
        RenderFailedAsync(context, failed, null);

    private static async Task<IResult> ApplyAsync(
        HttpContext context,
        FailedMessageService failed,
        string action,
        Task<Result<FailedCount>> work
    )
    {
        var result = await work;
        return result.Ok
            ? Results.Redirect($"{FailedPath}?done={action}&count={result.Value.Messages}")
            : await RenderFailedAsync(context, failed, result.Problem);
    }

    private static async Task<IResult> ShowAsync(string id, HttpContext context, FailedMessageService failed)
    {
        var message = await failed.FindAsync(id, context.RequestAborted);
        return message.Ok
            ? Render(context, "Failed message", FailedView.Details(message.Value, OpsRoutes.GetFormToken(context)))
            : await RenderFailedAsync(context, failed, message.Problem);
    }

    private static async Task<IResult> RenderFailedAsync(
        HttpContext context,
        FailedMessageService failed,
        Problem? problem
    )
    {
        var services = context.RequestServices;
        var groups = await failed.ListAsync(context.RequestAborted);
        var now = services.GetRequiredService<TimeProvider>().GetUtcNow();
        return Render(
            context,
            "Failed messages",
            FailedView.List(groups, OpsRoutes.GetFormToken(context), GetNotice(context), problem?.Detail, now),
            problem?.Status ?? StatusCodes.Status200OK
        );
    }

    private static IResult Render(
        HttpContext context,
        string title,
        SafeHtml content,
        int status = StatusCodes.Status200OK
    ) =>
        OpsRoutes.RenderPage(
            context.RequestServices.GetRequiredService<IOptions<SiteOptions>>(),
            title,
            content,
            OpsRoutes.GetFormToken(context),
            status
        );

    private static string? GetNotice(HttpContext context) =>
        int.TryParse(context.Request.Query["count"], out var count)
            ? context.Request.Query["done"].ToString() switch
            {
                "retry" => $"{OpsPage.Count(count, "message")} sent again. Any that fail again return to this list.",
                "drop" => $"{OpsPage.Count(count, "message")} dropped.",
                _ => null,
            }
            : null;
}
