using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Archives.WordPress;

/// <summary>Writes the shortcodes that stand for pictures, videos, audio, tables and embeds of one post.</summary>
internal sealed partial class MediaShortcodes(
    WordPressMedia media,
    TablePressTables tables,
    long postId,
    PostReport report
)
{
    private const int MaxFiles = 1_000;

    private int files;

    public TablePressTables Tables => tables;

    /// <summary>
    /// The HTML for the start and end tag, and the length of the content that it replaces. Null for other shortcodes
    /// and for prose, such as <c>[video assistant referee]</c>.
    /// </summary>
    public (string Start, string End, int Consumed)? Convert(Shortcode code, ReadOnlySpan<char> content, bool isAlone)
    {
        var hasSettings = code.Settings is [{ Name.Length: > 0 }, ..];
        switch (code.Name)
        {
            case "caption" or "wp_caption" when code.Partner is not null:
                return WriteCaption(code, content[..Math.Min(content.Length, 10_000)].ToString());
            case var name when code.Partner is not null && WordPressPlugins.Credits.IsMatch(name):
                return (
                    "<figure>",
                    $"<figcaption>{HtmlCleaner.Escape(code.Find("name") ?? "")}</figcaption></figure>",
                    0
                );
            case "table" when code.Partner is null && code.Find("id") is { } table:
                return (tables.Write(table.TrimEnd('/')), "", 0);
            case "gallery" or "slideshow" or "vc_gallery" or "et_pb_gallery" when hasSettings || IsBare(code, isAlone):
                return (WriteFiles(code, "image"), "", 0);
            case "playlist" when hasSettings || IsBare(code, isAlone):
                return (WriteFiles(code, code.Find("type") == "video" ? "video" : "audio"), "", 0);
            case "vc_single_image" when code.Find("image") is { } id:
                return (WriteFiles([id]), "", 0);
            case "et_pb_image" when code.Find("src") is { } source:
                return (ArchiveHtml.Figure(ArchiveHtml.Image(source, code.Find("alt")), null), "", 0);
            case "vc_custom_heading" when code.Find("text") is { } heading:
                return ($"<h2>{HtmlCleaner.Escape(heading)}</h2>", "", 0);
            case "video" or "audio" when ShortcodeLinks.Find(code, content) is var (url, consumed):
                return (WritePlayer(code, url), "", consumed);
            case "video" or "audio" when hasSettings || (IsBare(code, isAlone) && HasAttached(code.Name)):
                return (WriteFiles(code, code.Name, limit: 1), "", 0);
            case var name
                when WordPressPlugins.Embeds.IsMatch(name) && ShortcodeLinks.Find(code, content) is var (url, consumed):
                return (
                    ShortcodeLinks.Write(
                        url,
                        ArchiveUrl.GetFileName(url).EndsWith(".pdf", StringComparison.OrdinalIgnoreCase)
                            ? code.Find("title")
                            : null
                    ),
                    "",
                    consumed
                );
            default:
                return null;
        }
    }

    /// <summary>Writes attachments by their ids, and reports those that the export lacks.</summary>
    public string WriteFiles(IEnumerable<string> ids) =>
        Write(
            ids.Select(id =>
            {
                var found = media.Find(WxrElement.ParseNumber(id));
                if (found is null)
                    report.Miss(
                        WxrElement.ParseNumber(id),
                        "missing attachment",
                        new Finding(
                            "import.missingAttachment",
                            $"The export lacks attachment {WxrElement.ParseNumber(id)}, which its text shows."
                        )
                    );
                return found;
            })
        );

    private static (string Start, string End, int Consumed) WriteCaption(Shortcode code, string content)
    {
        var older = code.Find("caption") is { } text ? text + " " : "";
        if (
            Shortcode.FindAll(content) is [{ IsEndTag: false, Partner: { } end } credit, ..]
            && WordPressPlugins.Credits.IsMatch(credit.Name)
            && content.AsSpan(0, credit.Start).IsWhiteSpace()
        )
            return (
                $"<figure>{credit.GetContent(content)}<figcaption>{older}",
                (credit.Find("name") is { } name ? $" ({HtmlCleaner.Escape(name)})" : "") + "</figcaption></figure>",
                end.End
            );
        var picture = CaptionedPicture().Match(content);
        return ($"<figure>{picture.Value}<figcaption>{older}", "</figcaption></figure>", picture.Length);
    }

    private static bool IsBare(Shortcode code, bool isAlone) =>
        code.Arguments.Trim() is "" or "/" && (isAlone || code.Partner is not null) && char.IsLower(code.Markup[1]);

    private bool HasAttached(string kind) => media.ListAttached(postId).Any(file => ArchiveUrl.IsKind(file.Url, kind));

    private string WriteFiles(Shortcode code, string kind, int limit = MaxFiles)
    {
        if (code.Find("ids", "include", "images", "gallery_ids") is { } ids)
            return WriteFiles(Split(ids));
        var excluded = Split(code.Find("exclude") ?? "");
        var html = Write(
            media
                .ListAttached(code.Find("id") is { } other ? WxrElement.ParseNumber(other) : postId)
                .Where(file => ArchiveUrl.IsKind(file.Url, kind) && !excluded.Contains(file.Id))
                .Take(limit)
        );
        if (html.Length == 0)
            report.Lose(
                "missing attachment",
                new Finding("import.missingAttachments", $"The export lacks the attachments of its [{code.Name}].")
            );
        return html;
    }

    private string Write(IEnumerable<ArchiveAttachment?> attachments)
    {
        var figures = new List<string>();
        foreach (var file in attachments.OfType<ArchiveAttachment>())
        {
            if (++files > MaxFiles)
            {
                report.Lose(
                    "large gallery",
                    new Finding(
                        "import.largeGallery",
                        $"Only the first {MaxFiles:N0} files of its galleries are shown."
                    )
                );
                break;
            }
            var caption = PlainText.ToLine(file.Credit is null ? file.Caption : $"{file.Caption} ({file.Credit})");
            figures.Add(
                file.Type?.Split('/')[0] is ("video" or "audio") and var kind
                    ? ArchiveHtml.Player(kind, file.Url, file.Title)
                    : ArchiveHtml.Figure(ArchiveHtml.Image(file.Url, file.Alt), HtmlCleaner.Escape(caption ?? ""))
            );
        }
        return string.Concat(figures);
    }

    // [video] also takes the page of a video platform.
    private static string WritePlayer(Shortcode code, string url) =>
        code.Name == "video" && ArchiveUrl.GetMediaType(url) is null && code.Find("mp4", "webm") is null
            ? $"<p>{ArchiveHtml.Link(url)}</p>"
            : ArchiveHtml.Player(code.Name, url, code.Find("title"), code.Find("poster"));

    private static string[] Split(string ids) =>
        ids.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    [GeneratedRegex(
        @"\A\s*(?:<a\b[^<>]*>\s*)?<img\b[^<>]*>(?:\s*</a>)?",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex CaptionedPicture();
}
