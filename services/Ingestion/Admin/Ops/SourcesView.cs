using System.Globalization;
using Broadsheet.Ingestion.Sources.Admin;
using Broadsheet.Ingestion.Sources.Agencies;

namespace Broadsheet.Ingestion.Admin.Ops;

/// <summary>The operators' pages about sources, as pure functions of their data.</summary>
internal static class SourcesView
{
    /// <summary>All sources, with forms to add, import and export them.</summary>
    public static SafeHtml List(
        IReadOnlyList<SourceReport> sources,
        string formToken,
        string? notice,
        string? problem,
        DateTimeOffset now
    )
    {
        var rows = sources
            .OrderBy(Rank)
            .ThenBy(source => source.Name, StringComparer.CurrentCultureIgnoreCase)
            .Select(source => Row(source, now));
        return SafeHtml.Format(
            $"""
            <div class="heading"><h1>Sources</h1><p class="quiet">{Summary(sources)}</p></div>
            {OpsPage.Notice(problem, bad: true)}{OpsPage.Notice(notice)}
            <form class="panel" method="post" action="/ops/sources/find">
            {OpsPage.FormTokenField(formToken)}
            <h2>Add a source</h2>
            <div class="line">
            <label>Site or feed URL
            <input name="address" inputmode="url" autocomplete="off" placeholder="gazette.example" required></label>
            <button>Find its feed</button>
            </div>
            </form>
            <section aria-label="All sources">
            {SafeHtml.If(sources.Count == 0, () =>
                SafeHtml.FromTrusted(
                    "<p>There are no sources yet. Add the first one above, or import a list from a feed reader below.</p>"
                )
            )}
            <ul class="sources">{rows}</ul>
            </section>
            <section class="panel">
            <h2>Import and export</h2>
            <p class="quiet">Lists of sources are OPML files, which most feed readers can read and write.</p>
            <div class="actions"><a href="/ops/sources.opml">Export all sources</a></div>
            <form method="post" action="/ops/sources/import" enctype="multipart/form-data">
            {OpsPage.FormTokenField(formToken)}
            <div class="line">
            <label>OPML file
            <input name="file" type="file" accept=".opml,.xml,text/x-opml,application/xml" required></label>
            <button class="plain">Import sources</button>
            </div>
            </form>
            </section>
            """
        );
    }

    /// <summary>The feeds that were found at an address, each with a form to add it.</summary>
    public static SafeHtml FeedCandidates(string address, IReadOnlyList<FeedCandidate> feeds, string formToken) =>
        SafeHtml.Format(
            $"""
            <div class="heading"><h1>{(feeds.Count == 1 ? "A feed was found" : $"{feeds.Count} feeds were found")}</h1>
            <p class="quiet">At {address}. A feed is polled as soon as you add it.
            <a href="/ops/sources">Back to all sources</a></p></div>
            {feeds.Select(feed => Candidate(feed, formToken))}
            """
        );

    private static SafeHtml Candidate(FeedCandidate feed, string formToken)
    {
        var language = feed.Language is null ? "" : $", {feed.Language}";
        // An agency's items are not requested before it is added.
        var items = feed.Items == 0 ? "" : $", {OpsPage.Count(feed.Items, "item")}";
        return SafeHtml.Format(
            $"""
            <section class="panel">
            <h2>{feed.Title}</h2>
            <p class="quiet">{feed.Format}{language}{items} · {feed.Address}</p>
            <ol class="list">{feed.Headlines.Select(headline => SafeHtml.Format($"<li>{headline}</li>"))}</ol>
            <form class="stack" method="post" action="/ops/sources/add">
            {OpsPage.FormTokenField(formToken)}<input type="hidden" name="address" value="{feed.Address}">
            <div class="line">
            <label>Display name<input name="name" value="{feed.Title}" maxlength="300" required></label>
            <label>Default section<input name="section" placeholder="News / World"></label>
            {SafeHtml.If(feed.Format == AgencyPage.Ap, () => TokenField(""))}
            </div>
            {SourcePolicyFields.Render(null, null)}
            <div class="actions"><button>Add this source</button></div>
            </form>
            </section>
            """
        );
    }

    /// <summary>One source: its state, its latest articles and its settings.</summary>
    public static SafeHtml SourceDetails(
        SourceReport source,
        string formToken,
        string? notice,
        string? problem,
        DateTimeOffset now
    ) =>
        SafeHtml.Format(
            $"""
            <div class="heading"><p><a href="/ops/sources">All sources</a></p><h1>{source.Name}</h1>
            <p>{State(source)}</p>
            <p class="quiet"><a href="{source.Address}" rel="noreferrer">{source.Address}</a></p></div>
            {OpsPage.Notice(problem, bad: true)}{OpsPage.Notice(notice)}
            {OpsPage.Notice(Failure(source), bad: true)}
            {OpsPage.Notice(source.AnnouncedMove)}
            <div class="actions">
            {Action(source, "poll", "Poll now", formToken)}
            {(
                source.PausedBy is null
                    ? Action(source, "pause", "Pause", formToken, plain: true)
                    : Action(source, "resume", "Resume", formToken, plain: true)
            )}
            <details><summary>Remove …</summary><p class="quiet">Its articles stay on the site.</p>
            {Action(source, "remove", "Remove this source", formToken)}</details>
            </div>
            {Facts(source, now)}
            <section><h2>Latest articles</h2>
            {LatestArticles(source, now)}
            </section>
            {SafeHtml.If(source.Dropped.Count > 0, () =>
                SafeHtml.Format(
                    $"""
                    <section><h2>Skipped items</h2>
                    <ul class="list">{source.Dropped.Select(reason => SafeHtml.Format($"<li>{OpsPage.WithLinks(reason)}</li>"))}</ul></section>
                    """
                )
            )}
            {Notes("Rejected attempts to replace articles of other sources", source.Conflicts, now)}
            {Notes("Kills and withdrawals without effect, and expired items", source.Notices, now)}
            {Notes("Agency items that were not taken in", source.Rejected, now)}
            {Notes("Skipped pictures", source.PicturesLeftOut, now)}
            {Notes("URL changes", source.Moves, now)}
            {Settings(source, formToken)}
            """
        );

    private static string? Failure(SourceReport source) =>
        source switch
        {
            { LastError: null } => null,
            { PausedBy: "failures" } =>
                $"Paused after {OpsPage.Count(source.Failures, "failure")} in a row. The last one: {source.LastError}",
            { Failures: 1 } => $"The last poll failed: {source.LastError}",
            _ => $"The last {OpsPage.Count(source.Failures, "poll")} failed: {source.LastError}",
        };

    private static SafeHtml Facts(SourceReport source, DateTimeOffset now)
    {
        var itemsPerDay = source.ItemsPerDay?.ToString("0.#", CultureInfo.InvariantCulture);
        var nextPoll =
            source.NextPoll is not { } next ? "after you resume it"
            : next <= now ? "now"
            : OpsPage.Time(next, now);
        return SafeHtml.Format(
            $"""
            <dl class="facts">
            {Fact("Format", source.Format ?? "not known yet")}
            {Fact("Items per day", itemsPerDay ?? "not known yet")}
            {Fact("Articles accepted", source.Accepted.ToString("N0", CultureInfo.InvariantCulture))}
            {Fact("Last success", OpsPage.Time(source.LastSuccess, now))}
            {Fact("Next poll", nextPoll)}
            {Fact(
                "Unchanged",
                source.Polls == 0 ? "no poll yet" : $"{source.Unchanged:N0} of {OpsPage.Count(source.Polls, "poll")}"
            )}
            {SafeHtml.If(source.Hub is not null, () => Fact("Push (WebSub)", HubState(source.Hub!)))}
            </dl>
            """
        );
    }

    private static string HubState(HubReport hub) =>
        hub.Active
            ? $"active until {hub.LeaseEnds:yyyy-MM-dd HH:mm} UTC"
            : hub.Error ?? "requested, not confirmed by the hub yet";

    private static SafeHtml LatestArticles(SourceReport source, DateTimeOffset now)
    {
        if (source.Latest.Count == 0)
            return SafeHtml.FromTrusted("""<p class="quiet">None yet.</p>""");
        var items = source.Latest.Select(article =>
            SafeHtml.Format(
                $"""
                <li><a href="/articles/{article.Id}">{(article.Headline is "" ? "Withdrawal" : article.Headline)}</a>
                <span class="quiet">{OpsPage.Time(article.At, now)}</span></li>
                """
            )
        );
        return SafeHtml.Format($"""<ol class="list">{items}</ol>""");
    }

    private static SafeHtml Notes(string heading, IReadOnlyList<NoteReport> notes, DateTimeOffset now)
    {
        if (notes.Count == 0)
            return default;
        var items = notes.Select(note =>
            SafeHtml.Format($"""<li>{note.Text} <span class="quiet">{OpsPage.Time(note.At, now)}</span></li>""")
        );
        return SafeHtml.Format($"""<section><h2>{heading}</h2><ul class="list">{items}</ul></section>""");
    }

    private static SafeHtml Settings(SourceReport source, string formToken)
    {
        var interval = source.PollEveryMinutes?.ToString(CultureInfo.InvariantCulture);
        var credentialsHint = source.HasCredentials ? "unchanged" : "";
        var alternates = string.Join('\n', source.AlternateAddresses);
        var rules = string.Join(
            '\n',
            source.SectionRules.Select(rule => $"{rule.Match} = {string.Join(" / ", rule.Section)}")
        );
        var isChecked = SafeHtml.FromTrusted(source.FullContent ? " checked" : "");
        return SafeHtml.Format(
            $"""
            <section><h2>Settings</h2>
            <form class="panel" method="post" action="/ops/sources/{source.Id}/change">
            {OpsPage.FormTokenField(formToken)}
            <div class="fields">
            <label>Name<input name="name" value="{source.Name}" maxlength="300" required></label>
            <label>Feed URL<input name="address" value="{source.Address}" inputmode="url" required></label>
            <label>Default section<input name="section" value="{string.Join(" / ", source.Section)}"></label>
            <label>Default language<input name="language" value="{source.Language}" placeholder="en"></label>
            <label>Default copyright notice<input name="rights" value="{source.Rights}"></label>
            <label>Poll every … minutes
            <input name="every" value="{interval}" inputmode="numeric" placeholder="automatic"></label>
            <label>Priority from -5 to 5. The highest is polled first, and its text is shown if several sources have
            the same article
            <input name="priority" value="{source.Priority}"></label>
            <label>User<input name="user" autocomplete="off" placeholder="{credentialsHint}"></label>
            <label>Password
            <input name="password" type="password" autocomplete="new-password" placeholder="{credentialsHint}"></label>
            {TokenField(credentialsHint)}
            </div>
            {SourcePolicyFields.Render(source.Policy, source.Profile)}
            <label>Alternate URLs of the same feed, one per line
            <textarea name="alternates" rows="2">{alternates}</textarea></label>
            <label>Section rules, one per line: a topic or a path prefix, then = and the section
            <textarea name="rules" rows="3" placeholder="/sport = Sport">{rules}</textarea></label>
            <label class="check"><input type="checkbox" name="full" value="yes"{isChecked}>Fetch the full text from the
            article's page if the feed has only a part</label>
            {SafeHtml.If(source.HasCredentials, () =>
                SafeHtml.FromTrusted(
                    "<label class=\"check\"><input type=\"checkbox\" name=\"forget\" value=\"yes\">"
                        + "Delete user, password and token</label>"
                )
            )}
            <div class="actions"><button>Save</button></div>
            </form></section>
            """
        );
    }

    private static SafeHtml TokenField(string hint) =>
        SafeHtml.Format(
            $"""
            <label>API key or token
            <input name="token" type="password" autocomplete="new-password" placeholder="{hint}"></label>
            """
        );

    private static SafeHtml Row(SourceReport source, DateTimeOffset now)
    {
        var rhythm = source.ItemsPerDay is { } perDay
            ? $"{perDay.ToString("0.#", CultureInfo.InvariantCulture)} items a day"
            : "items per day not known yet";
        var lastSuccess = source.LastSuccess is { } read ? $"last success {OpsPage.Time(read, now)}" : "no success yet";
        var nextPoll = source.NextPoll is { } next
            ? $" · next poll {(next <= now ? "now" : OpsPage.Time(next, now))}"
            : "";
        return SafeHtml.Format(
            $"""
            <li><h2><a href="/ops/sources/{source.Id}">{source.Name}</a></h2>
            <p class="state">{State(source)}</p>
            <p class="quiet">{source.Format ?? "format not known yet"} · {rhythm} · {lastSuccess}{nextPoll}</p>
            {SafeHtml.If(source.LastError is not null, () =>
                SafeHtml.Format($"""<p class="failing">{source.LastError}</p>""")
            )}
            {SafeHtml.If(source.Conflicts.Count > 0, () =>
                SafeHtml.Format(
                    $"""<p class="failing">{OpsPage.Count(source.Conflicts.Count, "attempt")} to replace articles of other sources rejected</p>"""
                )
            )}
            </li>
            """
        );
    }

    private static SafeHtml State(SourceReport source)
    {
        var (style, text) = source switch
        {
            { PausedBy: "operator" } => ("wait", "Paused"),
            { PausedBy: not null } => ("failing", "Paused after failures"),
            { LastError: not null } => ("failing", "Failing"),
            { LastSuccess: null } => ("wait", "Not polled yet"),
            { Hub.Active: true } => ("good", "OK, push (WebSub)"),
            _ => ("good", "OK"),
        };
        return SafeHtml.Format($"""<span class="badge {style}">{text}</span>""");
    }

    // Sources that need an operator come first.
    private static int Rank(SourceReport source) =>
        source switch
        {
            { PausedBy: "failures" } => 0,
            { LastError: not null, PausedBy: null } => 1,
            { PausedBy: null } => 2,
            _ => 3,
        };

    private static string Summary(IReadOnlyList<SourceReport> sources)
    {
        var paused = sources.Count(source => source.PausedBy is not null);
        var failing = sources.Count(source => source.PausedBy is null && source.LastError is not null);
        return $"{OpsPage.Count(sources.Count, "source")}, {failing} failing, {paused} paused";
    }

    private static SafeHtml Action(
        SourceReport source,
        string action,
        string label,
        string formToken,
        bool plain = false
    )
    {
        var style = SafeHtml.FromTrusted(plain ? " class=\"plain\"" : "");
        return SafeHtml.Format(
            $"""
            <form method="post" action="/ops/sources/{source.Id}/{action}">{OpsPage.FormTokenField(formToken)}
            <button{style}>{label}</button></form>
            """
        );
    }

    private static SafeHtml Fact(string name, string value) =>
        SafeHtml.Format($"<div><dt>{name}</dt><dd>{value}</dd></div>");
}
