using Broadsheet.Api.Ops;
using Broadsheet.Ingestion.Sources.Admin;
using Broadsheet.Ingestion.Sources.Agencies;
using static Broadsheet.Api.Ops.OpsPage;

namespace Broadsheet.Ingestion.Ops;

/// <summary>The list of sources and the forms that add one, as pure functions of their data.</summary>
internal static class SourcesView
{
    /// <summary>All sources, with forms to add, import and export them.</summary>
    public static SafeHtml List(OpsPage page, IReadOnlyList<SourceReport> sources)
    {
        var rows = sources
            .OrderBy(Rank)
            .ThenBy(source => source.Name, StringComparer.CurrentCultureIgnoreCase)
            .Select(source => Row(page, source));
        var paused = sources.Count(source => source.PausedBy is not null);
        var failing = sources.Count(source => source.PausedBy is null && source.LastError is not null);
        var find = SafeHtml.Format(
            $"""
            {page.Field(
                "address",
                "sources.address",
                attributes: "inputmode=url placeholder=gazette.example required dir=ltr"
            )}
            {page.Button("sources.find")}
            """
        );
        var add = SafeHtml.Format(
            $"""
            <div class="fields">{page.Field("address", "sources.feed", attributes: "inputmode=url required dir=ltr")}
            {page.Field("name", "name", attributes: "maxlength=300 dir=auto")}</div>
            {SourceView.CredentialFields(page)}{SourcePolicyFields.Render(page)}{page.Button("sources.addThis", null)}
            """
        );
        var import = SafeHtml.Format(
            $"""
            {page.Field(
                "file",
                "sources.file",
                attributes: "type=file accept=.opml,.xml,text/x-opml,application/xml required"
            )}
            {SourcePolicyFields.RenderQuestion(page, "policy.ofFile")}{page.Button("sources.import", null)}
            """
        );
        return SafeHtml.Format(
            $"""
            {page.Heading(
                page["sources.title"],
                page["sources.summary", ("count", sources.Count), ("failing", failing), ("paused", paused)]
            )}
            {PolicyForm(page, [.. sources.Where(source => source.Policy is null)])}
            <section class="card"><h2>{page["sources.add"]}</h2>{page.Form("sources/find", "line", find)}
            <details {(page.Entered?.ContainsKey("name") == true ? "open" : "")}>
            <summary>{page["sources.protected"]}</summary>{page.Form("sources/add", "stack", add)}</details></section>
            {page.Entries(rows, "sources.none")}
            <section class="card"><h2>{page["sources.exchange"]}</h2>
            <p class="quiet">{page["sources.aboutOpml"]} {page.Link("sources.opml", page["sources.export"])}</p>
            {page.Form("sources/import", "stack", import, takesFile: true)}</section>
            """
        );
    }

    /// <summary>The feeds that were found at an address, each with a form to add it.</summary>
    public static SafeHtml FeedCandidates(OpsPage page, string address, IReadOnlyList<FeedCandidate> feeds) =>
        SafeHtml.Join([
            page.Heading(
                page["sources.found", feeds.Count],
                page["sources.foundAt", address],
                page.Back("sources", "sources.all")
            ),
            .. feeds.Select(feed => page.Form("sources/add", "card", Candidate(page, feed))),
        ]);

    // Nothing is ticked, because the choice publishes what has waited.
    private static SafeHtml PolicyForm(OpsPage page, IReadOnlyList<SourceReport> undecided)
    {
        if (undecided is [])
            return default;
        var boxes = undecided.Select(source => page.Choice("source", source.Id, source.Name));
        var fields = SafeHtml.Format(
            $"""
            <h2>{page["sources.undecided"]}</h2>{Line(page["sources.undecidedHelp"])}
            <fieldset class="fields"><legend>{page["sources.title"]}</legend>{boxes}</fieldset>
            {SourcePolicyFields.RenderQuestion(page, "policy.ofTicked")}{page.Button("sources.choose")}
            """
        );
        return page.Form("sources/policy", "card", fields);
    }

    // An agency's items are not requested before it is added.
    private static SafeHtml Candidate(OpsPage page, FeedCandidate feed) =>
        SafeHtml.Format(
            $"""
            <h2>{Isolate(feed.Title)}</h2>
            {page.Facts(
                feed.Format,
                feed.Language,
                feed.Items == 0 ? null : page["sources.items", feed.Items],
                feed.Address
            )}
            <ol class="list">{feed.Headlines.Select(headline => SafeHtml.Format($"<li>{Isolate(headline)}</li>"))}</ol>
            {Hidden("address", feed.Address)}
            <div class="fields">{page.Field(
                "name",
                "sources.displayName",
                feed.Title,
                "maxlength=300 required dir=auto"
            )}
            {page.Field("section", "sources.section")}
            {SafeHtml.If(feed.Format == AgencyPage.Ap, () => page.Secret("token", "sources.token"))}</div>
            {SourcePolicyFields.Render(page)}{page.Button("sources.addThis")}
            """
        );

    private static SafeHtml Row(OpsPage page, SourceReport source) =>
        Entry(
            page.Link($"sources/{source.Id}", source.Name),
            [
                page.Facts(
                    source.Format,
                    source.ItemsPerDay is { } perDay ? page["sources.rhythm", perDay] : null,
                    $"{page["sources.success"]}: {page.Time(source.LastSuccess)}",
                    $"{page["sources.next"]}: {SourceView.DescribeNextPoll(page, source)}"
                ),
                Line(source.LastError, "failing"),
                Line(source.Policy is null ? page["sources.waits"] : null, "failing"),
                Line(
                    source.Conflicts.Count > 0 ? page["sources.conflictCount", source.Conflicts.Count] : null,
                    "failing"
                ),
            ],
            SourceView.State(page, source)
        );

    // Sources that need an operator come first.
    private static int Rank(SourceReport source) =>
        source switch
        {
            { PausedBy: "failures" } => 0,
            { LastError: not null, PausedBy: null } => 1,
            { PausedBy: null } => 2,
            _ => 3,
        };
}
