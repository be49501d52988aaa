using System.Net;
using System.Text;

namespace Broadsheet.Formats.Archives.WordPress;

/// <summary>Finds the URL of the film, document or post for which a shortcode stands.</summary>
internal static class ShortcodeLinks
{
    private const int MaxContent = 2_000;

    private static readonly string[] UrlSettings =
    [
        .. "src mp4 m4v webm ogv mp3 m4a ogg wav flac wmv flv url link href file".Split(' '),
    ];

    /// <summary>The URL, and the length of the content if that was it. Null if the shortcode names none.</summary>
    public static (string Url, int Consumed)? Find(Shortcode code, ReadOnlySpan<char> content)
    {
        var inner = content.Length < MaxContent ? WebUtility.HtmlDecode(content.Trim().ToString()) : "";
        if (IsUrl(inner))
            return (inner, content.Length);
        var arguments = WebUtility.HtmlDecode(code.Arguments.TrimStart(' ', '=', ':')).TrimEnd(' ', '/').Split(' ');
        if (Array.Find([code.Find(UrlSettings), arguments[0], code.Find("id")], IsUrl) is { } url)
            return (url, 0);
        if (!WordPressPlugins.Links.TryGetValue(code.Name, out var template))
            return null;
        // SlideShare joins its settings with ampersands.
        if (code.Find("id", "guid", "video", "video_id", "tweet") is { } named)
            return Fill(named.Split('&')[0], 0);
        if (inner.Length > 0)
            return Fill(inner, content.Length);
        // "[youtube channel]" is prose: an id has a digit, or a capital within it.
        return
            arguments.Skip(1).All(other => other.Contains('=', StringComparison.Ordinal))
            && arguments[0].Skip(1).Any(letter => char.IsDigit(letter) || char.IsUpper(letter))
            ? Fill(arguments[0], 0)
            : null;

        (string, int)? Fill(string id, int consumed) =>
            id.Length > 0 && id.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_')
                ? (template.Replace("{id}", id, StringComparison.Ordinal), consumed)
                : null;
    }

    /// <summary>The URLs of a shortcode's buttons, each with the name of the setting that has its text.</summary>
    public static IEnumerable<(string Url, string TextSetting)> ListButtons(Shortcode code)
    {
        foreach (var (shortcode, urlSetting, textSetting) in WordPressPlugins.Buttons)
            if (
                (shortcode ?? code.Name) == code.Name
                && code.Find(urlSetting) is { } value
                && Unpack(value) is var url
                && (IsUrl(url) || url.Split(':') is ["mailto" or "tel", _])
            )
                yield return (url, textSetting);
    }

    /// <summary>The paragraph that stands for it.</summary>
    public static string Write(string url, string? title = null) => $"<p>{ArchiveHtml.Link(url, title)}</p>";

    /// <summary>Replaces the known embeds in a text, and leaves all other shortcodes.</summary>
    public static string Replace(string html)
    {
        var (written, at) = (new StringBuilder(), 0);
        foreach (
            var code in Shortcode
                .FindAll(html)
                .Where(code => !code.IsEndTag && WordPressPlugins.Embeds.IsMatch(code.Name))
        )
            if (code.Start >= at && Find(code, code.GetContent(html)) is var (url, consumed))
            {
                written.Append(html, at, code.Start - at).Append(Write(url));
                at = consumed > 0 ? code.Partner!.End : code.End;
            }
        return written.Append(html, at, html.Length - at).ToString();
    }

    // WPBakery writes a link as "url:…|title:…", with percent-encoded parts.
    private static string Unpack(string link) =>
        link.StartsWith("url:", StringComparison.Ordinal) ? Uri.UnescapeDataString(link[4..].Split('|')[0]) : link;

    private static bool IsUrl(string? text) =>
        text is { Length: > 1 }
        && (text.StartsWith("http", StringComparison.OrdinalIgnoreCase) || text.StartsWith('/'))
        && !text.AsSpan().ContainsAny("<\n\r[");
}
