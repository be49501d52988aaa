using System.Globalization;
using Broadsheet.Api.Ops;
using Broadsheet.Contracts;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Review;
using Broadsheet.Ingestion.Policy;
using Broadsheet.Ingestion.Sources.Polling;
using Broadsheet.Text.Html;

namespace Broadsheet.Ingestion.Ops;

/// <summary>The operators' pages of the review queue, as pure functions of their data.</summary>
internal static class ReviewView
{
    /// <summary>A page of the waiting or the rejected items, the oldest first.</summary>
    public static SafeHtml List(OpsPage page, string state, IReadOnlyList<ReviewItem> items, string? next)
    {
        var isWaiting = state == ReviewItem.Waiting;
        var summary =
            !isWaiting ? page["review.aboutRejected"]
            : items.Count == 0 ? page["review.empty"]
            : page["review.about"];
        var (otherPath, other) = isWaiting
            ? ("?state=rejected", page["review.rejected"])
            : ("", page["review.waiting"]);
        return SafeHtml.Format(
            $"""
            <div class="heading"><h1>{(isWaiting ? page["review.title"] : page["review.rejected"])}</h1>
            <p class="quiet">{summary} <a href="/ops/review{otherPath}">{other}</a></p></div>
            {OpsPage.Notice(page.Problem?.Detail, bad: true)}{OpsPage.Notice(page.Done)}
            <ul class="sources">{items.Select(item => Row(page, item))}</ul>
            {SafeHtml.If(next is not null, () =>
                SafeHtml.Format($"<p>{page.Link($"review?state={state}&after={next}", page["review.more"])}</p>")
            )}
            """
        );
    }

    /// <summary>One item with its reasons, its text and the forms to decide.</summary>
    public static SafeHtml Details(OpsPage page, ReviewItem item, bool isUpdate)
    {
        var (pending, article) = (item.Pending!, item.Pending!.Article);
        var paragraphs = TextBlocks
            .SplitLines(article.Body)
            .Select(line => HtmlCleaner.ExtractText(line))
            .Prepend(article.Standfirst)
            .OfType<string>();
        var notes = pending.EditorNotes.Where(note =>
            !pending.Doubts.Concat(pending.Changes).Any(line => line.Contains(note, StringComparison.Ordinal))
        );
        return SafeHtml.Format(
            $"""
            <div class="heading"><h1 lang="{article.Language}" dir="auto">{article.Headline}</h1>
            <p class="quiet">{Facts(page, item)}</p></div>
            {OpsPage.Notice(page.Problem?.Detail, bad: true)}
            {OpsPage.Notice(item.Decision is null ? null : page["review.decision", item.Decision])}
            {Section(page["review.reasons"], pending.ListReasons().Select(Line))}
            {Section(page["review.notes"], notes.Select(Line))}
            {SafeHtml.If(isUpdate, () =>
                SafeHtml.Format($"""<p><a href="/articles/{item.Id}">{page["review.update"]}</a></p>""")
            )}
            {SafeHtml.If(item.Candidates is [], () =>
                SafeHtml.Format($"<p>{page["review.noCandidate"]}</p>")
            )}
            {Section(page["review.candidates"], (item.Candidates ?? []).Select(Candidate))}
            {SafeHtml.If(item.Candidates is not null, () => SafeHtml.Format(
                $"""
                <p class="prose wait">{page["review.killHelp"]}</p>
                """
            ))}
            {Section(page["review.changes"], pending.Changes.Select(Line))}
            <section class="prose"><h2>{page["review.text"]}</h2>
            <div class="card panel" lang="{article.Language}" dir="auto">
            {paragraphs.Select(text => SafeHtml.Format($"<p>{text}</p>"))}</div></section>
            {Section(page["review.media"], ListMedia(article).Select(Line))}
            {SafeHtml.If(!item.IsSuperseded, () => Forms(page, item))}
            """
        );
    }

    private static SafeHtml Forms(OpsPage page, ReviewItem item)
    {
        var release =
            item.Pending!.Article.Embargo is { } end && end > page.Now
                ? page["review.releaseFor", page.Date(end)]
                : page["review.release"];
        return SafeHtml.Format(
            $"""
            <section class="prose"><h2>{page["review.decide"]}</h2>
            {Form("release", SafeHtml.Format(
                $"""<button class="{(item.Candidates is null ? "primary" : "")}">{release}</button>"""
            ))}
            {Form("release", SafeHtml.Format(
                $"""
                <label class="field">{page["review.time", page.Zone.Id]}
                <input type="datetime-local" name="time" value="{FormatReading(page, item.Pending!)}" required>
                </label><button>{page["review.schedule"]}</button>
                """
            ))}
            {SafeHtml.If(item.State == ReviewItem.Waiting, () => Form("reject", SafeHtml.Format(
                $"""
                <label class="field">{page["review.reason"]}<input name="reason" maxlength="1000"></label>
                <button>{page["review.reject"]}</button>
                """
            )))}
            </section>
            """
        );

        SafeHtml Form(string action, SafeHtml fields) =>
            page.Form($"review/{item.Id}/{action}", "line", SafeHtml.Join([OpsPage.Hidden("tag", item.Tag), fields]));
    }

    private static SafeHtml Row(OpsPage page, ReviewItem item) =>
        OpsPage.Entry(
            page.Link($"review/{item.Id}", item.Pending!.Article.Headline),
            [OpsPage.Line(item.Decision ?? item.Pending.Doubts[0], "wait"), OpsPage.Line(Facts(page, item))]
        );

    private static string Facts(OpsPage page, ReviewItem item) =>
        $"{item.Pending!.Article.Source.Name} {page["separator"]} "
        + $"{string.Join(" / ", item.Pending.Article.Section)} {page["separator"]} "
        + page.Time(item.Since);

    private static IEnumerable<string> ListMedia(Article article) =>
        article
            .Pictures.Select(picture => $"{picture.Caption} {picture.Address ?? picture.MediaId}")
            .Concat(article.Videos.Select(video => $"{video.Title} {video.Address}"))
            .Concat(article.Audio.Select(audio => $"{audio.Title} {audio.Address}"));

    private static SafeHtml Line(string text) => SafeHtml.Format($"""<li dir="auto">{text}</li>""");

    private static SafeHtml Candidate(KillCandidate candidate) =>
        SafeHtml.Format($"""<li><a href="{candidate.Path}">{candidate.Headline}</a> ({candidate.Id})</li>""");

    private static SafeHtml Section(string title, IEnumerable<SafeHtml> lines) =>
        SafeHtml.If(lines.Any(), () =>
            SafeHtml.Format($"""<section class="prose"><h2>{title}</h2><ul class="list">{lines}</ul></section>""")
        );

    private static string? FormatReading(OpsPage page, PendingArticle pending) =>
        pending.SuggestedTime is { } reading
            ? TimeZoneInfo.ConvertTime(reading, page.Zone).ToString("yyyy-MM-ddTHH:mm", CultureInfo.InvariantCulture)
            : null;
}
