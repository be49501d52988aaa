using System.Net;
using System.Text;
using System.Xml.Linq;
using Broadsheet.Contracts;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats;

/// <summary>
/// Parses faulty XML, as many feeds have it: undeclared entities, bare ampersands, unquoted attributes, text before the
/// prolog, tags that close in the wrong order. It never stops at a mistake. Document types are skipped, so entities are
/// never expanded; their names remain as text.
/// </summary>
public sealed class LenientXmlParser
{
    /// <summary>Deepest nesting that is read.</summary>
    public const int MaxDepth = 200;

    /// <summary>Largest number of tags that are read.</summary>
    public const int MaxNodes = 100_000;

    private static readonly Dictionary<string, string> NoAttributes = [];

    /// <summary>Marks an element within which the document ends.</summary>
    /// <param name="IsTooLong">Whether the rest was left out because of <see cref="MaxNodes"/>.</param>
    internal sealed record Truncation(bool IsTooLong);

    private readonly string text;
    private readonly Stack<OpenElement> open = new();

    // The number of open elements by name. It tells without a search whether an end tag closes anything.
    private readonly Dictionary<string, int> openNames = [];
    private readonly DoctypeGuard doctype = new();
    private bool subsetEnds = true;
    private XElement? root;
    private int at;

    private LenientXmlParser(string text) => this.text = text;

    /// <summary>Parses a document. Returns a problem if it has no root element or is nested too deep.</summary>
    public static Result<XElement> Parse(string text) => new LenientXmlParser(text).ParseDocument();

    /// <summary>Whether the document breaks off within an element, or has too many tags.</summary>
    public static bool IsTruncated(XElement element) => element.Annotation<Truncation>() is not null;

    private Result<XElement> ParseDocument()
    {
        var (tags, textStart) = (0, 0);
        while (!IsRootClosed && FindTag() is var tag and >= 0)
        {
            AddText(text[textStart..tag], decode: true);
            if (++tags > MaxNodes)
            {
                MarkTruncation(isTooLong: true);
                return root!;
            }
            at = tag;
            if (ReadTag() is { } refused)
                return refused;
            textStart = at;
        }
        AddText(text[textStart..], decode: true);
        MarkTruncation(isTooLong: false);
        return root is not null
            ? root
            : new Problem("The document holds no XML element; a feed in RSS or Atom is expected.");
    }

    // What follows the root element is another document.
    private bool IsRootClosed => root is not null && open.Count == 0;

    // The next bracket that begins a tag, or -1. Other brackets are text.
    private int FindTag()
    {
        for (var tag = text.IndexOf('<', at); tag >= 0; tag = text.IndexOf('<', tag + 1))
            if (
                tag + 1 < text.Length
                && (char.IsLetter(text[tag + 1]) || text[tag + 1] is '_' or ':' or '!' or '?' or '/')
            )
                return tag;
        return -1;
    }

    // Reads the tag, comment or declaration at the current position and moves behind it.
    private Problem? ReadTag()
    {
        if (StartsWith("<!--"))
            at = FindEnd("-->", 4);
        else if (StartsWith("<![CDATA["))
            ReadCharacterData();
        else if (StartsWith("<?"))
            at = FindEnd(">", 2);
        else if (StartsWith("<!"))
            return ReadDeclaration();
        else if (StartsWith("</"))
            ReadEndTag();
        else
            ReadStartTag();
        return open.Count > MaxDepth ? new Problem($"The feed is nested more than {MaxDepth} elements deep.") : null;
    }

    private bool StartsWith(string mark) => string.CompareOrdinal(text, at, mark, 0, mark.Length) == 0;

    // The position behind the next end mark, or the end of the text.
    private int FindEnd(string mark, int skip) =>
        text.IndexOf(mark, at + skip, StringComparison.Ordinal) is var end && end < 0 ? text.Length : end + mark.Length;

    private void ReadCharacterData()
    {
        var end = text.IndexOf("]]>", at + 9, StringComparison.Ordinal);
        var content = text[(at + 9)..(end < 0 ? text.Length : end)];
        // A section that is not closed ends with its element, not with the next section.
        if (
            open.TryPeek(out var parent)
            && content.IndexOf($"</{parent.Name}>", StringComparison.Ordinal) is var closing and >= 0
        )
        {
            AddText(content[..closing].TrimEnd(']'), decode: false);
            at += 9 + closing;
            return;
        }
        AddText(content, decode: false);
        at = end < 0 ? text.Length : end + 3;
    }

    // A document type stands before the root element. Declarations within it have no meaning and are skipped.
    private Problem? ReadDeclaration()
    {
        var start = at;
        at = root is null ? FindDoctypeEnd(text, start, ref subsetEnds) : FindEnd(">", 2);
        return root is null ? doctype.FindThreat(text.AsSpan(start, at - start), text) : null;
    }

    // Closes the element and all that are still open within it. An end tag without a start tag is ignored.
    private void ReadEndTag()
    {
        var end = text.IndexOf('>', at);
        var name = text[(at + 2)..(end < 0 ? text.Length : end)].Trim();
        at = end < 0 ? text.Length : end + 1;
        if (openNames.GetValueOrDefault(name) == 0)
            return;
        string closed;
        do openNames[closed = open.Pop().Name]--;
        while (closed != name);
    }

    private void ReadStartTag()
    {
        var end = FindTagEnd(text, at);
        var source = text.AsSpan(at + 1, end - at - 1);
        at = Math.Min(end + 1, text.Length);
        var isEmpty = source.EndsWith("/");
        var (name, attributes) = ParseTag((isEmpty ? source[..^1] : source).ToString());
        var hasParent = open.TryPeek(out var parent);
        var prefixes = XmlNamespaces.AddDeclared(hasParent ? parent.Prefixes : XmlNamespaces.KnownPrefixes, attributes);
        var element = new XElement(XmlNamespaces.ResolveName(name, prefixes, useDefault: true));
        foreach (var (key, value) in attributes)
            if (!key.StartsWith("xmlns", StringComparison.Ordinal))
                element.SetAttributeValue(XmlNamespaces.ResolveName(key, prefixes, useDefault: false), value);
        if (hasParent)
            parent.Element.Add(element);
        root ??= element;
        if (isEmpty)
            return;
        open.Push(new OpenElement(element, name, prefixes));
        openNames[name] = openNames.GetValueOrDefault(name) + 1;
    }

    private void AddText(string part, bool decode)
    {
        if (part.Length > 0 && open.TryPeek(out var parent))
            parent.Element.Add(new XText(decode ? Decode(part) : ReplaceControls(part)));
    }

    // Faulty feeds may leave tags open, but they end with the root's end tag. Without it, the document is truncated.
    private void MarkTruncation(bool isTooLong)
    {
        if (
            isTooLong
            || open.Count > 1
                && !text.AsSpan().TrimEnd().EndsWith($"</{open.Last().Name}>", StringComparison.OrdinalIgnoreCase)
        )
            foreach (var unclosed in open)
                unclosed.Element.AddAnnotation(new Truncation(isTooLong));
    }

    /// <summary>The content of an element as HTML: its text, or its elements without prefixes.</summary>
    /// <param name="element">The element.</param>
    /// <param name="textIsMarkup">Whether text between its elements is escaped HTML too, as in some feeds.</param>
    public static string ToHtml(XElement element, bool textIsMarkup = false)
    {
        if (!element.HasElements)
            return element.Value;
        var html = new StringBuilder();
        WriteNodes(element.Nodes(), html, textIsMarkup, declaredBase: null);
        return html.ToString();
    }

    // HTML has no base address for a part of a document, so addresses below an absolute xml:base are written in full.
    private static void WriteNodes(IEnumerable<XNode> nodes, StringBuilder html, bool textIsMarkup, Uri? declaredBase)
    {
        foreach (var node in nodes)
        {
            if (node is XText text)
                html.Append(textIsMarkup ? text.Value : HtmlCleaner.Escape(text.Value));
            else if (node is XElement element)
            {
                var innerBase = WebAddress.Resolve(element.Attribute(XNamespace.Xml + "base")?.Value, declaredBase)
                    ?? declaredBase;
                html.Append('<').Append(element.Name.LocalName);
                foreach (var attribute in element.Attributes())
                    html.Append(' ')
                        .Append(attribute.Name.LocalName)
                        .Append("=\"")
                        .Append(
                            HtmlCleaner.Escape(
                                innerBase is not null
                                && attribute.Name.LocalName is ("href" or "src" or "cite" or "poster")
                                    ? WebAddress.ResolveToText(attribute.Value, innerBase) ?? attribute.Value
                                    : attribute.Value
                            )
                        )
                        .Append('"');
                html.Append('>');
                if (element.Name.LocalName.ToLowerInvariant() is "br" or "img" or "hr" or "input" or "wbr")
                    continue;
                WriteNodes(element.Nodes(), html, textIsMarkup, innerBase);
                html.Append("</").Append(element.Name.LocalName).Append('>');
            }
        }
    }

    private static string Decode(string text) => ReplaceControls(WebUtility.HtmlDecode(SurrogatePairs.Decode(text)));

    // References to control characters of Latin 1 mean the characters of Windows-1252 (WHATWG HTML, numeric character
    // reference end state).
    private static string ReplaceControls(string text) =>
        text.AsSpan().IndexOfAnyInRange('\u0080', '\u009F') < 0
            ? text
            : string.Concat(
                text.Select(letter =>
                    letter is >= '\u0080' and <= '\u009F' ? DocumentDecoder.Windows1252[letter - 0x80] : letter
                )
            );

    // The end of a tag. A > within quotes does not count.
    private static int FindTagEnd(string text, int start)
    {
        var quote = '\0';
        for (var at = start; at < text.Length; at++)
        {
            var letter = text[at];
            if (quote != 0)
                quote = letter == quote ? '\0' : quote;
            else if (letter is '"' or '\'' && text[at - 1] is '=' or ' ')
                quote = letter;
            else if (letter == '>')
                return at;
            // An unclosed quote must not hide the rest of the document.
            if (quote != 0 && letter == '<')
                break;
        }
        return text.IndexOf('>', start) is var end && end < 0 ? text.Length : end;
    }

    // The end of a document type. If the internal subset is not closed, this is remembered, so that the search is not
    // repeated.
    private static int FindDoctypeEnd(string text, int start, ref bool subsetEnds)
    {
        var subset = 0;
        for (var at = start; at < text.Length && subsetEnds; at++)
        {
            if (text[at] == '[')
                subset++;
            else if (text[at] == ']')
                subset--;
            else if (text[at] == '>' && subset <= 0)
                return at + 1;
        }
        // The internal subset is not closed. Continue after the end of the first tag.
        subsetEnds = false;
        return text.IndexOf('>', start) is var end && end < 0 ? text.Length : end + 1;
    }

    private static (string Name, Dictionary<string, string> Attributes) ParseTag(string tag)
    {
        var at = 0;
        while (at < tag.Length && !char.IsWhiteSpace(tag[at]))
            at++;
        var name = tag[..at];
        if (at == tag.Length)
            return (name, NoAttributes);
        var attributes = new Dictionary<string, string>();
        while (at < tag.Length)
        {
            while (at < tag.Length && (char.IsWhiteSpace(tag[at]) || tag[at] is '/' or '"' or '\''))
                at++;
            var start = at;
            while (at < tag.Length && tag[at] != '=' && !char.IsWhiteSpace(tag[at]))
                at++;
            var key = tag[start..at];
            while (at < tag.Length && char.IsWhiteSpace(tag[at]))
                at++;
            if (at >= tag.Length || tag[at] != '=')
                continue;
            at++;
            while (at < tag.Length && char.IsWhiteSpace(tag[at]))
                at++;
            if (at >= tag.Length)
                break;
            int end;
            if (tag[at] is '"' or '\'' && tag.IndexOf(tag[at], at + 1) is var closed && closed > 0)
                (start, end) = (at + 1, closed);
            else
            {
                start = at;
                for (end = at; end < tag.Length && !char.IsWhiteSpace(tag[end]); end++) { }
            }
            if (key.Length > 0 && attributes.Count < 100)
                attributes.TryAdd(key, Decode(tag[start..end]));
            at = end + 1;
        }
        return (name, attributes);
    }

    private readonly record struct OpenElement(XElement Element, string Name, Dictionary<string, string> Prefixes);
}
