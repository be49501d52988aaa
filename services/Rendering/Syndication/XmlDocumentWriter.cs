using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using System.Xml;
using Broadsheet.Contracts;

namespace Broadsheet.Rendering.Syndication;

/// <summary>Writes XML as UTF-8, without characters that XML does not allow.</summary>
internal static partial class XmlDocumentWriter
{
    public const string AtomNamespace = "http://www.w3.org/2005/Atom";
    public const string MediaNamespace = "http://search.yahoo.com/mrss/";

    private static readonly XmlWriterSettings Settings = new()
    {
        Encoding = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false),
        Indent = true,
    };

    /// <summary>Writes a document.</summary>
    public static byte[] Write(Action<XmlWriter> content)
    {
        using var stream = new MemoryStream();
        using (var xml = XmlWriter.Create(stream, Settings))
        {
            content(xml);
            xml.WriteEndDocument();
        }
        return stream.ToArray();
    }

    /// <summary>Writes an element with text; nothing if the text is empty.</summary>
    public static void WriteText(this XmlWriter xml, string name, string? text, string? space = null)
    {
        if (text is not null && RemoveInvalid(text) is var clean && !string.IsNullOrWhiteSpace(clean))
            xml.WriteElementString(name, space, clean);
    }

    /// <summary>
    /// Writes the title of an RSS item. RSS does not define whether it is text or markup: markup characters are written
    /// as hexadecimal references, which readers take for text (rssboard.org/rss-profile#data-types-characterdata).
    /// </summary>
    public static void WriteTitle(this XmlWriter xml, string text)
    {
        xml.WriteStartElement("title");
        foreach (var part in Markup().Split(RemoveInvalid(text)))
            if (part is "&" or "<")
                xml.WriteCharEntity(part[0]);
            else
                xml.WriteString(part);
        xml.WriteEndElement();
    }

    /// <summary>Writes plain text as the description of an RSS item, which readers take for HTML.</summary>
    public static void WriteDescription(this XmlWriter xml, string text) =>
        xml.WriteText(
            "description",
            new StringBuilder(text).Replace("&", "&amp;").Replace("<", "&lt;").Replace(">", "&gt;").ToString()
        );

    /// <summary>Writes an attribute unless its value is null.</summary>
    public static void WriteAttribute(this XmlWriter xml, string name, object? value)
    {
        if (value is not null)
            xml.WriteAttributeString(name, RemoveInvalid(Convert.ToString(value, CultureInfo.InvariantCulture)!));
    }

    /// <summary>Writes an element that has only attributes, without those whose value is null.</summary>
    public static void WriteEmptyElement(
        this XmlWriter xml,
        string name,
        string? space,
        params ReadOnlySpan<(string Name, object? Value)> attributes
    )
    {
        xml.WriteStartElement(name, space);
        foreach (var (attribute, value) in attributes)
            xml.WriteAttribute(attribute, value);
        xml.WriteEndElement();
    }

    /// <summary>
    /// Removes the characters that XML 1.0 cannot represent: most control characters and unpaired surrogates.
    /// </summary>
    public static string RemoveInvalid(string text)
    {
        var clean = new StringBuilder(text.Length);
        for (var at = 0; at < text.Length; at++)
        {
            if (XmlConvert.IsXmlChar(text[at]))
                clean.Append(text[at]);
            else if (at + 1 < text.Length && char.IsSurrogatePair(text[at], text[at + 1]))
                clean.Append(text[at]).Append(text[++at]);
        }
        return clean.ToString();
    }

    [GeneratedRegex("([&<])", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Markup();
}
