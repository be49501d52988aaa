using System.Text;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Microsoft.AspNetCore.Mvc;

namespace Broadsheet.Newsroom.Imports;

/// <summary>The pages on which an administrator moves a publication in from WordPress or Ghost.</summary>
internal static class ImportRoutes
{
    public static void MapImports(this IEndpointRouteBuilder pages)
    {
        var anySize = new DisableRequestSizeLimitAttribute();
        pages.MapGet("/imports", (IngestionClient api) => ShowListAsync(api));
        pages.MapPost("/imports", UploadAsync).RequireSpareDisk().WithMetadata(anySize);
        pages.MapGet("/imports/{id}", (string id, IngestionClient api) => ShowAsync(id, api));
        pages.MapGet("/imports/{id}/report", DownloadReportAsync);
        pages
            .MapPost(
                "/imports/{id}/start",
                (string id, IFormCollection form, IngestionClient api, Actor actor, AuditLog audit) =>
                    ChangeAsync(
                        id,
                        api.Imports.StartAsync(id, form.ContainsKey("download")),
                        "import.started",
                        api,
                        actor,
                        audit
                    )
            )
            .RequireSpareDisk();
        pages
            .MapPost("/imports/{id}/retry", (string id, IngestionClient api, Actor actor, AuditLog audit) =>
                ChangeAsync(id, api.Imports.RetryAsync(id), "import.started", api, actor, audit)
            )
            .RequireSpareDisk();
        pages
            .MapPost("/imports/{id}/cancel", (string id, IngestionClient api, Actor actor, AuditLog audit) =>
                ChangeAsync(id, api.Imports.CancelAsync(id), "import.cancelled", api, actor, audit)
            )
            .AllowDiskReserve();
        pages.MapPost(
            "/imports/{id}/harmless",
            (string id, IFormCollection form, IngestionClient api, Actor actor, AuditLog audit, UiText text) =>
                form["name"].Count == 0
                    ? ShowAsync(id, api, new(text["import.error.noNames"]))
                    : ChangeAsync(
                        id,
                        api.Imports.AllowAsync(id, form["name"].ToString()),
                        "import.harmless",
                        api,
                        actor,
                        audit
                    )
        );
        pages.MapPut("/imports/{id}/media/{file}", PutFileAsync).ForScripts().RequireSpareDisk().WithMetadata(anySize);
        pages.MapGet("/api/imports/{id}", async (string id, IngestionClient api) =>
            (await api.Imports.FindAsync(id)).ToResult()
        );
        pages.MapGet("/api/imports/{id}/media", async (string id, string? after, IngestionClient api) =>
            (await api.Imports.ListFilesAsync(id, after)).ToResult()
        );
    }

    private static async Task<IResult> ShowListAsync(
        IngestionClient api,
        Problem? failure = null,
        ImportForm? typed = null
    )
    {
        var list = await api.Imports.ListAsync();
        return list.Ok
            ? PageResults.RenderForm<ImportListPage>(new { List = list.Value, Typed = typed }, failure)
            : PageResults.Error(failure ?? list.Problem);
    }

    private static async Task<IResult> UploadAsync(
        HttpRequest request,
        IngestionClient api,
        Actor actor,
        AuditLog audit,
        UiText text
    )
    {
        var form = await ImportForm.ReadAsync(request);
        if (form?.File is null)
            return await ShowListAsync(api, new Problem(text["import.error.noFile"]).At("file"), form);
        if (form.HasPaidPosts is not { } hasPaidPosts)
            return await ShowListAsync(api, new Problem(text["import.error.paidPosts"]).At("paidPosts"), form);
        var routes = RoutesParameter.Create(form.Routes);
        var job = routes.Ok
            ? await api.Imports.UploadAsync(
                form.File,
                form.FileName,
                form.SiteUrl,
                form.Harmless,
                routes.Value,
                form.Upload,
                form.RestrictTo,
                form.Comments,
                hasPaidPosts
            )
            : routes.Problem;
        if (!job.Ok)
            return await ShowListAsync(api, job.Problem, form);
        await audit.RecordAsync(actor, "import.uploaded", job.Value.Name, $"/newsroom/imports/{job.Value.Id}");
        return Results.Redirect($"/newsroom/imports/{job.Value.Id}");
    }

    private static async Task<IResult> ShowAsync(string id, IngestionClient api, Problem? failure = null)
    {
        var job = await api.Imports.FindAsync(id);
        if (!job.Ok)
            return PageResults.Error(job.Problem);
        var notes = new Dictionary<string, IReadOnlyList<ImportNote>>();
        if (job.Value.State is ArchiveImport.Ready or ArchiveImport.Done or ArchiveImport.Cancelled)
            foreach (var kind in ImportNote.Kinds.Where(job.Value.Notes.ContainsKey))
            {
                var page = await api.Imports.ListNotesAsync(id, kind, after: null);
                if (!page.Ok)
                    return PageResults.Error(page.Problem);
                notes[kind] = page.Value.Notes;
            }
        return PageResults.RenderForm<ImportPage>(new { Job = job.Value, Notes = notes }, failure);
    }

    private static async Task<IResult> DownloadReportAsync(string id, IngestionClient api)
    {
        var lines = new StringBuilder();
        for (string? after = ""; after is not null; )
        {
            var page = await api.Imports.ListNotesAsync(id, kind: null, after);
            if (!page.Ok)
                return PageResults.Error(page.Problem);
            foreach (var note in page.Value.Notes)
                lines.AppendLine(note.ToLine());
            after = page.Value.Next;
        }
        return Results.File(Encoding.UTF8.GetBytes(lines.ToString()), "text/plain; charset=utf-8", "import-report.txt");
    }

    private static async Task<IResult> ChangeAsync(
        string id,
        Task<Result<ArchiveImport>> change,
        string action,
        IngestionClient api,
        Actor actor,
        AuditLog audit
    )
    {
        var job = await change;
        if (!job.Ok)
            return await ShowAsync(id, api, job.Problem);
        await audit.RecordAsync(actor, action, job.Value.Name, $"/newsroom/imports/{job.Value.Id}");
        return Results.Redirect($"/newsroom/imports/{job.Value.Id}");
    }

    private static async Task<IResult> PutFileAsync(string id, string file, HttpRequest request, IngestionClient api) =>
        (await api.Imports.UploadFileAsync(id, file, request.Body, request.ContentLength)).ToResult();
}
