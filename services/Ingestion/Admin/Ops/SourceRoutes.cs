using System.Globalization;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Formats;
using Broadsheet.Ingestion.Access;
using Broadsheet.Ingestion.Fetching;
using Broadsheet.Ingestion.Sources.Admin;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Admin.Ops;

/// <summary>The operators' pages about sources, and their forms.</summary>
internal static class SourceRoutes
{
    /// <summary>Address of the list of sources, the first of the operators' pages.</summary>
    public const string SourcesPath = "/ops/sources";

    /// <summary>Maps the pages into the group that requires a session.</summary>
    public static void MapSourcePages(this RouteGroupBuilder pages)
    {
        pages.MapGet("/sources", ListAsync);
        pages.MapGet(
            "/sources.opml",
            async (SourceService sources, IOptions<SiteOptions> site, CancellationToken cancellation) =>
                Results.File(
                    Encoding.UTF8.GetBytes(await sources.ExportAsync($"Sources of {site.Value.Name}", cancellation)),
                    "text/x-opml",
                    "sources.opml"
                )
        );
        pages.MapPost("/sources/find", FindFeedsAsync);
        pages.MapPost("/sources/add", AddAsync);
        // The file may be as large as a body of the API.
        var upload = new FormLimit(ArticleFile.MaxBytes + 16 * 1024, TakesFile: true);
        pages.MapPost("/sources/import", ImportAsync).WithMetadata(upload);
        pages.MapGet("/sources/{id}", ShowAsync);
        pages.MapPost("/sources/{id}/{action}", ApplyAsync);
    }

    private static async Task<IResult> ListAsync(
        HttpContext context,
        SourceService sources,
        IOptions<SiteOptions> site,
        TimeProvider time
    ) =>
        OpsRoutes.RenderPage(
            site,
            "Sources",
            SourcesView.List(
                await sources.ListAsync(context.RequestAborted),
                OpsRoutes.GetFormToken(context),
                GetNotice(context),
                null,
                time.GetUtcNow()
            ),
            OpsRoutes.GetFormToken(context)
        );

    private static async Task<IResult> RenderProblemAsync(HttpContext context, Problem problem)
    {
        var services = context.RequestServices;
        var list = SourcesView.List(
            await services.GetRequiredService<SourceService>().ListAsync(context.RequestAborted),
            OpsRoutes.GetFormToken(context),
            null,
            problem.Detail,
            services.GetRequiredService<TimeProvider>().GetUtcNow()
        );
        return OpsRoutes.RenderPage(
            services.GetRequiredService<IOptions<SiteOptions>>(),
            "Sources",
            list,
            OpsRoutes.GetFormToken(context),
            problem.Status
        );
    }

    private static async Task<IResult> FindFeedsAsync(
        HttpContext context,
        Discovery discovery,
        IOptions<SiteOptions> site
    )
    {
        var address = OpsRoutes.GetForm(context)["address"].ToString();
        var found = await discovery.FindAsync(address, null, context.RequestAborted);
        return found.Ok
            ? OpsRoutes.RenderPage(
                site,
                "Feeds found",
                SourcesView.FeedCandidates(address, found.Value, OpsRoutes.GetFormToken(context)),
                OpsRoutes.GetFormToken(context)
            )
            : await RenderProblemAsync(context, found.Problem);
    }

    private static async Task<IResult> AddAsync(HttpContext context, SourceService sources)
    {
        var form = OpsRoutes.GetForm(context);
        var added = await sources.AddAsync(
            new SourceSettings
            {
                Name = form["name"],
                Address = form["address"],
                Section = SplitLines(form["section"]),
                Policy = form["policy"],
                Profile = form["profile"],
                Credentials = ReadCredentials(form),
            },
            context.RequestAborted
        );
        if (!added.Ok)
            return await RenderProblemAsync(context, added.Problem);
        // The source is polled first, so that its page shows the first articles or the error.
        await sources.PollAsync(added.Value.Id, context.RequestAborted);
        return Results.Redirect($"{SourcesPath}/{added.Value.Id}?done=add");
    }

    private static async Task<IResult> ImportAsync(HttpContext context, SourceService sources)
    {
        if (OpsRoutes.GetForm(context).Files["file"] is not { Length: > 0 and <= ArticleFile.MaxBytes } file)
            return await RenderProblemAsync(context, new Problem("Choose an OPML file of at most 5 MB."));
        using var content = new MemoryStream();
        await file.CopyToAsync(content, context.RequestAborted);
        var report = await sources.ImportAsync(content.ToArray(), context.RequestAborted);
        if (!report.Ok)
            return await RenderProblemAsync(context, report.Problem);
        var (added, known, refused) = report.Value;
        return refused.Count > 0
            ? await RenderProblemAsync(
                context,
                new Problem(
                    $"{OpsPage.Count(added, "source")} added, {known} already there, {refused.Count} rejected. "
                        + $"First error: {refused[0]}"
                )
            )
            : Results.Redirect(
                string.Create(CultureInfo.InvariantCulture, $"{SourcesPath}?done=import&added={added}&known={known}")
            );
    }

    private static async Task<IResult> ShowAsync(
        string id,
        HttpContext context,
        SourceService sources,
        IOptions<SiteOptions> site,
        TimeProvider time
    )
    {
        var source = await sources.FindAsync(id, context.RequestAborted);
        return source.Ok
            ? OpsRoutes.RenderPage(
                site,
                source.Value.Name,
                SourcesView.SourceDetails(
                    source.Value,
                    OpsRoutes.GetFormToken(context),
                    GetNotice(context),
                    null,
                    time.GetUtcNow()
                ),
                OpsRoutes.GetFormToken(context)
            )
            : await RenderProblemAsync(context, source.Problem);
    }

    private static async Task<IResult> ApplyAsync(
        string id,
        string action,
        HttpContext context,
        SourceService sources,
        IOptions<SiteOptions> site,
        TimeProvider time
    )
    {
        var cancellation = context.RequestAborted;
        var outcome = action;
        var problem = action switch
        {
            "poll" => (await sources.PollAsync(id, cancellation)).Problem,
            "pause" => (await sources.PauseAsync(id, cancellation)).Problem,
            "resume" => await ResumeAsync(id, sources, cancellation),
            "change" => await ChangeAsync(),
            "remove" => await sources.RemoveAsync(id, cancellation) ? null : SourceService.SourceNotFound(id),
            _ => new Problem("There is no such action.", StatusCodes.Status404NotFound),
        };
        if (problem is null)
            return Results.Redirect(
                action == "remove" ? $"{SourcesPath}?done=remove" : $"{SourcesPath}/{id}?done={outcome}"
            );
        var source = await sources.FindAsync(id, cancellation);
        return source.Ok
            ? OpsRoutes.RenderPage(
                site,
                source.Value.Name,
                SourcesView.SourceDetails(
                    source.Value,
                    OpsRoutes.GetFormToken(context),
                    null,
                    problem.Detail,
                    time.GetUtcNow()
                ),
                OpsRoutes.GetFormToken(context),
                problem.Status
            )
            : await RenderProblemAsync(context, problem);

        async Task<Problem?> ChangeAsync()
        {
            var changed = await sources.ChangeAsync(id, ReadSettings(OpsRoutes.GetForm(context)), cancellation);
            if (changed is { Ok: true, Value.Note: not null })
                outcome = "change-without-credentials";
            return changed.Problem;
        }
    }

    private static async Task<Problem?> ResumeAsync(string id, SourceService sources, CancellationToken cancellation) =>
        await sources.ResumeAsync(id, cancellation) is { Ok: false, Problem: var problem }
            ? problem
            : (await sources.PollAsync(id, cancellation)).Problem;

    private static SourceSettings ReadSettings(IFormCollection form) =>
        new()
        {
            Name = form["name"],
            Address = form["address"],
            Section = SplitLines(form["section"]),
            Language = form["language"],
            Rights = form["rights"],
            FullContent = form["full"] == "yes",
            Policy = form["policy"],
            Profile = form["profile"],
            AlternateAddresses = SplitLines(form["alternates"]),
            SectionRules =
            [
                .. SplitLines(form["rules"])
                    .Select(rule => rule.Split('=', 2))
                    .Select(rule => new SectionRuleSettings
                    {
                        Match = rule[0],
                        Section = rule.Length == 2 ? SplitLines(rule[1]) : [],
                    }),
            ],
            // Text that is not a number becomes a number out of range, which validation then reports.
            PollEveryMinutes =
                string.IsNullOrWhiteSpace(form["every"]) ? null
                : int.TryParse(form["every"], NumberStyles.Integer, CultureInfo.InvariantCulture, out var minutes)
                    ? minutes
                : -1,
            Priority =
                int.TryParse(
                    form["priority"],
                    NumberStyles.AllowLeadingSign,
                    CultureInfo.InvariantCulture,
                    out var priority
                )
                    ? priority
                : string.IsNullOrWhiteSpace(form["priority"]) ? 0
                : int.MaxValue,
            Credentials = ReadCredentials(form),
        };

    private static Credentials? ReadCredentials(IFormCollection form) =>
        form["forget"] == "yes" ? new Credentials()
        : !string.IsNullOrWhiteSpace(form["token"]) ? new Credentials { Token = form["token"].ToString().Trim() }
        : string.IsNullOrEmpty(form["user"]) ? null
        : new Credentials { User = form["user"], Password = form["password"] };

    private static string? GetNotice(HttpContext context) =>
        context.Request.Query["done"].ToString() switch
        {
            "add" => "The source was added.",
            "poll" => "The source was polled.",
            "pause" => "The source is paused until you resume it.",
            "resume" => "The source is no longer paused.",
            "change" => "The settings were saved.",
            "change-without-credentials" => "The settings were saved. " + SourceService.DroppedCredentials,
            "remove" => "The source was removed. Its articles stay on the site.",
            "import"
                when int.TryParse(context.Request.Query["added"], out var added)
                    && int.TryParse(context.Request.Query["known"], out var known) =>
                $"{OpsPage.Count(added, "source")} added, {known} already there.",
            _ => null,
        };

    private static List<string> SplitLines(string? text) =>
        [.. (text ?? "").Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)];
}
