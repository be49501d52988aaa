using System.Globalization;
using System.Text.RegularExpressions;
using Broadsheet.Api.Ops;
using Broadsheet.Contracts;
using Broadsheet.Ingestion.Sources.Admin;
using static Broadsheet.Api.Ops.OpsPage;

namespace Broadsheet.Ingestion.Ops;

/// <summary>The page of one source, as a pure function of its data.</summary>
internal static partial class SourceView
{
    /// <summary>Its state, its latest articles and its settings.</summary>
    public static SafeHtml Details(OpsPage page, SourceReport source)
    {
        var path = $"sources/{source.Id}";
        var latest = source.Latest.Select(article =>
            SafeHtml.Format(
                $"""
                <a href="/articles/{article.Id}">{Isolate(
                    article.Headline is "" ? page["sources.withdrawal"] : article.Headline
                )}</a>
                <span class="quiet">{page.Time(article.At)}</span>
                """
            )
        );
        return SafeHtml.Format(
            $"""
            {page.Heading(source.Name, source.Address, page.Back("sources", "sources.all"))}
            <p>{State(page, source)}</p>
            {Notice(DescribeFailure(page, source), bad: true)}{Notice(source.AnnouncedMove)}
            {ExplainWaiting(page, source)}
            <div class="row">{page.Action(path + "/poll", "sources.poll", "primary")}
            {(source.PausedBy is null
                ? page.Action(path + "/pause", "sources.pause")
                : page.Action(path + "/resume", "sources.resume"))}
            {page.Confirm(path + "/remove", "sources.remove")}</div>
            {Figures(page, source)}
            {page.Section("sources.latest", latest)}
            {page.Section("sources.skipped", source.Dropped.Select(reason => WithLinks(page, reason)))}
            {Notes(page, "sources.conflicts", source.Conflicts)}
            {Notes(page, "sources.notices", source.Notices)}
            {Notes(page, "sources.rejected", source.Rejected)}
            {Notes(page, "sources.pictures", source.PicturesLeftOut)}
            {Notes(page, "sources.moves", source.Moves)}
            {page.Form(path + "/change", "card", Settings(page, source))}
            {RetentionView.Setting(page, source)}
            """
        );
    }

    public static SafeHtml State(OpsPage page, SourceReport source) =>
        source switch
        {
            { PausedBy: "operator" } => page.Badge("warn", "state.paused"),
            { PausedBy: not null } => page.Badge("bad", "state.broken"),
            { LastError: not null } => page.Badge("bad", "state.failing"),
            { LastSuccess: null } => page.Badge("warn", "state.new"),
            { Hub.Active: true } => page.Badge("good", "state.push"),
            _ => page.Badge("good", "state.ok"),
        };

    public static string DescribeNextPoll(OpsPage page, SourceReport source) =>
        source.NextPoll is not { } next ? page["sources.afterResume"]
        : next <= page.Now ? page["time.now"]
        : page.Time(next);

    public static SafeHtml CredentialFields(OpsPage page) =>
        SafeHtml.Format(
            $"""
            <div class="fields">{page.Field("user", "sources.user", attributes: "autocomplete=off dir=ltr")}
            {page.Secret("password", "sources.password")}{page.Secret("token", "sources.token")}</div>
            """
        );

    private static SafeHtml ExplainWaiting(OpsPage page, SourceReport source)
    {
        if (source.Policy is not (null or SourcePolicy.ReviewAll))
            return default;
        var reason = source.Policy is null ? page["sources.waitsForChoice"] : page["sources.waitsForEditor"];
        var queue = page.Link(page.Root == "/ops" ? "review" : "inbox", page["sources.showWaiting"]);
        return SafeHtml.Format($"""<p class="notice warn">{reason} {queue}</p>""");
    }

    private static string? DescribeFailure(OpsPage page, SourceReport source) =>
        source.LastError is null ? null
        : source.PausedBy == "failures"
            ? page["sources.pausedAfter", ("count", source.Failures), ("reason", source.LastError)]
        : page["sources.failures", ("count", source.Failures), ("reason", source.LastError)];

    private static SafeHtml Figures(OpsPage page, SourceReport source)
    {
        var unknown = page["unknown"];
        var hub = source.Hub switch
        {
            null => null,
            { Active: true, LeaseEnds: { } end } => page["sources.hubActive", page.Date(end)],
            _ => source.Hub.Error ?? page["sources.hubRequested"],
        };
        return page.Figures(
            ("sources.format", source.Format ?? unknown),
            ("sources.perDay", source.ItemsPerDay?.ToString("0.#", CultureInfo.InvariantCulture) ?? unknown),
            ("sources.accepted", page["number", source.Accepted]),
            ("sources.success", page.Time(source.LastSuccess)),
            ("sources.next", DescribeNextPoll(page, source)),
            ("sources.unchanged", page["sources.polls", ("count", source.Polls), ("unchanged", source.Unchanged)]),
            ("sources.hub", hub)
        );
    }

    private static SafeHtml Notes(OpsPage page, string key, IReadOnlyList<NoteReport> notes) =>
        page.Section(
            key,
            notes.Select(note => SafeHtml.Format($"{Isolate(note.Text)} <span class=quiet>{page.Time(note.At)}</span>"))
        );

    private static SafeHtml Settings(OpsPage page, SourceReport source)
    {
        var priority = source.Priority.ToString(CultureInfo.InvariantCulture);
        var rules = source.SectionRules.Select(rule => $"{rule.Match} = {string.Join(" / ", rule.Section)}");
        return SafeHtml.Format(
            $"""
            <h2>{page["sources.settings"]}</h2>
            <div class="fields">{page.Field("name", "name", source.Name, "maxlength=300 required dir=auto")}
            {page.Field("address", "sources.feed", source.Address, "inputmode=url required dir=ltr")}
            {page.Field("section", "sources.section", string.Join(" / ", source.Section))}
            {page.Field("language", "sources.language", source.Language)}
            {page.Field("rights", "sources.rights", source.Rights)}
            {page.Field("every", "sources.every", $"{source.PollEveryMinutes}",
                "inputmode=numeric dir=ltr data-field=pollEveryMinutes")}</div>
            {page.Field("priority", "sources.priority", priority, "dir=ltr")}
            {CredentialFields(page)}
            {SafeHtml.If(source.HasCredentials, () =>
                page.Choice("forget", "yes", page["sources.forget"], hint: page["sources.kept"])
            )}
            {SourcePolicyFields.Render(page, source.Policy, source.Profile)}
            {page.Lines("alternates", "sources.alternates", source.AlternateAddresses, "alternateAddresses")}
            {page.Lines("rules", "sources.rules", rules, "sectionRules")}
            {page.Choice("full", "yes", page["sources.full"], source.FullContent)}{page.Button("save")}
            """
        );
    }

    // Paths of this site in parentheses become links. The newsroom has its inbox for the review queue.
    private static SafeHtml WithLinks(OpsPage page, string sentence) =>
        SafeHtml.FromTrusted(
            SitePath()
                .Replace(Isolate(sentence).ToString(), found =>
                {
                    var path = found.Groups["path"].Value;
                    if (page.Root != "/ops" && path.StartsWith("/ops/review", StringComparison.Ordinal))
                        path = page.Root + "/inbox";
                    return $"""(<a href="{path}">{path}</a>)""";
                })
        );

    [GeneratedRegex(@"\((?<path>/[a-z][^()\s""<>]{0,500})\)", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex SitePath();
}
