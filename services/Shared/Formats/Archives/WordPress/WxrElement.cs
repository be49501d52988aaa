using System.Globalization;
using System.Net;
using System.Text;
using Broadsheet.Formats.Text;
using Broadsheet.Text;

namespace Broadsheet.Formats.Archives.WordPress;

/// <summary>An element of an export. Its text is decoded only when it is asked for.</summary>
/// <param name="Name">Its name with the usual prefix, such as <c>wp:post_id</c>.</param>
/// <param name="Tag">Its start tag.</param>
/// <param name="Content">The markup between its tags.</param>
/// <param name="Children">The children of an item, author, term or custom field; otherwise none.</param>
internal sealed record WxrElement(
    string Name,
    ReadOnlyMemory<char> Tag,
    ReadOnlyMemory<char> Content,
    IReadOnlyList<WxrElement> Children
)
{
    /// <summary>The text, with its CDATA sections joined.</summary>
    public string Text
    {
        get
        {
            var whole = Content.Span;
            if (!whole.ContainsAny('<', '&'))
                return whole.ToString();
            if (whole.StartsWith("<![CDATA[") && whole.IndexOf("]]>") == whole.Length - "]]>".Length)
                return whole["<![CDATA[".Length..^"]]>".Length].ToString();
            var text = new StringBuilder();
            for (var rest = Content.Span; !rest.IsEmpty; )
            {
                var start = rest.IndexOf("<![CDATA[");
                var outside = start < 0 ? rest : rest[..start];
                // Tags outside CDATA are HTML that was not escaped, and so are its entities.
                text.Append(outside.Contains('<') ? outside : WebUtility.HtmlDecode(outside.ToString()));
                if (start < 0)
                    break;
                rest = rest[(start + "<![CDATA[".Length)..];
                var end = rest.IndexOf("]]>");
                text.Append(end < 0 ? rest : rest[..end]);
                rest = end < 0 ? [] : rest[(end + "]]>".Length)..];
            }
            return text.ToString();
        }
    }

    /// <summary>The trimmed text of a child; null if it is missing or empty.</summary>
    public string? Find(string name)
    {
        for (var at = 0; at < Children.Count; at++)
            if (Children[at].Name == name && Children[at].Text.Trim() is { Length: > 0 } text)
                return text;
        return null;
    }

    /// <summary>A child that may hold HTML, as one line of plain text.</summary>
    public string? FindLine(string name) => TitleText.Read(Find(name));

    public long FindNumber(string name) => ParseNumber(Find(name));

    /// <summary>A time as it is written, or in UTC if it has an offset. Null for the zeros of drafts.</summary>
    public DateTime? FindTime(string name) =>
        DateTime.TryParse(Find(name), CultureInfo.InvariantCulture, DateTimeStyles.AdjustToUniversal, out var time)
        && time.Year is > 1000 and < 9999
            ? DateTime.SpecifyKind(time, DateTimeKind.Unspecified)
            : null;

    public string? FindAttribute(string name) => PlainText.ToLine(ArchiveHtml.FindAttribute(Tag.ToString(), name));

    /// <summary>A whole number; 0, WordPress's id for nothing, if it is none.</summary>
    public static long ParseNumber(string? text) =>
        long.TryParse(text, NumberStyles.Integer, CultureInfo.InvariantCulture, out var number) ? number : 0;
}
