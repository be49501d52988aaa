using System.Globalization;
using System.Text;
using Broadsheet.Api.Ops;
using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Formats;
using Broadsheet.Hosting.Disk;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Ingestion.Sources.Admin;
using Broadsheet.Ingestion.Sources.Retention;

namespace Broadsheet.Ingestion.Ops;

/// <summary>The operators' pages about sources, and their forms.</summary>
internal static class SourceRoutes
{
    public static void MapSourcePages(this RouteGroupBuilder pages)
    {
        pages.MapGet("/sources", (OpsRequest request, SourceService sources) => ListAsync(request, sources, null));
        pages.MapGet("/sources.opml", async (OpsRequest request, SourceService sources) =>
            Results.File(
                Encoding.UTF8.GetBytes(await sources.ExportAsync($"Sources of {request.Site.Name}", request.Aborted)),
                "text/x-opml",
                "sources.opml"
            )
        );
        pages.MapPost("/sources/find", FindFeedsAsync);
        pages.MapPost("/sources/add", AddAsync);
        pages.MapPost("/sources/policy", ChoosePolicyAsync);
        // The file may be as large as a body of the API.
        var upload = new FormLimit(ArticleFile.MaxBytes + 16 * 1024, TakesFile: true);
        pages.MapPost("/sources/import", ImportAsync).WithMetadata(upload);
        pages.MapGet("/sources/{id}", (string id, OpsRequest request, SourceService sources) =>
            ShowAsync(id, request, sources, null)
        );
        pages.MapPost("/sources/{id}/retention", SetRetentionAsync).AllowDiskReserve();
        pages.MapPost("/sources/{id}/{action}", ApplyAsync).AllowDiskReserve();
    }

    private static async Task<IResult> ListAsync(
        OpsRequest request,
        SourceService sources,
        Problem? problem,
        bool refills = false
    )
    {
        var all = await sources.ListAsync(request.Aborted);
        return request.Show(request.Page["sources.title"], page => SourcesView.List(page, all), problem, refills);
    }

    private static async Task<IResult> ShowAsync(
        string id,
        OpsRequest request,
        SourceService sources,
        Problem? problem,
        bool refills = false
    )
    {
        var source = await sources.FindAsync(id, request.Aborted);
        return source.Ok
            ? request.Show(source.Value.Name, page => SourceView.Details(page, source.Value), problem, refills)
            : await ListAsync(request, sources, source.Problem);
    }

    private static async Task<IResult> FindFeedsAsync(OpsRequest request, Discovery discovery, SourceService sources)
    {
        var address = request.Form["address"].ToString();
        var found = await discovery.FindAsync(address, null, request.Aborted);
        return found.Ok
            ? request.Show(request.Page["sources.found", found.Value.Count], page =>
                SourcesView.FeedCandidates(page, address, found.Value)
            )
            : await ListAsync(request, sources, found.Problem, refills: true);
    }

    private static async Task<IResult> AddAsync(OpsRequest request, SourceService sources)
    {
        var added = await sources.AddAsync(ReadSettings(request), request.Aborted);
        if (!added.Ok)
            return await ListAsync(request, sources, added.Problem, refills: true);
#pragma warning disable BS0001 // The source is polled first, so that its page shows the first articles or the error.
        await sources.PollAsync(added.Value.Id, request.Aborted);
#pragma warning restore BS0001
        return request.Finish($"sources/{added.Value.Id}", "source.added", added.Value.Name);
    }

    private static async Task<IResult> ChoosePolicyAsync(OpsRequest request, SourceService sources)
    {
        var ids = request.Form["source"].OfType<string>().ToHashSet();
        var policy = request.Form["policy"].ToString();
        if (ids.Count == 0 || !SourcePolicy.Names.Contains(policy))
            return await ListAsync(request, sources, new(request.Page["sources.chooseBoth"]));
        var all = await sources.ListAsync(request.Aborted);
        var names = string.Join(", ", all.Where(source => ids.Contains(source.Id)).Select(source => source.Name));
        var released = await sources.ChooseFirstPolicyAsync(ids, policy, request.Aborted);
        return request.Finish("sources", "source.policy", names, released);
    }

    private static async Task<IResult> ImportAsync(OpsRequest request, SourceService sources)
    {
        if (request.Form.Files["file"] is not { Length: > 0 and <= ArticleFile.MaxBytes } file)
            return await ListAsync(request, sources, new(request.Page["sources.badFile"]));
        using var content = new MemoryStream();
        await file.CopyToAsync(content, request.Aborted);
        var report = await sources.ImportAsync(content.ToArray(), request.Form["policy"], request.Aborted);
        if (!report.Ok)
            return await ListAsync(request, sources, report.Problem);
        var (added, known, refused) = report.Value;
        if (refused.Count == 0)
            return request.Finish("sources", "source.imported", file.FileName, added, known);
        request.Record("source.imported", file.FileName);
        var outcome = request.Page["done.source.imported", ("count", added), ("known", known)];
        var failure = request.Page["sources.refused", ("count", refused.Count), ("reason", refused[0])];
        return await ListAsync(request, sources, new($"{outcome} {failure}"));
    }

    private static async Task<IResult> ApplyAsync(string id, string action, OpsRequest request, SourceService sources)
    {
        var cancellation = request.Aborted;
        var name = (await sources.FindAsync(id, cancellation)).Value?.Name;
        var (act, problem) = action switch
        {
            "poll" => ("polled", (await sources.PollAsync(id, cancellation)).Problem),
            "pause" => ("paused", (await sources.PauseAsync(id, cancellation)).Problem),
            "resume" => (
                "resumed",
                (await sources.ResumeAsync(id, cancellation)).Problem
                    ?? (await sources.PollAsync(id, cancellation)).Problem
            ),
            "change" => await ChangeAsync(),
            "remove" => (
                "removed",
                await sources.RemoveAsync(id, cancellation) ? null : SourceService.SourceNotFound(id)
            ),
            _ => ("", new Problem("There is no such action.", StatusCodes.Status404NotFound)),
        };
        return problem is null
            ? request.Finish(action == "remove" ? "sources" : $"sources/{id}", "source." + act, name)
            : await ShowAsync(id, request, sources, problem, refills: action == "change");

        // The note says that the credentials were dropped.
        async Task<(string, Problem?)> ChangeAsync()
        {
            var changed = await sources.ChangeAsync(id, ReadSettings(request), cancellation);
            return (changed.Value?.Note is null ? "changed" : "moved", changed.Problem);
        }
    }

    // A retention is saved only from the page that shows its effect.
    private static async Task<IResult> SetRetentionAsync(
        string id,
        OpsRequest request,
        SourceService sources,
        ItemExpiry expiry
    )
    {
        var days = ReadNumber(request.Form["days"]);
        if (days is < 1 or > FeedSource.MaxRetentionDays)
        {
            var invalid = new Problem(request.Page["retention.invalid", FeedSource.MaxRetentionDays]);
            return await ShowAsync(id, request, sources, invalid);
        }
        if (days is null || request.Form["confirmed"] == "yes")
        {
            var saved = await sources.SetRetentionAsync(id, days, request.Aborted);
            return saved.Ok
                ? request.Finish($"sources/{id}", "source.changed", saved.Value.Name)
                : await ListAsync(request, sources, saved.Problem);
        }
        var source = await sources.FindAsync(id, request.Aborted);
        var preview = await expiry.PreviewAsync(id, days.Value, request.Aborted);
        return source.Ok && preview.Ok
            ? request.Show(source.Value.Name, page => RetentionView.Preview(page, source.Value, preview.Value))
            : await ShowAsync(id, request, sources, preview.Problem);
    }

    private static SourceSettings ReadSettings(OpsRequest request)
    {
        var form = request.Form;
        return new()
        {
            // Without a name, the feed is searched and gives its own.
            Name = form["name"] == "" ? null : (string?)form["name"],
            Address = form["address"],
            Section = request.ReadLines("section"),
            Language = form["language"],
            Rights = form["rights"],
            FullContent = form["full"] == "yes",
            Policy = form["policy"],
            Profile = form["profile"],
            AlternateAddresses = request.ReadLines("alternates"),
            SectionRules =
            [
                .. request
                    .ReadLines("rules")
                    .Select(rule => rule.Split('=', 2, StringSplitOptions.TrimEntries))
                    .Select(rule => new SectionRuleSettings
                    {
                        Match = rule[0],
                        Section = rule is [_, { Length: > 0 } section] ? [section] : [],
                    }),
            ],
            PollEveryMinutes = ReadNumber(form["every"]),
            Priority = ReadNumber(form["priority"]),
            Credentials = ReadCredentials(form),
        };
    }

    // Text that is not a number becomes a number out of range, which validation then reports.
    private static int? ReadNumber(string? text) =>
        string.IsNullOrWhiteSpace(text) ? null
        : int.TryParse(text, NumberStyles.Integer, CultureInfo.InvariantCulture, out var number) ? number
        : int.MaxValue;

    private static Credentials? ReadCredentials(IFormCollection form) =>
        form["forget"] == "yes" ? new Credentials()
        : !string.IsNullOrWhiteSpace(form["token"]) ? new Credentials { Token = form["token"].ToString().Trim() }
        : string.IsNullOrEmpty(form["user"]) ? null
        : new Credentials { User = form["user"], Password = form["password"] };
}
