using Broadsheet.Ingestion.Admin.FailedMessages;

namespace Broadsheet.Ingestion.Admin.Ops;

/// <summary>The operators' page about failed messages, as a pure function of its data.</summary>
internal static class FailedView
{
    private const int MaxListed = 10;

    /// <summary>All groups of failed messages, each with its cause and its articles.</summary>
    public static SafeHtml List(
        IReadOnlyList<FailedGroup> groups,
        string formToken,
        string? notice,
        string? problem,
        DateTimeOffset now
    ) =>
        SafeHtml.Format(
            $"""
            <div class="heading"><h1>Failed messages</h1>
            <p class="quiet">{Summary(groups)}</p></div>
            {OpsPage.Notice(problem, bad: true)}{OpsPage.Notice(notice)}
            {SafeHtml.If(groups.Count > 1, () => Form("/ops/failed/retry", "Retry all", formToken))}
            <section aria-label="Causes"><ul class="sources">{groups.Select(group =>
                Group(group, formToken, now)
            )}</ul></section>
            """
        );

    /// <summary>One message with its event and stack trace.</summary>
    public static SafeHtml Details(FailedMessage message, string formToken) =>
        SafeHtml.Format(
            $"""
            <div class="heading"><h1>{message.Headline ?? "Failed message"}</h1>
            <p class="failing">{message.Reason}</p>
            <p class="quiet">{message.Consumer} · {message.Event} · article {message.ArticleId ?? "unknown"}</p></div>
            <div class="actions">{Form($"/ops/failed/{message.Id}/retry", "Retry", formToken)}
            <p><a href="/ops/failed">All failed messages</a></p></div>
            <section><h2>Exception</h2><pre>{message.Content?.Details}</pre></section>
            <section><h2>Event</h2><pre>{message.Content?.Body}</pre></section>
            """
        );

    private static string Summary(IReadOnlyList<FailedGroup> groups) =>
        groups.Count == 0
            ? "None. Every message was handled."
            : $"{OpsPage.Count(groups.Sum(group => group.Count), "message")} could not be handled. "
                + "Fix the cause, then retry them. Nothing is lost until you drop it.";

    private static SafeHtml Group(FailedGroup group, string formToken, DateTimeOffset now) =>
        SafeHtml.Format(
            $"""
            <li><h2>{group.Consumer}: {group.Exception}</h2>
            <p class="failing">{group.Reason}</p>
            <p class="quiet">{OpsPage.Count(group.Count, "message")} ·
            first {OpsPage.Time(group.FirstFailed, now)} · last {OpsPage.Time(group.LastFailed, now)}</p>
            {SafeHtml.If(group.Outage, () =>
                SafeHtml.FromTrusted("<p class=\"quiet\">The cause was an outage. They are retried every few minutes.</p>")
            )}
            <ul class="list">{group.Messages.Take(MaxListed).Select(Message)}</ul>
            {SafeHtml.If(group.Count > MaxListed, () =>
                SafeHtml.Format($"""<p class="quiet">and {group.Count - MaxListed} more</p>""")
            )}
            {SafeHtml.If(group.Event is not null, () =>
                Form($"/ops/failed/{group.Id}/retry", "Retry", formToken)
            )}
            <details><summary>Drop …</summary>
            <p class="quiet">Articles that were never stored are lost. Their senders must send them again.</p>
            {Form($"/ops/failed/{group.Id}/drop", "Drop these messages", formToken)}
            </details>
            </li>
            """
        );

    private static SafeHtml Message(FailedMessage message) =>
        SafeHtml.Format(
            $"""
            <li><a href="/ops/failed/{message.Id}">{message.Headline ?? message.ArticleId ?? message.Id}</a></li>
            """
        );

    private static SafeHtml Form(string action, string label, string formToken) =>
        SafeHtml.Format(
            $"""
            <form method="post" action="{action}">{OpsPage.FormTokenField(formToken)}<button>{label}</button></form>
            """
        );
}
