using Broadsheet.Api.Ops;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;

namespace Broadsheet.Ingestion.Exports;

/// <summary>The administrators' page from which the site is exported.</summary>
internal static class ExportPages
{
    private static readonly int[] PartSizes = [2, 8, ExportDownload.DefaultPartSize, 50, 250];

    public static void MapExportPages(this RouteGroupBuilder pages)
    {
        pages.MapGet("/export", (OpsRequest request, ExportDownload download) => ShowAsync(request, download, null));
        pages.MapPost("/export/download", DownloadAsync).AllowDiskReserve();
    }

    private static async Task<IResult> DownloadAsync(OpsRequest request, ExportDownload download)
    {
        if (ExportDownload.ParsePartSize(request.Form["partSize"]) is not { } partBytes)
            return await ShowAsync(request, download, new(request.Page["export.badSize"]));
        request.Record(ExportsApi.Act);
        if (await download.SendAsync(request.Context, partBytes) is not { } problem)
            return Results.Empty;
        request.Context.Response.Headers.Remove(OpsHeaders.Act);
        return await ShowAsync(request, download, problem);
    }

    private static async Task<IResult> ShowAsync(OpsRequest request, ExportDownload download, Problem? problem)
    {
        var status = await download.FindStatusAsync(request.Aborted);
        return request.Show(request.Page["export.title"], page => Render(page, status), problem);
    }

    private static SafeHtml Render(OpsPage page, SiteExportStatus? status)
    {
        var sizes = PartSizes.Select(size => ($"{size}", page["export.megabytes", size]));
        var form = SafeHtml.Format(
            $"""
            <h2>{page["export.download"]}</h2>
            <p>{page["export.contents"]}</p>
            <p>{page["export.private"]}</p>
            {page.Select("partSize", "export.partSize", $"{ExportDownload.DefaultPartSize}", sizes)}
            {page.Button("export.download")}
            """
        );
        return SafeHtml.Format(
            $"""
            {page.Heading(page["export.title"], page["export.about"])}
            {page.Form("export/download", "card", form)}
            <section class="card"><h2>{page["export.latest"]}</h2>{RenderStatus(page, status)}
            <p>{page.Link("export", page["export.refresh"])}</p></section>
            """
        );
    }

    private static SafeHtml RenderStatus(OpsPage page, SiteExportStatus? status)
    {
        if (status is null)
            return OpsPage.Line(page["export.none"]);
        var time = page.Date(status.Updated);
        if (status.Error is not null)
            return SafeHtml.Format(
                $"{OpsPage.Line(page["export.failed", time])}{OpsPage.Notice(status.Error, bad: true)}"
            );
        if (status is { IsComplete: false, Total: 0 })
            return OpsPage.Line(page["export.begun", time]);
        var warning = OpsPage.Notice(status.Overtaken > 0 ? page["export.overtaken"] : null, bad: true);
        var state = status.IsComplete
            ? page["export.complete", ("time", time), ("file", SiteExportStatus.ReportName)]
            : page["export.running", ("time", time), ("done", status.CountArticles()), ("total", status.Total)];
        var figures = page.Figures(
            ("export.published", page["number", status.Published]),
            ("export.unpublished", page["number", status.Unpublished]),
            ("export.leftOut", page["number", status.LeftOut]),
            ("export.pages", page["number", status.Pages]),
            ("export.comments", page["number", status.Comments]),
            ("export.media", page["number", status.MediaFiles])
        );
        return SafeHtml.Format($"{OpsPage.Line(state)}{warning}{figures}");
    }
}
