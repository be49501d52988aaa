using System.Text;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Archives.WordPress;

/// <summary>
/// Finds the words that page builders keep in settings, such as a heading or the speaker of a quotation.
/// </summary>
internal static class BuilderTexts
{
    private const int MaxQuoted = 300;

    private static readonly string[] Screens = ["desktop", "tablet", "mobile"];

    /// <summary>
    /// The HTML that stands before and after the content of a shortcode. Other sentences are reported.
    /// </summary>
    public static (string Before, string After) FromShortcode(Shortcode code, PostReport report)
    {
        var (before, after) = ("", "");
        var buttons = ShortcodeLinks.ListButtons(code).ToList();
        var hasContent = code.Partner?.Start > code.End;
        foreach (
            var (name, value) in code.Settings.Where(setting =>
                IsForReaders(setting.Value) || setting is { Name: "title", Value.Length: > 0 }
            )
        )
            if (buttons.Exists(button => button.TextSetting == name))
                continue;
            else if (WordPressPlugins.HeadingSettings.Contains(name))
                before += $"<h3>{HtmlCleaner.Escape(value)}</h3>";
            else if (
                WordPressPlugins.TextSettings.Contains(name)
                || hasContent && WordPressPlugins.SpeakerSettings.Contains(name)
            )
                after += HtmlCleaner.ToParagraph(value);
            else
                ReportProse(name, value, $"shortcode [{code.Name}]", report);
        after += string.Concat(
            buttons.Select(button => ShortcodeLinks.Write(button.Url, code.Find(button.TextSetting)))
        );
        // Without a heading, a "number" is the count of items in a list.
        return WordPressPlugins.LayoutShortcodes.IsMatch(code.Name) && before.Length > 0
            ? (before + WriteFigures(name => code.Find(name)), after)
            : (before, after);
    }

    /// <summary>The HTML of a module of Divi 5, which has a value for each size of screen.</summary>
    public static string FromDivi(JsonElement settings)
    {
        if (settings.ValueKind != JsonValueKind.Object)
            return "";
        var parts = settings
            .EnumerateObject()
            .Select(part =>
            {
                var value = part.Value.Get("innerContent").Get("desktop").Get("value");
                return value.Text("src") is { } url
                    ? ArchiveUrl.IsKind(url, "image")
                        ? ArchiveHtml.Figure(ArchiveHtml.Image(url, value.Text("alt")), null)
                        : $"<p>{ArchiveHtml.Link(url)}</p>"
                    : (value.Text() ?? value.Text("text")) is { } html
                        ? WriteBlock(part.Name, html)
                        : "";
            });
        return string.Concat(parts);
    }

    /// <summary>The HTML of a post whose text is only in Elementor's tree of widgets.</summary>
    public static string FromElementor(JsonElement node, WordPressAccess access, PostReport report)
    {
        if (node.ValueKind != JsonValueKind.Object)
            return string.Concat(node.Items().Select(item => FromElementor(item, access, report)));
        if (Screens.All(screen => node.Text("hide_" + screen) is { Length: > 0 }))
            report.Doubt(
                "hide_desktop",
                null,
                new Finding("import.elementorHides", "Elementor hides a part of it on all screens.")
            );
        var html = new StringBuilder();
        foreach (var (name, value) in node.EnumerateObject().Select(setting => (setting.Name, setting.Value)))
        {
            if (
                value.ValueKind != JsonValueKind.Object
                && access.IsHidingSetting(name, value.Text() ?? value.ToString())
            )
                report.Doubt(
                    name,
                    null,
                    new Finding(
                        "import.elementorSetting",
                        $"The setting “{PlainText.ToLine(name, 80)}” of Elementor may hide text."
                    )
                );
            if (name == "widgetType" && value.Text() is { } widget)
                access.Judge(widget, $"widget “{PlainText.ToLine(widget, 80)}”", false, null, report);
            else if (
                value.Text("url") is { } url
                && ArchiveUrl.IsKind(url, "image")
                && !name.Contains("background", StringComparison.Ordinal)
            )
                html.Append(ArchiveHtml.Figure(ArchiveHtml.Image(url, value.Text("alt")), null));
            else if (value.Text() is not { } text)
                html.Append(FromElementor(value, access, report));
            else if (
                name is "html" or "shortcode"
                || WordPressPlugins.HeadingSettings.Concat(WordPressPlugins.TextSettings).Contains(name)
            )
                html.Append(WriteBlock(name, text));
            else if (name == (node.Text("video_type") ?? "youtube") + "_url")
                html.Append("<p>").Append(ArchiveHtml.Link(text)).Append("</p>");
            else
                ReportProse(name, text, "page builder", report);
        }
        return html + WriteFigures(name => node.Text(name));
    }

    private static string WriteFigures(Func<string, string?> find) =>
        PlainText.ToLine(string.Join(' ', WordPressPlugins.FigureSettings.Select(find))) is { } figures
            ? HtmlCleaner.ToParagraph(figures)
            : "";

    private static string WriteBlock(string setting, string html) =>
        WordPressPlugins.HeadingSettings.Contains(setting) ? $"<h3>{html}</h3>" : $"<div>{html}</div>";

    // Icons, sizes and ids are single words in lower case.
    private static bool IsForReaders(string value) =>
        value.Any(char.IsLetter)
        && (
            value.Contains(' ', StringComparison.Ordinal)
            || value.Any(letter => char.IsUpper(letter) || !char.IsAscii(letter))
        )
        && WebAddress.Resolve(value) is null;

    // A name begins with a capital, unless its script has none.
    private static bool IsName(string value) =>
        value is [var first, _, ..] && char.IsLetter(first) && !char.IsLower(first);

    private static void ReportProse(string setting, string value, string label, PostReport report)
    {
        if (
            setting.Length > 0
            && (
                value.Split(' ').Count(word => word.Length > 1 && word.All(char.IsLetter)) > 1
                || IsName(value) && !ShortcodeConverter.IsSecret(setting, value)
            )
            && !WordPressPlugins.TechnicalSettings.IsMatch(setting)
        )
            report.Lose(
                label,
                new Finding(
                    "import.settingLost",
                    $"The setting “{PlainText.ToLine(setting, 80)}” of the {label} is not shown: "
                        + $"{PlainText.ToLine(value, MaxQuoted)}"
                )
            );
    }
}
