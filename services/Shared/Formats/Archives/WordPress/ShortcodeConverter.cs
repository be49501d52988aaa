using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Archives.WordPress;

/// <summary>Replaces the shortcodes of a post by HTML. Words in brackets that are no shortcode stay.</summary>
internal sealed partial class ShortcodeConverter(MediaShortcodes media, WordPressAccess access, PostReport report)
{
    public string Convert(string html)
    {
        if (!html.Contains('['))
            return html;
        var (written, at) = (new StringBuilder(), 0);
        var endings = new Dictionary<Shortcode, string>();
        var codes = Shortcode.FindAll(html);
        foreach (var code in codes)
        {
            if (code.Start < at)
                continue;
            written.Append(html, at, code.Start - at);
            at = code.End;
            if (code.IsEndTag)
                written.Append(endings.TryGetValue(code, out var ending) ? ending : ConvertStrayEnd(code));
            else if (IsEscaped(code, html))
            {
                // Doubled brackets show a shortcode as text.
                var end = (code.Partner ?? code).End;
                written.Length--;
                written.Append(html, code.Start, end - code.Start);
                at = end + 1;
            }
            else if (code.Partner is { } last && code.Name is "code" or "sourcecode")
            {
                var source = WebUtility.HtmlDecode(html[code.End..last.Start]).Trim('\n', '\r');
                // A guard inside it was at work all the same.
                foreach (var inner in Shortcode.FindAll(source).Where(inner => inner.Partner is not null))
                    access.Judge(inner.Name, $"shortcode [{inner.Name}]", false, null, report);
                written.Append("<pre>").Append(HtmlCleaner.Escape(source)).Append("</pre>");
                at = last.End;
            }
            else
            {
                var (start, end, next) = ConvertStart(code, html);
                written.Append(start);
                at = next;
                if (code.Partner is { } partner)
                    endings[partner] = end;
            }
        }
        return written.Append(html, at, html.Length - at).ToString();
    }

    private static bool IsEscaped(Shortcode code, string html) =>
        html.AsSpan(0, code.Start) is [.., '[']
        && html.AsSpan((code.Partner ?? code).End) is [']', ..]
        && (code.Partner is not null || code.Name is "gallery" or "playlist" || code.Arguments.Contains('='));

    // The HTML for the start and end tag, and the position at which the text goes on.
    private (string Start, string End, int Next) ConvertStart(Shortcode code, string html)
    {
        var content = code.Partner is { } partner ? html.AsSpan(code.End, partner.Start - code.End) : [];
        if (media.Convert(code, content, code.IsAlone(html)) is var (start, end, consumed))
            return (start, end, code.End + consumed);
        if (code.Partner is null && !IsCode(code, html))
            return (code.Markup, "", code.End);
        var (label, isLayout) = ($"shortcode [{code.Name}]", Layout().IsMatch(code.Name));
        var setting = code.Settings.FirstOrDefault(one => access.IsHidingSetting(one.Name, one.Value)).Name;
        var isEmpty = content.IsWhiteSpace();
        // An editor must see where the guard stood, but its settings may hold a password.
        if (access.Judge(code.Name, label, !isEmpty && !isLayout, isEmpty ? null : setting, report))
            return ($"[{code.Name}]", $"[/{code.Name}]", code.End);
        if (isEmpty && !Spacing().IsMatch(code.Name))
            report.Lose(label, $"The shortcode {Describe(code)} has no equivalent, and is not shown.");
        if (isEmpty)
            report.WithholdProse(code.Settings.Select(one => one.Value), label);
        var (open, close) = isEmpty ? ("", "") : Wrap(code, html);
        return (open, close, code.End);
    }

    private static (string Start, string End) Wrap(Shortcode code, string html)
    {
        var title = code.Find("title") is { } text ? HtmlCleaner.Escape(text) : null;
        return code.Name.Split('_')[^1] switch
        {
            "button" when code.Find("url", "link", "href") is { } url => (
                $"<a{ArchiveHtml.Attribute("href", url)}>",
                "</a>"
            ),
            "quote" or "blockquote" => ("<blockquote>", "</blockquote>"),
            "pullquote" => ("<blockquote class=\"pullquote\">", "</blockquote>"),
            "toggle" or "spoiler" when title is not null => ($"<details><summary>{title}</summary>", "</details>"),
            _ when code.Name is "footnote" or "efn_note" or "mfn" or "ref" => (" (", ")"),
            "dropcap" or "highlight" or "tooltip" => ("", ""),
            _ when title is not null => ($"<div><h3>{title}</h3>", "</div>"),
            // Columns stand side by side, so their words must not be joined.
            _ when code.BeginsLine(html) || html[code.Start - 1] == ']' => ("<div>", "</div>"),
            _ => ("", ""),
        };
    }

    // Its start tag was not understood, so nobody knows what it enclosed.
    private string ConvertStrayEnd(Shortcode code)
    {
        var isKnown = Layout().IsMatch(code.Name) || code.Name is "caption" or "embed" or "video" or "audio";
        return access.Judge(code.Name, $"shortcode [{code.Name}]", !isKnown, null, report) ? code.Markup : "";
    }

    // "[sic]", "[the judges]" and "[where n=30]" are prose. So is "[paywall]" behind a link.
    private static bool IsCode(Shortcode code, string html)
    {
        var isTechnical = code.Name.Contains('_') && char.IsAsciiLetterLower(code.Markup[1]);
        if (code.Arguments.Trim() is "" or "/")
            return code.Arguments.Contains('/')
                || (code.Name == "paywall" && !html.AsSpan(0, code.Start).EndsWith("</a> "))
                || (isTechnical && (code.IsAlone(html) || Layout().IsMatch(code.Name)))
                || (
                    WordPressAccess.SuggestsGuard(code.Name)
                    && (isTechnical || code.BeginsLine(html))
                    && !char.IsUpper(code.Markup[1])
                );
        return code.Settings is [{ Name.Length: > 0 }, ..]
            ? isTechnical
                || QuotedSetting().IsMatch(code.Arguments)
                || code.IsAlone(html)
                || WordPressAccess.SuggestsGuard(code.Name)
            : isTechnical && code.IsAlone(html);
    }

    private static string Describe(Shortcode code) =>
        PlainText.Truncate(
            $"[{code.Name}"
                + string.Concat(
                    code.Settings.Where(one => one.Value is not ("" or "/"))
                        .Where(one => !one.Value.Contains('@') && !SecretSetting().IsMatch(one.Name))
                        .Select(one => one.Name.Length == 0 ? $" {one.Value}" : $" {one.Name}=\"{one.Value}\"")
                ),
            300
        ) + "]";

    [GeneratedRegex("""\w=\s*(?:["'“”″]|&quot;|&#822)""", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex QuotedSetting();

    [GeneratedRegex("pass|pwd|key|token|secret", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex SecretSetting();

    // Page builders by their prefixes, and the names that themes commonly give to columns, boxes and type.
    [GeneratedRegex(
        @"\A(?!vc_raw_|fusion_code)"
            + @"(?:(?:vc|et_pb|fusion|av|su|mk|x|cs|ux|td|tdb|tdm)_.+|(?:one|two|three|four|five)[_-](?:half|third"
            + @"|fourth|fifth|sixth|quarter)s?(?:[_-]last)?|row|col|columns?|section|container|tabs?|accordion"
            + @"|toggles?|dropcap|highlight|button|(?:pull|block)?quote|(?:info|fact)?box|callout|alert|center"
            + @"|list|tooltip|footnote|efn_note|mfn|ref|spoiler|b|i|u|raw|latex)\z",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Layout();

    [GeneratedRegex(
        @"(?:\A|_)(?:row|column|col|section|container|divider|separator|spacer?|clear|gap)(?:_inner)?\z",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Spacing();
}
