using System.Buffers.Text;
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
    private const int SampleLength = 2_000;

    public string Convert(string html)
    {
        if (!html.Contains('['))
            return html;
        if (Decode(html) is var decoded && decoded != html)
            access.JudgeMarkup(decoded, report);
        html = decoded;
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
            else if (code.Partner is { } last && WordPressPlugins.Code.IsMatch(code.Name))
            {
                var source = WebUtility.HtmlDecode(html[code.End..last.Start]).Trim('\n', '\r');
                // A guard inside it was at work all the same.
                foreach (var inner in Shortcode.FindAll(source).Where(inner => inner.Partner is not null))
                    access.Judge(inner.Name, $"shortcode [{inner.Name}]", false, null, report);
                written.Append("<pre>").Append(HtmlCleaner.Escape(source)).Append("</pre>");
                at = last.End;
            }
            else if (
                WordPressPlugins.Forms.IsMatch(code.Name)
                && (code.Partner is not null || IsCode(code, html) || code.IsAlone(html))
            )
            {
                // The fields within it are shortcodes of their own, and other words stay.
                report.Lose("scripts and forms", new Finding("import.form", "A form in its text does not move."));
                if (code.Partner is { } closing)
                    endings[closing] = "";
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

    /// <summary>
    /// Converts the layout shortcodes that add words or meaning, such as quotations and buttons, and leaves all others.
    /// It needs no export, so feeds can use it. <paramref name="replaced"/> receives their start tags.
    /// </summary>
    public static string ConvertLayout(string html, List<string> replaced)
    {
        html = Decode(html);
        var (written, at, rules) = (new StringBuilder(), 0, new WordPressAccess([]));
        var tags = new Dictionary<Shortcode, string>();
        foreach (var code in Shortcode.FindAll(html))
        {
            if (
                !code.IsEndTag
                && WordPressPlugins.LayoutShortcodes.IsMatch(code.Name)
                && !WordPressPlugins.Guards.IsMatch(code.Name)
                && (code.Partner is not null || IsCode(code, html))
                && !code.Settings.Any(one => rules.IsHidingSetting(one.Name, one.Value))
            )
            {
                var (before, after) = BuilderTexts.FromShortcode(code, new());
                var (start, end) = code.GetContent(html).IsWhiteSpace()
                    ? (before + after, "")
                    : Wrap(code, html, before, after);
                if (start + end is "" or "<div></div>")
                    continue;
                replaced.Add(code.Markup);
                tags[code] = start;
                if (code.Partner is { } partner)
                    tags[partner] = end;
            }
            if (!tags.TryGetValue(code, out var tag))
                continue;
            written.Append(html, at, code.Start - at).Append(tag);
            at = code.End;
        }
        return written.Append(html, at, html.Length - at).ToString();
    }

    /// <summary>Whether a setting may be a password or a mail address, which no report may quote.</summary>
    public static bool IsSecret(string name, string value) => value.Contains('@') || SecretSetting().IsMatch(name);

    // The tags stay, so that the decoded content is judged like any other.
    private static string Decode(string html)
    {
        if (!Array.Exists(WordPressPlugins.Encoded, name => html.Contains(name, StringComparison.Ordinal)))
            return html;
        var (written, at) = (new StringBuilder(), 0);
        foreach (var code in Shortcode.FindAll(html))
        {
            if (code.IsEndTag || !WordPressPlugins.Encoded.Contains(code.Name))
                continue;
            var content = code.GetContent(html);
            if (content.Contains('[') || !Base64.IsValid(content))
                continue;
            var encoded = Encoding.ASCII.GetString(System.Convert.FromBase64String(content.ToString()));
            // Plain words may be valid Base64 too, but do not decode to percent-encoded text.
            if (!encoded.All(sign => char.IsAsciiLetterOrDigit(sign) || "%-_.~!*'()".Contains(sign)))
                continue;
            written.Append(html, at, code.End - at).Append(Uri.UnescapeDataString(encoded));
            at = code.End + content.Length;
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
        var content = code.GetContent(html);
        if (media.Convert(code, content, code.IsAlone(html)) is var (start, end, consumed))
            return (start, end, code.End + consumed);
        if (code.Partner is null && !IsCode(code, html))
        {
            // "[laughter]" and "[newsletter]" look alike, so a person must tell.
            if (code.IsAlone(html) && char.IsAsciiLetterLower(code.Markup[1]) && code.Settings.Count <= 1)
                report.Warn(
                    $"shortcode [{code.Name}]",
                    new Finding(
                        "import.bracketText",
                        $"{Describe(code)} stays as text. If it is a shortcode, remove it."
                    )
                );
            return (code.Markup, "", code.End);
        }
        var (label, isLayout) = ($"shortcode [{code.Name}]", WordPressPlugins.LayoutShortcodes.IsMatch(code.Name));
        var setting = code.Settings.FirstOrDefault(one => access.IsHidingSetting(one.Name, one.Value)).Name;
        var isEmpty = content.IsWhiteSpace();
        // An editor must see where the guard stood, but its settings may hold a password.
        if (
            access.Judge(
                code.Name,
                label,
                !isEmpty && !isLayout,
                isEmpty ? null : setting,
                report,
                content[..Math.Min(content.Length, SampleLength)].ToString()
            )
        )
            return ($"[{code.Name}]", $"[/{code.Name}]", code.End);
        // The words of an element that may be hidden must not become public.
        var (before, after) =
            isLayout && setting is null || !isEmpty ? BuilderTexts.FromShortcode(code, report) : ("", "");
        if (!isEmpty)
        {
            var (open, close) = Wrap(code, html, before, after);
            return (open, close, code.End);
        }
        var link =
            setting is null
            && ShortcodeLinks.Find(code, []) is var (url, _)
            && !after.Contains(ArchiveHtml.Attribute("href", url), StringComparison.Ordinal)
            && !SecretSetting().IsMatch(url.Split('?', 2).ElementAtOrDefault(1) ?? "")
                ? ShortcodeLinks.Write(url, before.Length > 0 ? null : PlainText.ToLine(code.Find("title")))
                : "";
        if (link.Length > 0)
            report.Warn(label, new Finding("import.link", $"The {label} became a link."));
        else if (before + after is "" && !Spacing().IsMatch(code.Name))
            report.Lose(
                label,
                new Finding("import.shortcode", $"The shortcode {Describe(code)} has no equivalent, and is not shown.")
            );
        if (before + after is "")
            report.WithholdProse(code.Settings.Select(one => one.Value), label);
        return (before + after + link, "", code.End);
    }

    // Before and after are blocks with the words of its settings.
    private static (string Start, string End) Wrap(Shortcode code, string html, string before, string after)
    {
        var aside = HtmlCleaner.ExtractText(before + after) is { } words ? $" ({HtmlCleaner.Escape(words)})" : "";
        return code.Name.Split('_')[^1] switch
        {
            "button" when code.Find("url", "link", "href") is { } url => (
                $"<a{ArchiveHtml.Attribute("href", url)}>",
                "</a>"
            ),
            "quote" or "blockquote" or "testimonial" => (before + "<blockquote>", after + "</blockquote>"),
            "pullquote" => (before + "<blockquote class=\"pullquote\">", after + "</blockquote>"),
            "toggle" or "spoiler" when code.Find("title") is { } title => (
                $"<details><summary>{HtmlCleaner.Escape(title)}</summary>",
                after + "</details>"
            ),
            _ when code.Name is "footnote" or "efn_note" or "mfn" or "ref" => (" (", ")"),
            "dropcap" or "highlight" or "tooltip" => ("", aside),
            // Columns stand side by side, so their words must not be joined.
            _ when before + after is not "" || code.BeginsLine(html) || html[code.Start - 1] == ']' => (
                "<div>" + before,
                after + "</div>"
            ),
            _ => ("", ""),
        };
    }

    // Its start tag was not understood, so nobody knows what it enclosed.
    private string ConvertStrayEnd(Shortcode code)
    {
        var isKnown =
            WordPressPlugins.LayoutShortcodes.IsMatch(code.Name)
            || code.Name is "caption" or "embed" or "video" or "audio";
        return access.Judge(code.Name, $"shortcode [{code.Name}]", !isKnown, null, report) ? code.Markup : "";
    }

    // "[sic]", "[the judges]" and "[where n=30]" are prose. So is "[paywall]" behind a link.
    private static bool IsCode(Shortcode code, string html)
    {
        var isTechnical = code.Name.Contains('_') && char.IsAsciiLetterLower(code.Markup[1]);
        if (code.Arguments.Trim() is "" or "/")
            return code.Arguments.Contains('/')
                || (code.Name == "paywall" && !html.AsSpan(0, code.Start).EndsWith("</a> "))
                || (isTechnical && (code.IsAlone(html) || WordPressPlugins.LayoutShortcodes.IsMatch(code.Name)))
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
                        .Where(one => !IsSecret(one.Name, one.Value))
                        .Select(one => one.Name.Length == 0 ? $" {one.Value}" : $" {one.Name}=\"{one.Value}\"")
                ),
            300
        ) + "]";

    [GeneratedRegex("""\w=\s*(?:["'“”″]|&quot;|&#822)""", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex QuotedSetting();

    [GeneratedRegex("pass|pwd|key|token|secret", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex SecretSetting();

    [GeneratedRegex(
        @"(?:\A|_)(?:row|column|col|section|container|divider|separator|spacer?|clear|gap)(?:_inner)?\z",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Spacing();
}
