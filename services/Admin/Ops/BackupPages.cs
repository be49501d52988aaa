using Broadsheet.Admin.Backup;
using Broadsheet.Api.Ops;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Microsoft.Extensions.Options;
using static Broadsheet.Api.Ops.OpsPage;

namespace Broadsheet.Admin.Ops;

/// <summary>The operators' page about backups, with the download of a new one.</summary>
internal static class BackupPages
{
    public static void MapBackupPages(this RouteGroupBuilder pages)
    {
        pages.MapGet("/backups", (OpsRequest request, BackupLog log) => ShowAsync(request, log, null));
        pages
            .MapPost("/backups/download", async (OpsRequest request, BackupLog log, BackupDownload download) =>
            {
                request.Record("backup.downloaded");
                if (await download.SendAsync(request.Context) is not { } problem)
                    return Results.Empty;
                request.Context.Response.Headers.Remove(OpsHeaders.Act);
                return await ShowAsync(request, log, problem);
            })
            .AllowDiskReserve();
    }

    private static async Task<IResult> ShowAsync(OpsRequest request, BackupLog log, Problem? problem)
    {
        var status = await log.ReadStatusAsync(request.Aborted);
        var options = request.Context.RequestServices.GetRequiredService<IOptions<BackupOptions>>().Value;
        return request.Show(request.Page["backups.title"], page => Render(page, status, options), problem);
    }

    private static SafeHtml Render(OpsPage page, BackupStatus status, BackupOptions options)
    {
        var last = status.LastAt is { } time
            ? page["backups.last", ("time", page.Date(time)), ("ago", page.Time(time)), ("target", status.LastTarget)]
            : page["backups.none"];
        var download = SafeHtml.Format(
            $"""
            <h2>{page["backups.download"]}</h2>
            <p>{page["backups.aboutDownload"]}</p>
            <p class="quiet">{page["backups.restore"]} <code dir="ltr">broadsheet restore FOLDER</code></p>
            {page.Button("backups.download")}
            """
        );
        return SafeHtml.Format(
            $"""
            {page.Heading(page["backups.title"], last)}
            <section class="card"><h2>{page["backups.schedule"]}</h2>{Schedule(page, status, options)}</section>
            {page.Form("backups/download", "card", download)}
            """
        );
    }

    private static SafeHtml Schedule(OpsPage page, BackupStatus status, BackupOptions options)
    {
        if (status.NextAt is not { } next)
            return Line(page["backups.unscheduled"], "notice warn");
        var result = status switch
        {
            { FailedAt: { } failed } => page["backups.failed", page.Date(failed)],
            { SucceededAt: { } succeeded } => page["backups.succeeded", page.Date(succeeded)],
            _ => page["backups.notRun"],
        };
        return SafeHtml.Join([
            Notice(status.Failure, bad: true),
            page.Figures(
                ("backups.result", result),
                ("backups.next", next <= page.Now ? page["time.now"] : page.Date(next)),
                ("backups.target", options.Target),
                ("backups.cron", options.Schedule),
                ("backups.keep", page["number", options.Keep])
            ),
        ]);
    }
}
