using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Articles;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Microsoft.AspNetCore.Mvc;

namespace Broadsheet.Newsroom.Imports;

/// <summary>The pages on which an administrator moves a publication in from WordPress or Ghost.</summary>
internal static class ImportRoutes
{
    private const string Api = "/api/imports";

    // The gateway ends an upload that stalls.
    private static readonly TimeSpan UploadTimeout = TimeSpan.FromHours(12);

    public static void MapImports(this IEndpointRouteBuilder pages)
    {
        var anySize = new DisableRequestSizeLimitAttribute();
        pages.MapGet("/imports", (ArticleClient api) => ShowListAsync(api));
        pages.MapPost("/imports", UploadAsync).WithMetadata(anySize);
        pages.MapGet("/imports/{id}", (string id, ArticleClient api) => ShowAsync(id, api));
        pages.MapGet("/imports/{id}/report", DownloadReportAsync);
        pages.MapPost(
            "/imports/{id}/start",
            (string id, IFormCollection form, ArticleClient api, Actor actor, AuditLog audit) =>
                ChangeAsync(id, $"start?download={form.ContainsKey("download")}", "import.started", api, actor, audit)
        );
        pages.MapPost("/imports/{id}/cancel", (string id, ArticleClient api, Actor actor, AuditLog audit) =>
            ChangeAsync(id, "cancel", "import.cancelled", api, actor, audit)
        );
        pages.MapPut("/imports/{id}/media/{file}", PutFileAsync).WithMetadata(anySize);
        pages.MapGet("/api/imports/{id}", async (string id, ArticleClient api) =>
            (await api.GetAsync<ArchiveImport>(GetUrl(id))).ToResult()
        );
        pages.MapGet("/api/imports/{id}/media", async (string id, string? after, ArticleClient api) =>
            (
                await api.GetAsync<ImportFilePage>($"{GetUrl(id)}/media?after={Uri.EscapeDataString(after ?? "")}")
            ).ToResult()
        );
    }

    private static string GetUrl(string id) => $"{Api}/{Uri.EscapeDataString(id)}";

    private static async Task<IResult> ShowListAsync(
        ArticleClient api,
        Problem? failure = null,
        ImportForm? typed = null
    )
    {
        var list = await api.GetAsync<ArchiveImportList>(Api);
        return list.Ok
            ? PageResults.Render<ImportListPage>(
                new
                {
                    List = list.Value,
                    Error = failure?.Detail,
                    Typed = typed,
                },
                failure?.Status ?? StatusCodes.Status200OK
            )
            : PageResults.Error(failure ?? list.Problem);
    }

    private static async Task<IResult> UploadAsync(
        HttpRequest request,
        ArticleClient api,
        Actor actor,
        AuditLog audit,
        UiText text
    )
    {
        var form = await ImportForm.ReadAsync(request);
        if (form?.File is null)
            return await ShowListAsync(api, new(text["import.error.noFile"]), form);
        var query = QueryString.Create(
            new Dictionary<string, string?>
            {
                ["dryRun"] = "true",
                ["name"] = form.FileName,
                ["siteUrl"] = form.SiteUrl,
                ["harmless"] = form.Harmless,
            }
        );
        var job = await api.Within(UploadTimeout)
            .SendAsync<ArchiveImport>(HttpMethod.Post, Api + query.Value, new StreamContent(form.File));
        if (!job.Ok)
            return await ShowListAsync(api, job.Problem, form);
        await audit.RecordAsync(actor, "import.uploaded", job.Value.Name, $"/newsroom/imports/{job.Value.Id}");
        return Results.Redirect($"/newsroom/imports/{job.Value.Id}");
    }

    private static async Task<IResult> ShowAsync(string id, ArticleClient api, Problem? failure = null)
    {
        var job = await api.GetAsync<ArchiveImport>(GetUrl(id));
        if (!job.Ok)
            return PageResults.Error(job.Problem);
        var notes = new Dictionary<string, IReadOnlyList<ImportNote>>();
        if (job.Value.State is ArchiveImport.Ready or ArchiveImport.Done or ArchiveImport.Cancelled)
            foreach (var kind in ImportNote.Kinds.Where(job.Value.Notes.ContainsKey))
            {
                var page = await api.GetAsync<ImportNotePage>($"{GetUrl(id)}/report?kind={kind}");
                if (!page.Ok)
                    return PageResults.Error(page.Problem);
                notes[kind] = page.Value.Notes;
            }
        return PageResults.Render<ImportPage>(
            new
            {
                Job = job.Value,
                Notes = notes,
                Error = failure?.Detail,
            },
            failure?.Status ?? StatusCodes.Status200OK
        );
    }

    private static async Task<IResult> DownloadReportAsync(string id, ArticleClient api)
    {
        var lines = new StringBuilder();
        for (string? after = ""; after is not null; )
        {
            var page = await api.GetAsync<ImportNotePage>($"{GetUrl(id)}/report?after={after}");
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
        string command,
        string action,
        ArticleClient api,
        Actor actor,
        AuditLog audit
    )
    {
        var job = await api.SendAsync<ArchiveImport>(HttpMethod.Post, $"{GetUrl(id)}/{command}");
        if (!job.Ok)
            return await ShowAsync(id, api, job.Problem);
        await audit.RecordAsync(actor, action, job.Value.Name, $"/newsroom/imports/{job.Value.Id}");
        return Results.Redirect($"/newsroom/imports/{job.Value.Id}");
    }

    private static async Task<IResult> PutFileAsync(string id, string file, HttpRequest request, ArticleClient api)
    {
        var content = new StreamContent(request.Body) { Headers = { ContentLength = request.ContentLength } };
        var url = $"{GetUrl(id)}/media/{Uri.EscapeDataString(file)}";
        return (await api.Within(UploadTimeout).SendAsync<ImportFile>(HttpMethod.Put, url, content)).ToResult();
    }
}
