using Broadsheet.Api;
using Broadsheet.Api.Retries;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;
using Broadsheet.Formats.Archives.Ghost;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Ingestion.Intake;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Text;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Imports;

/// <summary>Endpoints for imports from WordPress, Ghost and Disqus.</summary>
internal static class ImportsApi
{
    private const int MaxName = 200;

    private static readonly object[] ImportParameters =
    [
        new ApiParameter(
            "dryRun",
            "With `true`, nothing changes until you start the import; its state becomes `ready`. By default "
                + "it runs at once."
        ),
        new ApiParameter("siteUrl", "The old site's URL, such as `https://example.org`. Ghost does not export it."),
        new ApiParameter("download", "With `false`, no media are fetched from the old site. By default they are."),
        new ApiParameter(
            "harmless",
            "Names of unknown shortcodes and blocks that guard no text, with commas between them."
        ),
        new ApiParameter(
            "routes",
            "Only for Ghost: the text of its `routes.yaml`, or a pattern such as `/blog/{slug}/`."
        ),
        new ApiParameter(
            "restrictTo",
            "The readers of WordPress's paid posts: `members`, `paid` or the id of a tier. With an export of "
                + "Ghost it gets 400."
        ),
        new ApiParameter(
            "paidPosts",
            "Whether WordPress had paid posts that its export does not mark. With `true`, posts that are not "
                + "restricted wait in review and pages stay unpublished. By default `true` while posts of an earlier "
                + "import wait for that reason. With another export, `true` gets 400."
        ),
        new ApiParameter(
            "comments",
            "`none` (the default), `include`, or `only` for a site that has already moved. Disqus needs one "
                + "of the last two, and Ghost takes neither. Comments get 409 on a site without Audience, and "
                + "403 for a key whose articles are all reviewed."
        ),
        new ApiParameter("name", $"The file's name for lists, truncated to {MaxName} characters."),
        new ApiParameter("upload", "The `id` of a complete upload from `POST /api/uploads`, in place of the body."),
    ];

    public static void MapImports(this RouteGroupBuilder api)
    {
        api.MapGet("/imports", ListAsync)
            .Paged(new StorePaging(50, 500, "[0-9a-f]{32}") { HasNextField = false, AcceptsAnyLimit = true })
            .WithSummary("List the imports from WordPress, Ghost and Disqus, the newest first")
            .WithDescription(
                "Dry runs are included, and reports are kept for 30 days. The response also gives the largest export "
                    + "that the site takes."
            );
        api.MapPost("/imports", PostAsync)
            .RunsAtMostOnce()
            .RequireSpareDisk()
            .WithMetadata(new DisableRequestSizeLimitAttribute())
            .Accepts<byte[]>(isOptional: true, "application/xml", "application/json", "*/*")
            .Audit("import.uploaded", (ArchiveImport import) => import.Name)
            .WithSummary("Import an export of WordPress (WXR), Ghost (JSON) or Disqus (XML or gzip)")
            .WithDescription(
                "Send the file as the body, or name an `upload`. It is read in the background: poll the URL in "
                    + "`Location`. If an attempt was interrupted, a repetition with the same `Idempotency-Key` gets "
                    + "409; look for the import in the list. A restart while the file is being read fails the import, "
                    + "and you must send it again. The limit is the setting `Ingestion__LargestExport`."
            )
            .WithMetadata(ImportParameters)
            .ProducesProblem(400)
            .ProducesProblem(403)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .ProducesProblem(413);
        var one = api.MapGroup("/imports/{id}").ProducesProblem(404);
        MapProgress(one);
        MapMediaFiles(one);
        MapControl(one);
    }

    private static void MapProgress(RouteGroupBuilder one)
    {
        one.MapGet("", (string id, ImportControl imports, CancellationToken cancellation) =>
                RespondAsync(imports.FindAsync(id, cancellation))
            )
            .WithSummary("Read the state and the progress of an import")
            .WithDescription(
                "A dry run goes from `reading` to `ready`. A started import goes from `running` to `done`, `failed` or "
                    + "`cancelled`."
            );
        one.MapGet("/report", GetReportAsync)
            .Paged(
                new StorePaging(ImportStore.NotesPerPage, ImportStore.NotesPerPage, ImportStore.CursorPattern)
                {
                    AcceptsAnyLimit = true,
                }
            )
            .WithSummary("Read what an import loses, holds for review, misses, changes and skips")
            .WithDescription(
                "After a dry run it is a forecast. The final report differs only by missing media, and by what has "
                    + "changed on the site in between."
            )
            .WithMetadata(
                new ApiParameter(
                    "kind",
                    "Only notes of this kind: `exposed`, `url`, `lost`, `review`, `missing`, `changed` or `skipped`. "
                        + "By default all."
                )
            )
            .ProducesProblem(400);
    }

    private static void MapMediaFiles(RouteGroupBuilder one)
    {
        one.MapGet("/media", (string id, PageQuery page, ImportControl imports, CancellationToken cancellation) =>
                RespondAsync(imports.ListFilesAsync(id, page.After, cancellation, page.Limit))
            )
            .Paged(
                new StorePaging(ImportControl.FilesPerPage, ImportControl.FilesPerPage, "[0-9a-f]{24}")
                {
                    AcceptsAnyLimit = true,
                }
            )
            .WithSummary("List the media files that an import needs after its dry run")
            .WithDescription(
                "Files that you have uploaded are left out, so a page can be short or empty. The response is 409 "
                    + "unless the import is `ready`."
            )
            .ProducesProblem(409);
        one.MapPut("/media/{file}", PutFileAsync)
            .RequireSpareDisk()
            .WithMetadata(new DisableRequestSizeLimitAttribute())
            .Accepts<byte[]>("application/octet-stream", "*/*")
            .WithSummary("Upload one of these files, so that it need not be downloaded")
            .WithDescription(
                "Send the file as the body, in one request. A file that cannot be used gets 422, and the report will "
                    + "name it. The response is 409 unless the import is `ready`."
            )
            .ProducesProblem(409)
            .ProducesProblem(422)
            .ProducesProblem(503);
    }

    private static void MapControl(RouteGroupBuilder one)
    {
        one.MapPost("/retry", (string id, ImportControl imports, CancellationToken cancellation) =>
                RespondAsync(imports.RetryAsync(id, cancellation))
            )
            .RequireSpareDisk()
            .Audit("import.started", (ArchiveImport import) => import.Name)
            .WithSummary("Fetch the media that a finished import misses")
            .WithDescription("The import runs again, and writes a new report. After its `retryUntil`, this gets 409.");
        one.MapPost("/start", (string id, bool? download, ImportControl imports, CancellationToken cancellation) =>
                RespondAsync(imports.StartAsync(id, download, cancellation))
            )
            .RequireSpareDisk()
            .Audit("import.started", (ArchiveImport import) => import.Name)
            .WithSummary("Start an import after its dry run; download=false fetches no media")
            .WithDescription(
                "It runs in the background: poll the import until it has ended. Starting a running or finished import "
                    + "changes nothing. One that is still being read, has failed or was cancelled gets 409. An import "
                    + "with comments waits while Audience is down, and says so in `error`."
            )
            .WithMetadata(
                new ApiParameter(
                    "download",
                    "Whether media are fetched from the old site. By default the choice of the dry run stays."
                )
            )
            .ProducesProblem(409);
        one.MapPost("/harmless", (string id, string? names, ImportControl imports, CancellationToken cancellation) =>
                RespondAsync(imports.AllowAsync(id, SplitNames(names), cancellation))
            )
            .Audit("import.harmless", (ArchiveImport import) => import.Name)
            .WithSummary(
                "Declare names of a dry run's doubts harmless, with commas between them, and repeat the dry run"
            )
            .WithDescription(
                "The state goes back to `reading`, and then to `ready` with a new report. The response is 409 unless "
                    + "the import is `ready`."
            )
            .WithMetadata(
                new ApiParameter(
                    "names",
                    "One or more names from the import's `doubts`, with commas between them. Any other name gets 400."
                )
            )
            .ProducesProblem(400)
            .ProducesProblem(409);
        one.MapPost("/cancel", (string id, ImportControl imports, CancellationToken cancellation) =>
                RespondAsync(imports.CancelAsync(id, cancellation))
            )
            .AllowDiskReserve()
            .Audit("import.cancelled", (ArchiveImport import) => import.Name)
            .WithSummary("Stop an import or discard a dry run; what is imported stays")
            .WithDescription(
                "Its state becomes `cancelled`, and it cannot be started again. An import that is done or has failed "
                    + "gets 409."
            )
            .ProducesProblem(409);
    }

    private static async Task<Ok<ArchiveImportList>> ListAsync(
        PageQuery page,
        ImportControl imports,
        IOptions<IngestionOptions> options,
        CancellationToken cancellation
    )
    {
        var found = await imports.ListAsync(page.After, page.Limit + 1, cancellation);
        if (found.Count > page.Limit)
            page.LinkTo(found[page.Limit - 1].Id);
        return TypedResults.Ok(new ArchiveImportList([.. found.Take(page.Limit)], options.Value.LargestExport));
    }

    private static async Task<Problem?> CheckLevelAsync(
        string? level,
        ArchiveFormat? format,
        RestrictionCheck restrictions
    )
    {
        if (level is null)
            return null;
        if (format == ArchiveFormat.Ghost)
            return new Problem("restrictTo: leave it out. An export of Ghost names the readers of its posts.")
                .WithCode("import.option")
                .At("restrictTo");
        var levels = await restrictions.ListLevelsAsync();
        if (levels is [])
            return new Problem(
                "restrictTo: this site cannot restrict articles. Switch on accounts or add a tier first."
            )
                .WithCode("member.noAccounts")
                .At("restrictTo");
        return levels.Contains(level)
            ? null
            : new Problem($"restrictTo: give one of {string.Join(", ", levels)}.")
                .WithCode("unknownChoice")
                .At("restrictTo");
    }

    private static CommentScope? ParseScope(string? comments) =>
        comments?.Trim().ToLowerInvariant() switch
        {
            null or "" or "none" => CommentScope.None,
            "include" => CommentScope.Include,
            "only" => CommentScope.Only,
            _ => null,
        };

    private static Problem? CheckScope(
        CommentScope? scope,
        ArchiveFormat? format,
        bool reviewsAll,
        IConfiguration configuration
    ) =>
        (scope, format) switch
        {
            (null, _) => new("comments: give none, include or only."),
            (CommentScope.None, ArchiveFormat.Disqus) => new Problem(
                "comments: an export of Disqus has only comments. Choose “only” to import them."
            )
                .WithCode("import.onlyComments")
                .At("comments"),
            (CommentScope.None, _) => null,
            (_, ArchiveFormat.Ghost) => new Problem(
                "comments: leave it out. Comments are imported from WordPress and Disqus."
            )
                .WithCode("import.option")
                .At("comments"),
            _ when reviewsAll => new(
                "comments: everything from this key is reviewed, so it cannot import comments. Use another key.",
                StatusCodes.Status403Forbidden
            ),
            _ when !configuration.HasAudience() => new(
                "comments: this site runs without the Audience service, which stores comments. Start it, and set "
                    + "Services:Audience.",
                StatusCodes.Status409Conflict
            ),
            _ => null,
        };

    private static async Task<Results<Accepted<ArchiveImport>, ProblemHttpResult>> PostAsync(
        HttpRequest request,
        bool? dryRun,
        string? siteUrl,
        bool? download,
        string? harmless,
        string? routes,
        string? restrictTo,
        bool? paidPosts,
        string? comments,
        string? name,
        string? upload,
        UploadClient uploads,
        RestrictionCheck restrictions,
        ImportWorker worker,
        DataFolder data,
        IConfiguration configuration,
        IOptions<IngestionOptions> options
    )
    {
        if (upload is not null && request.ContentLength > 0)
            return Upload.WithBody.ToHttpResult();
        var (limit, cancellation) = (options.Value.LargestExport, request.HttpContext.RequestAborted);
        var file = await (
            upload is null
                ? ExportFile.ReceiveAsync(request, data.Root, limit)
                : ExportFile.ReceiveStartAsync(uploads, upload, data.Root, limit, cancellation)
        );
        if (!file.Ok)
            return file.Problem.ToHttpResult();
        // Checked after the upload, because its sender reads no response before.
        var (format, oldSite) = (ExportFile.Detect(file.Value), ParseSite(siteUrl?.Trim() ?? ""));
        var permalinks = GhostRoutes.Parse(routes);
        var problem =
            format is null
                ? new Problem(
                    "This is no export of WordPress (XML), Ghost (JSON) or Disqus. If it is compressed, unpack it."
                ).WithCode("import.format")
            : oldSite is null && !string.IsNullOrWhiteSpace(siteUrl)
                ? new Problem("siteUrl: give the old site's URL, like https://example.org.")
                    .WithCode("url")
                    .At("siteUrl")
            : format != ArchiveFormat.Ghost && !string.IsNullOrWhiteSpace(routes)
                ? new Problem("routes: leave it out. An export of WordPress has its permalinks.")
                    .WithCode("import.option")
                    .At("routes")
            : permalinks.Problem;
        var level = PlainText.ToLine(restrictTo);
        problem ??= await CheckLevelAsync(level, format, restrictions);
        if (paidPosts == true && format != ArchiveFormat.WordPress)
            problem ??= new Problem("paidPosts: leave it out. It is only for an export of WordPress.")
                .WithCode("import.option")
                .At("paidPosts");
        var reviewsAll = RequestActor.GetPolicy(request).Policy == SourcePolicy.ReviewAll;
        var scope = ParseScope(comments);
        problem ??= CheckScope(scope, format, reviewsAll, configuration);
        if (problem is not null)
        {
            await file.Value.DisposeAsync();
            return problem.ToHttpResult();
        }
        var order = new ImportOrder(RequestActor.GetName(request))
        {
            Name = PlainText.ToLine(name, MaxName),
            SiteUrl = oldSite,
            Routes = permalinks.Value,
            IsDryRun = dryRun ?? false,
            Downloads = download ?? true,
            HarmlessNames = SplitNames(harmless),
            RestrictTo = level,
            HasPaidPosts = paidPosts,
            Comments = format == ArchiveFormat.Disqus ? CommentScope.Only : scope!.Value,
            ReviewsAll = reviewsAll,
            IsArticlesOnly = reviewsAll,
        };
        var (job, _) = await worker.AddAsync(
            file.Value,
            format!.Value,
            order,
            upload is null ? null : stopping => ExportFile.CompleteAsync(uploads, upload, file.Value, stopping)
        );
        return TypedResults.Accepted($"/api/imports/{job.Id}", job.Status);
    }

    private static string[] SplitNames(string? names) =>
        names?.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries) ?? [];

    // People leave out the scheme.
    private static Uri? ParseSite(string text) =>
        Uri.TryCreate(
            text.Contains("://", StringComparison.Ordinal) ? text : "https://" + text,
            UriKind.Absolute,
            out var url
        ) && url is { Scheme: "http" or "https", UserInfo: "" }
            ? url
            : null;

    private static async Task<Results<Ok<ImportNotePage>, ProblemHttpResult>> GetReportAsync(
        string id,
        string? kind,
        PageQuery page,
        ImportControl imports,
        ImportStore store,
        CancellationToken cancellation
    ) =>
        kind is not null && !ImportNote.Kinds.Contains(kind)
            ? new Problem($"kind: give one of {string.Join(", ", ImportNote.Kinds)}.").ToHttpResult()
        : (await imports.FindAsync(id, cancellation)).Problem is { } problem ? problem.ToHttpResult()
        : TypedResults.Ok(await store.ListNotesAsync(id, kind, page.After, cancellation, page.Limit));

    private static async Task<Results<Ok<ImportFile>, ProblemHttpResult>> PutFileAsync(
        string id,
        string file,
        HttpRequest request,
        ImportControl imports,
        CancellationToken cancellation
    )
    {
        var added = imports.AddFileAsync(id, file, request.Body, cancellation);
        // The sender reads no response before it has sent everything.
        if (!(await added).Ok)
            await request.Body.CopyToAsync(Stream.Null, cancellation);
        return await RespondAsync(added);
    }

    private static async Task<Results<Ok<T>, ProblemHttpResult>> RespondAsync<T>(Task<Result<T>> outcome)
        where T : class =>
        await outcome is var result && result.Ok ? TypedResults.Ok(result.Value) : result.Problem!.ToHttpResult();
}
