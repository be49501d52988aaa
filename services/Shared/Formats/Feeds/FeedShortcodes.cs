using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Archives.WordPress;

namespace Broadsheet.Formats.Feeds;

/// <summary>Shortcodes that are left in the text of a feed, because the plugin for them is gone.</summary>
internal static partial class FeedShortcodes
{
    /// <summary>
    /// Removes codes in square brackets, which WordPress replaces on its own pages only. A picture with a caption
    /// becomes a figure. Embeds, quotations and buttons are converted as in an import.
    /// </summary>
    /// <param name="html">The text of a post.</param>
    /// <param name="removed">Receives the codes that were removed.</param>
    /// <param name="isTextId">Whether the item's id is made of its text, which must then gain no words.</param>
    public static string RemoveCodes(string html, List<string> removed, bool isTextId)
    {
        if (!html.Contains('['))
            return html;
        if (!isTextId)
            html = ShortcodeConverter.ConvertLayout(ShortcodeLinks.Replace(html), removed);
        html = Caption().Replace(html, "<figure>${picture}<figcaption>${text}</figcaption></figure>");
        var closed = Shortcode().Matches(html).Select(code => code.Groups["closed"].Value).ToHashSet();
        return Shortcode()
            .Replace(html, code =>
            {
                if (code.Groups["bare"] is { Success: true } bare && !closed.Contains(bare.Value))
                    return code.Value;
                removed.Add(code.Value);
                return "";
            });
    }

    [GeneratedRegex(
        @"\[caption\b[^\]]{0,500}\]\s?(?<picture>(?:<a\b[^>]{0,2000}>\s?)?<img\b[^>]{0,2000}>(?:\s?</a>)?)(?<text>[^\[]{0,2000})\[/caption\]",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Caption();

    // A code has an end or attributes, or is a gallery on a line of its own. Other words in brackets are text: "[sic]",
    // "[video assistant referee]".
    [GeneratedRegex(
        @"\[(?:/(?<closed>[a-z][\w-]{1,40})|(?<=(?:^|[>\n])\[)(?:gallery|playlist)(?=\](?:$|[<\r\n]))"
            + @"|(?<bare>[a-z][\w-]{1,40})"
            + @"|(?:[a-z][\w-]{0,40}\s{1,3}[\w-]{1,40}=[""'“”&]"
            + @"|(?:gallery|audio|video|[a-z]{1,20}_\w{1,40})\s[\w-]{1,40}=)"
            + @"[^\[\]]{0,2000})\]",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Shortcode();
}
