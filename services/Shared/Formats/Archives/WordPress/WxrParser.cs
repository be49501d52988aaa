using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Formats.Archives.WordPress;

/// <summary>Parses one child of an export's channel. Entities of a document type are never expanded.</summary>
internal sealed partial class WxrParser
{
    private const int MaxDepth = 2;

    private readonly ArchiveFile file;

    // Programs that rewrite an export may choose other prefixes.
    private readonly Dictionary<string, string> prefixes = [];

    public WxrParser(ArchiveFile file)
    {
        this.file = file;
        foreach (Match declaration in Namespace().Matches(file.ReadHead().Split("<item", 2)[0]))
            if (declaration.Groups["usual"].Value is var usual && declaration.Groups["prefix"].Value != usual)
                prefixes[declaration.Groups["prefix"].Value] = usual.Length == 0 ? "wp" : usual;
        if (prefixes.GetValueOrDefault("wp") == "wp")
            prefixes.Remove("wp");
    }

    public WxrElement Parse(FileRange range) =>
        ParseChildren(file.ReadText(range).AsMemory(), 0) is [var element, ..]
            ? element
            : throw file.DescribeFault(range.Start, "a tag in the element that begins here is not closed");

    /// <summary>An element with its children, also the empty ones. It has none if they are malformed.</summary>
    public WxrElement Expand(WxrElement element) =>
        element with
        {
            Children = ParseChildren(element.Content, MaxDepth, keepsEmpty: true) ?? [],
        };

    // Null if an element has no end.
    private List<WxrElement>? ParseChildren(ReadOnlyMemory<char> text, int depth, bool keepsEmpty = false)
    {
        var children = new List<WxrElement>();
        while (FindTag(text.Span, "<") is var start and >= 0)
        {
            text = text[start..];
            var tag = text[..(text.Span.IndexOf('>') + 1)];
            if (tag.Length < "<a>".Length || tag.Span[1] == '/')
                return null;
            text = text[tag.Length..];
            if (keepsEmpty && tag.Span[^2] == '/')
                children.Add(new WxrElement(tag.Span[1..tag.Span.IndexOfAny(" \t\r\n/")].ToString(), tag, default, []));
            if (tag.Span[^2] == '/' || !char.IsAsciiLetter(tag.Span[1]))
                continue;
            var written = tag.Span[1..tag.Span.IndexOfAny(" \t\r\n>")].ToString();
            var end = FindEndTag(text.Span, "</" + written);
            if (end < 0 || (depth > 0 && SpansItems(text.Span[..end], written)))
                return null;
            var name = ToUsualName(written);
            var hasChildren =
                depth < MaxDepth
                && name is "item" or "image" or "wp:postmeta" or "wp:author" or "wp:category" or "wp:tag" or "wp:term";
            if ((hasChildren ? ParseChildren(text[..end], depth + 1) : []) is not { } inner)
                return null;
            children.Add(new WxrElement(name, tag, text[..end], inner));
            text = text[(end + text.Span[end..].IndexOf('>') + 1)..];
        }
        return children;
    }

    // A CDATA section without an end would swallow the next item, with its text and its status.
    private static bool SpansItems(ReadOnlySpan<char> content, string name) =>
        content.Contains("</item>", StringComparison.Ordinal)
        && content.Contains($"</{name}>", StringComparison.Ordinal)
        && content.Count("<![CDATA[") > content.Count("]]>");

    private string ToUsualName(string name) =>
        prefixes.Count > 0
        && name.Split(':', 2) is [var prefix, var local]
        && prefixes.TryGetValue(prefix, out var usual)
            ? $"{usual}:{local}"
            : name;

    private static int FindEndTag(ReadOnlySpan<char> text, string start)
    {
        for (var at = 0; FindTag(text[at..], start) is var found and >= 0; )
        {
            at += found + start.Length;
            if (text[at..].TrimStart() is ['>', ..])
                return at - start.Length;
        }
        return -1;
    }

    // Skips CDATA sections and comments.
    private static int FindTag(ReadOnlySpan<char> text, string start)
    {
        for (var at = 0; text[at..].IndexOf('<') is var next and >= 0; )
        {
            var rest = text[(at += next)..];
            var end =
                rest.StartsWith("<![CDATA[") ? "]]>"
                : rest.StartsWith("<!--") ? "-->"
                : null;
            if (end is null && rest.StartsWith(start))
                return at;
            var length = end is null ? 1 : rest.IndexOf(end);
            if (length < 0)
                break;
            at += length;
        }
        return -1;
    }

    [GeneratedRegex(
        """xmlns:(?<prefix>[\w-]+)\s*=\s*["']https?://(?:wordpress\.org/export/[\d.]+(?:/(?<usual>excerpt))?"""
            + """|purl\.org/(?:rss/1\.0/modules/(?<usual>content)|(?<usual>dc)/elements/1\.1))/?["']""",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Namespace();
}
