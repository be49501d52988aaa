using System.Text.RegularExpressions;
using AngleSharp.Dom;
using Broadsheet.Contracts;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Archives.Ghost;

/// <summary>Cuts the cards for members from a post, and rewrites those that need Ghost's styles and scripts.</summary>
internal static partial class GhostCards
{
    /// <summary>Ends the public preview of a post for members.</summary>
    public const string PaywallCard = "<!--members-only-->";

    /// <summary>Converts the text of any feed's item. Only that of a Ghost site has cards.</summary>
    public static string? ConvertInFeed(string? html) =>
        html?.Contains("kg-card", StringComparison.Ordinal) == true ? Convert(html, new()) : html;

    public static string Convert(string html, PostReport report)
    {
        // A post that is closed as a whole keeps its whole text for the editor.
        if (report.IsPublic)
            html = CutGatedCards(html, report);
        if (
            !SpecialCard().IsMatch(html) || HtmlCleaner.Parse("<body>" + html) is not { Ok: true, Value.Body: { } body }
        )
            return html;
        foreach (var card in body.QuerySelectorAll(".kg-card"))
            if (Rewrite(card, report) is { } plain)
                card.OuterHtml = plain;
        return body.InnerHtml;
    }

    public static string WriteBookmark(string? url, string? title, string? description, string? captionHtml) =>
        $"<aside><p>{ArchiveHtml.Link(url ?? "", title)}</p>{WriteParagraph(description)}<p>{captionHtml}</p></aside>";

    public static string WriteCallout(string? emoji, string? html) =>
        $"<aside>{(emoji is null ? "" : HtmlCleaner.Escape(emoji) + " ")}{Unwrap(html ?? "")}</aside>";

    public static string WriteToggle(string? headingHtml, string? html) =>
        $"<details><summary>{headingHtml}</summary>{html}</details>";

    public static string WriteFile(string? url, string? title, string? caption) =>
        $"<p>{ArchiveHtml.Link(url ?? "", title ?? ArchiveUrl.GetFileName(url ?? ""))}</p>{WriteParagraph(caption)}";

    private static string CutGatedCards(string html, PostReport report)
    {
        html = GatedCard()
            .Replace(html, card =>
            {
                var content = card.Groups["content"].Value;
                if (ForVisitors().IsMatch(card.Groups["audience"].Value))
                    return content;
                report.Withhold(
                    content,
                    "card for members",
                    new Finding("import.memberCard", "A card for members was kept out of the public text.")
                );
                return "";
            });
        if (
            html.Contains("kg-gated-block", StringComparison.Ordinal)
            || html.Contains("data-gh-segment", StringComparison.Ordinal)
        )
            report.Hold(
                ArchiveState.Review,
                new Finding("import.unclearCard", "It has a card for members whose extent is unclear.")
            );
        return html;
    }

    // Null for a card that is plain HTML already.
    private static string? Rewrite(IElement card, PostReport report)
    {
        var caption = card.QuerySelector("figcaption")?.InnerHtml;
        switch (SpecialCard().Match(card.ClassName ?? "").Groups["kind"].Value)
        {
            case "bookmark" when Find("a", "href") is { } url:
                return WriteBookmark(
                    url,
                    FindText(".kg-bookmark-title"),
                    FindText(".kg-bookmark-description"),
                    caption
                );
            case "callout" when card.QuerySelector(".kg-callout-text") is { } text:
                return WriteCallout(FindText(".kg-callout-emoji"), text.InnerHtml);
            case "toggle" when card.QuerySelector(".kg-toggle-content") is { } content:
                return WriteToggle(card.QuerySelector(".kg-toggle-heading-text")?.InnerHtml, content.InnerHtml);
            case "audio" when Find("audio", "src") is { } url:
                return ArchiveHtml.Player("audio", url, FindText(".kg-audio-title"));
            case "video" when Find("video", "src") is { } url:
                // The poster attribute is a transparent spacer from another host.
                var poster = new[] { "data-kg-custom-thumbnail", "data-kg-thumbnail" }
                    .Select(name => PlainText.ToLine(card.GetAttribute(name)))
                    .FirstOrDefault(value => value is not null);
                return ArchiveHtml.Player("video", url, poster: poster) + $"<p>{caption}</p>";
            case "file" when Find("a", "href") is { } url:
                return WriteFile(url, FindText(".kg-file-card-title"), FindText(".kg-file-card-caption"));
            case "signup":
                report.Lose("signup card", new Finding("import.signup", "Its signup form does not move."));
                return "";
            default:
                return null;
        }

        string? Find(string selector, string attribute) =>
            PlainText.ToLine(card.QuerySelector(selector)?.GetAttribute(attribute));

        string? FindText(string selector) => PlainText.ToLine(card.QuerySelector(selector)?.TextContent);
    }

    private static string WriteParagraph(string? text) => text is null ? "" : HtmlCleaner.ToParagraph(text);

    // The emoji belongs in the first line.
    private static string Unwrap(string html) => FirstParagraph().Replace(html, "$1");

    [GeneratedRegex(@"\A\s*<p\b[^<>]*>(.*?)</p>", RegexOptions.Singleline, RegexTimeout.Milliseconds)]
    private static partial Regex FirstParagraph();

    [GeneratedRegex(
        @"kg-(?<kind>bookmark|callout|toggle|audio|video|file|signup)-card\b",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex SpecialCard();

    // A card without an end reaches to the end of the post.
    [GeneratedRegex(
        @"<!--\s*kg-gated-block:begin(?<audience>.*?)-->(?<content>.*?)(?:<!--\s*kg-gated-block:end\s*-->|\z)",
        RegexOptions.Singleline,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex GatedCard();

    [GeneratedRegex(@"\A\s*nonMember:""?true\b", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex ForVisitors();
}
