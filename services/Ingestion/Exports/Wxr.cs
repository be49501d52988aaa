using System.Globalization;
using System.Security;
using System.Text;
using System.Xml;

namespace Broadsheet.Ingestion.Exports;

/// <summary>
/// Writes the elements of WXR 1.2 as WordPress itself does: one in a line, with texts in CDATA sections. The fallback
/// parser of its importer reads nothing else.
/// </summary>
internal sealed class Wxr(TimeZoneInfo zone)
{
    // WordPress cuts a slug at 200 characters, even within an escape. The rest is room for a number.
    private const int MaxSlug = 190;

    private readonly StringBuilder xml = new();

    /// <summary>Size of the elements so far, in bytes.</summary>
    public long Size { get; private set; }

    /// <summary>Plain text as the HTML that WordPress stores for titles, names and comments.</summary>
    public static string ToHtml(string? text) =>
        (text ?? "")
            .Replace("&", "&amp;", StringComparison.Ordinal)
            .Replace("<", "&lt;", StringComparison.Ordinal)
            .Replace(">", "&gt;", StringComparison.Ordinal);

    /// <summary>HTML in which no word in brackets can run as a shortcode.</summary>
    public static string EscapeShortcodes(string html) =>
        html.Replace("[", "&#91;", StringComparison.Ordinal).Replace("]", "&#93;", StringComparison.Ordinal);

    /// <summary>A slug as WordPress stores it: percent-encoded in lower case, and cut after a whole letter.</summary>
    public static string EncodeSlug(string slug)
    {
        var encoded = new StringBuilder();
        foreach (var letter in slug.EnumerateRunes().Select(rune => Uri.EscapeDataString(rune.ToString())))
        {
            if (encoded.Length + letter.Length > MaxSlug)
                break;
            encoded.Append(letter);
        }
        return encoded.ToString().TrimEnd('-').ToLowerInvariant();
    }

    public void AddMarkup(string markup)
    {
        xml.Append(markup).Append('\n');
        Size += Encoding.UTF8.GetByteCount(markup) + 1;
    }

    /// <summary>Adds an element with a number, a date or a URL.</summary>
    public void AddValue(string name, object value, string attributes = "")
    {
        var text = RemoveInvalid(Convert.ToString(value, CultureInfo.InvariantCulture)!);
        AddMarkup($"<{name}{attributes}>{SecurityElement.Escape(text)}</{name}>");
    }

    public void AddText(string name, string? text, string attributes = "")
    {
        var content = RemoveInvalid(text ?? "").Replace("]]>", "]]]]><![CDATA[>", StringComparison.Ordinal);
        AddMarkup($"<{name}{attributes}><![CDATA[{content}]]></{name}>");
    }

    /// <summary>Adds a time twice: in the site's zone, and in UTC with the suffix <c>_gmt</c>.</summary>
    public void AddTimes(string name, DateTimeOffset time)
    {
        const string Format = "yyyy-MM-dd HH:mm:ss";
        AddText(name, TimeZoneInfo.ConvertTime(time, zone).ToString(Format, CultureInfo.InvariantCulture));
        AddText(name + "_gmt", time.UtcDateTime.ToString(Format, CultureInfo.InvariantCulture));
    }

    public void AddPubDate(DateTimeOffset time) =>
        AddValue("pubDate", time.UtcDateTime.ToString("ddd, dd MMM yyyy HH:mm:ss +0000", CultureInfo.InvariantCulture));

    public byte[] ToUtf8() => Encoding.UTF8.GetBytes(xml.ToString());

    // One such character makes WordPress reject the whole file. The encoder replaces unpaired surrogates.
    private static string RemoveInvalid(string text) => text.All(IsValid) ? text : string.Concat(text.Where(IsValid));

    private static bool IsValid(char letter) => XmlConvert.IsXmlChar(letter) || char.IsSurrogate(letter);
}
