using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Text;

namespace Broadsheet.Formats.Archives.WordPress;

/// <summary>
/// Removes the comments that delimit blocks, and writes the blocks that WordPress renders only on request. Line ends
/// inside blocks become carriage returns, so that <see cref="ClassicParagraphs"/> makes no paragraphs of them.
/// </summary>
internal sealed partial class BlockConverter(
    Func<long, WxrItem?> findReusable,
    MediaShortcodes media,
    WordPressAccess access,
    PostReport report
)
{
    private const int MaxReusable = 200;
    private const int SampleLength = 2_000;
    private const string Divi = "divi/";

    private readonly HashSet<long> expanding = [];
    private int expanded;

    /// <summary>Converts a text, and adds its footnotes, which are JSON in a custom field.</summary>
    public string Convert(string content, string? footnotes) =>
        ConvertBlocks(content, default) + WriteFootnotes(footnotes);

    // Overrides are a post's own contents for the named blocks of a reusable one.
    private string ConvertBlocks(string content, JsonElement overrides)
    {
        content = content.Replace("\r\n", "\n").Replace('\r', '\n');
        access.JudgeMarkup(content, report);
        var (html, open, at) = (new StringBuilder(), new Stack<(string Name, JsonElement Settings, int Start)>(), 0);
        foreach (Match delimiter in Delimiter().Matches(content))
        {
            Append(delimiter.Index);
            at = delimiter.Index + delimiter.Length;
            var name = delimiter.Groups["name"].Value;
            if (delimiter.Groups["end"].Success)
            {
                if (open.TryPeek(out var block) && block.Name == name)
                    Close(open.Pop());
                else
                    Judge(name, default, hasContent: true);
                continue;
            }
            var json = delimiter.Groups["settings"].Value.Trim();
            var settings = ArchiveJson.Parse(json.TrimEnd('/'));
            if (
                settings.ValueKind == JsonValueKind.Undefined
                && json.TrimEnd('/').Length > 0
                && WordPressAccess.SuggestsGuard(json)
            )
                report.Hold(
                    ArchiveState.Review,
                    new Finding("import.unreadableBlock", $"The settings of the block “{name}” cannot be read.")
                );
            if (json.EndsWith('/'))
            {
                var text = name.StartsWith(Divi, StringComparison.Ordinal) ? BuilderTexts.FromDivi(settings) : "";
                html.Append(
                    Judge(name, settings, hasContent: text.Length > 0, text) ? Mark(name) + text
                    : text.Length > 0 ? text
                    : WriteEmptyBlock(name, settings)
                );
            }
            else
                open.Push((name, settings, html.Length));
        }
        Append(content.Length);
        while (open.TryPop(out var unclosed))
            Close(unclosed);
        return html.ToString();

        void Append(int end) =>
            html.Append(
                open.TryPeek(out var block) && block.Name is not ("freeform" or "shortcode")
                    ? content[at..end].Replace('\n', '\r')
                    : content[at..end]
            );

        void Close((string Name, JsonElement Settings, int Start) block)
        {
            var sample = html.ToString(block.Start, Math.Min(SampleLength, html.Length - block.Start));
            if (Judge(block.Name, block.Settings, hasContent: true, sample))
                html.Insert(block.Start, Mark(block.Name)).Append(Mark("/" + block.Name));
            else if (block.Name.StartsWith(Divi, StringComparison.Ordinal))
                html.Insert(block.Start, BuilderTexts.FromDivi(block.Settings));
            else if (block.Name == "tablepress/table" && string.IsNullOrWhiteSpace(sample))
                html.Append(media.Tables.Write(block.Settings.Text("id")));
            else if (block.Name is "query" or "comments" or "jetpack/contact-form")
                ReportLoss(block.Name);
            else if (
                overrides.Get(block.Settings.Get("metadata").Text("name") ?? "") is var own
                && (own.ValueKind == JsonValueKind.Object || block.Name is "file" or "cover" or "cover-image")
            )
            {
                var saved = html.ToString(block.Start, html.Length - block.Start);
                html.Remove(block.Start, saved.Length).Append(Rewrite(block.Name, block.Settings, own, saved));
            }
        }
    }

    private static string Rewrite(string name, JsonElement settings, JsonElement own, string saved) =>
        name switch
        {
            "heading" when own.Text("content") is { } text => $"<h2>{text}</h2>",
            _ when own.Text("content") is { } text => $"<p>{text}</p>",
            "image" when own.Text("url") is { } url => ArchiveHtml.Figure(
                ArchiveHtml.Image(url, own.Text("alt")),
                own.Text("caption")
            ),
            "button" when own.Text("text") is { } text => "<p><a"
                + ArchiveHtml.Attribute("href", own.Text("url") ?? ArchiveHtml.FindAttribute(saved, "href"))
                + $">{text}</a></p>",
            // The preview and the button repeat the link.
            "file" when FileExtras().Replace(saved, "") is var file && file.Contains("<a ", StringComparison.Ordinal) =>
                file,
            // Early covers have their picture in a style only.
            "cover"
            or "cover-image"
                when settings.Text("url") is { } url && !saved.Contains(" src=", StringComparison.Ordinal) =>
                ArchiveHtml.Figure(ArchiveHtml.Image(url, settings.Text("alt")), null) + saved,
            _ => saved,
        };

    // Shows an editor where a guard stood.
    private static string Mark(string name) => $"<p>&#91;{name}&#93;</p>";

    private bool Judge(string name, JsonElement settings, bool hasContent, string? sample = null) =>
        access.Judge(
            name,
            $"block “{name}”",
            hasContent && !WordPressPlugins.LayoutBlocks.IsMatch(name),
            hasContent || name == "block" ? FindHidingSetting(settings) : null,
            report,
            sample
        );

    private string? FindHidingSetting(JsonElement settings)
    {
        if (settings.ValueKind != JsonValueKind.Object)
            return null;
        foreach (var setting in settings.EnumerateObject().Where(setting => !access.IsHarmless(setting.Name)))
        {
            var value = settings.Text(setting.Name) ?? setting.Value.GetRawText();
            // Editors hide a block with "blockVisibility": false, and plugins with "loggedout": false.
            if (
                (value == "false" && setting.Name is "blockVisibility" or "loggedout")
                || access.IsHidingSetting(setting.Name, value)
            )
                return setting.Name;
            if (FindHidingSetting(setting.Value) is { } inner)
                return inner;
        }
        return null;
    }

    private string WriteEmptyBlock(string name, JsonElement settings)
    {
        if (name == "block")
            return WriteReusable(WxrElement.ParseNumber(settings.Text("ref")), settings.Get("content"));
        if (name == "gallery" || (name.EndsWith("gallery", StringComparison.Ordinal) && settings.List("ids").Any()))
            return media.WriteFiles(settings.List("ids").Select(id => id.ToString()));
        if (name == "tablepress/table")
            return media.Tables.Write(settings.Text("id"));
        if (name is "embed" or "social-link" || name.StartsWith("core-embed/", StringComparison.Ordinal))
            return settings.Text("url") is { } url ? $"<p>{ArchiveHtml.Link(url)}</p>" : "";
        var link =
            WebAddress.ResolveToText(settings.Text("url") ?? settings.Text("src")) is { } address
            && FindHidingSetting(settings) is null
                ? ShortcodeLinks.Write(address)
                : "";
        if (link.Length > 0)
            report.Warn($"block {name}", new Finding("import.blockLink", $"The block “{name}” became a link."));
        else if (name is not ("footnotes" or "more" or "nextpage" or "spacer" or "separator" or "paragraph"))
            ReportLoss(name);
        report.WithholdProse(ListTexts(settings), $"block {name}");
        return link;
    }

    private static IEnumerable<string> ListTexts(JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.Object => value.EnumerateObject().SelectMany(setting => ListTexts(setting.Value)),
            JsonValueKind.Array => value.EnumerateArray().SelectMany(ListTexts),
            _ => value.Text() is { } text ? [text] : [],
        };

    private void ReportLoss(string name) =>
        report.Lose(
            $"block {name}",
            new Finding(
                "import.dynamicBlock",
                $"The block “{name}” is made by WordPress on each request, and is not shown."
            )
        );

    private string WriteReusable(long id, JsonElement overrides)
    {
        if (findReusable(id) is not { } block)
            report.Lose(
                "missing reusable block",
                new Finding("import.missingBlock", $"The export lacks the reusable block {id}.")
            );
        else if (!block.IsPublished)
            report.Withhold(
                block.Element.Find("content:encoded") ?? "",
                "unpublished reusable block",
                new Finding(
                    "import.unpublishedBlock",
                    $"The reusable block {id} is not published, and was kept out of the text."
                )
            );
        else if (++expanded > MaxReusable || !expanding.Add(id))
            report.Lose(
                "repeated reusable block",
                new Finding("import.repeatedBlock", $"The reusable block {id} contains itself, or is used too often.")
            );
        else
        {
            var html = ConvertBlocks(block.Element.Find("content:encoded") ?? "", overrides);
            expanding.Remove(id);
            return html;
        }
        return "";
    }

    private static string WriteFootnotes(string? json)
    {
        var notes = ArchiveJson
            .Parse(json)
            .Items()
            .Select(note =>
                $"<li{ArchiveHtml.Attribute("id", note.Text("id"))}>{note.Text("content")} {WriteBackLink(note)}</li>"
            );
        return string.Concat(notes) is { Length: > 0 } items ? $"<hr><ol>{items}</ol>" : "";

        static string WriteBackLink(JsonElement note) => ArchiveHtml.Link($"#{note.Text("id")}-link", "↩\uFE0E");
    }

    [GeneratedRegex(
        @"<!--\s*(?<end>/)?wp:(?:core/)?(?<name>[\w-]{1,80}(?:/[\w-]{1,80})?)(?<settings>(?>(?:(?!-->|<!--).)*))-->",
        RegexOptions.Singleline,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Delimiter();

    [GeneratedRegex(
        @"<object\b[^<>]*></object>|<a\b[^<>]*wp-block-file__button[^<>]*>[^<>]*</a>",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex FileExtras();
}
