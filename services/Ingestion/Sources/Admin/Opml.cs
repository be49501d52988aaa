using System.Globalization;
using System.Text;
using System.Xml.Linq;
using Broadsheet.Contracts;
using Broadsheet.Formats;
using Broadsheet.Formats.Text;
using Broadsheet.Text;

namespace Broadsheet.Ingestion.Sources.Admin;

/// <summary>Lists of feeds in the format of feed readers: OPML 2.0 (opml.org/spec2.opml).</summary>
internal static class Opml
{
    private const int MaxOutlines = 10_000;
    private const int MaxFolderDepth = 20;

    /// <summary>
    /// Sources as OPML. Section and language use attributes of the specification that feed readers ignore.
    /// </summary>
    public static string Write(string title, IEnumerable<FeedSource> sources, DateTimeOffset now)
    {
        var outlines = sources.Select(source => new XElement(
            "outline",
            new XAttribute("type", "rss"),
            new XAttribute("text", source.Name),
            new XAttribute("title", source.Name),
            new XAttribute("xmlUrl", source.Address),
            source.Section.Count > 0
                ? new XAttribute(
                    "category",
                    "/" + string.Join('/', source.Section.Select(name => name.Replace('/', ' ')))
                )
                : null,
            source.Language is { } language ? new XAttribute("language", language) : null
        ));
        var document = new XDocument(
            new XElement(
                "opml",
                new XAttribute("version", "2.0"),
                new XElement(
                    "head",
                    new XElement("title", title),
                    new XElement("dateCreated", now.ToString("R", CultureInfo.InvariantCulture))
                ),
                new XElement("body", outlines)
            )
        );
        return "<?xml version=\"1.0\" encoding=\"utf-8\"?>\n" + document + "\n";
    }

    /// <summary>
    /// The feeds of a document as sources, read as leniently as a feed. Without a category, a feed gets its folder as
    /// section.
    /// </summary>
    public static Result<IReadOnlyList<SourceSettings>> Read(byte[] content)
    {
        var text = DocumentDecoder.Decode(content, null);
        if (!text.Contains("<opml", StringComparison.OrdinalIgnoreCase))
            return new Problem("The document is not OPML, which begins with <opml version=\"2.0\">.").WithCode(
                "source.opml"
            );
        var parsed = LenientXmlParser.Parse(EscapeMarkupInValues(text));
        if (!parsed.Ok)
            return parsed.Problem;
        var (settings, folderNames) = (new List<SourceSettings>(), new Dictionary<XElement, string?>());
        foreach (var outline in parsed.Value.Descendants().Where(IsOutline))
        {
            if (FindUrl(outline) is not { } url)
            {
                folderNames[outline] = FindName(outline);
                continue;
            }
            var folders = outline.Ancestors().Select(folderNames.GetValueOrDefault).OfType<string>().Reverse().ToList();
            if (settings.Count == MaxOutlines || folders.Count > MaxFolderDepth)
                return new Problem(
                    $"The list has more than {MaxOutlines:N0} feeds, or folders more than {MaxFolderDepth} deep; "
                        + "send it in parts.",
                    StatusCodes.Status413PayloadTooLarge
                ).WithCode("splitFile", ("count", MaxOutlines));
            settings.Add(
                new SourceSettings
                {
                    Name = FindName(outline) ?? url,
                    Address = url,
                    Language = LanguageTags.ToCanonical(FindAttribute(outline, "language")),
                    Section = GetSection(FindAttribute(outline, "category"), folders),
                }
            );
        }
        return LenientXmlParser.IsTruncated(parsed.Value)
                ? new Problem(
                    "The list breaks off before its end, or is too long. Export it again, or in parts."
                ).WithCode("damagedFile")
            : folderNames.Count > 0 && settings.Count == 0
                ? new Problem("The list has no feed: no outline has the attribute xmlUrl.").WithCode("source.opml")
            : Result.Success<IReadOnlyList<SourceSettings>>(settings);
    }

    // Exporters copy a feed's description into an attribute, with its HTML and quotes. So a start tag reaches to the
    // last quote and bracket before the next tag of OPML.
    private static string EscapeMarkupInValues(string text)
    {
        var (escaped, tag) = (new StringBuilder(text.Length), new StringBuilder());
        foreach (var (index, part) in text.Split('<').Index())
        {
            var name = part.AsSpan().TrimStart('/');
            var isOutline = name.StartsWith("outline", StringComparison.OrdinalIgnoreCase);
            if (isOutline || part.StartsWith("/body", StringComparison.OrdinalIgnoreCase) || name is ['!', ..])
                Flush();
            (tag.Length > 0 || (isOutline && part[0] != '/') ? tag : escaped).Append(index > 0 ? "<" : "").Append(part);
        }
        Flush();
        return escaped.ToString();

        void Flush()
        {
            var whole = tag.ToString().TrimEnd();
            escaped.Append(
                whole is ['<', .. var inside, '>'] && inside.TrimEnd('/', ' ') is [.., '"' or '\'']
                    ? $"<{inside.Replace("<", "&lt;").Replace(">", "&gt;")}>"
                    : whole
            );
            tag.Clear();
        }
    }

    private static bool IsOutline(XElement element) =>
        element.Name.LocalName.Equals("outline", StringComparison.OrdinalIgnoreCase);

    // In an outline of another type, url is a link to a page or to another list.
    private static string? FindUrl(XElement outline) =>
        FindAttribute(outline, "xmlUrl")
        ?? (
            FindAttribute(outline, "type")?.ToLowerInvariant() is "rss" or "atom" ? FindAttribute(outline, "url") : null
        );

    private static string? FindName(XElement outline) =>
        FindAttribute(outline, "title") ?? FindAttribute(outline, "text");

    private static string? FindAttribute(XElement outline, string name) =>
        outline
            .Attributes()
            .Where(attribute => attribute.Name.LocalName.Equals(name, StringComparison.OrdinalIgnoreCase))
            .Select(attribute => attribute.Value.Trim())
            .FirstOrDefault(value => value.Length > 0);

    private static IReadOnlyList<string> GetSection(string? category, List<string> folders) =>
        category?.Split(',')[0].Trim('/', ' ') is { Length: > 0 } path
            ? [.. path.Split('/', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)]
            : folders;
}
