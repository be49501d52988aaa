using System.Text;
using System.Text.Json;
using Broadsheet.Formats.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// Joins the two files of an AP story. The JSON has the item id, status, embargo and expiry. The NITF has the text but
/// no id, so it is recognised by its headline and time, or by the name of its file.
/// </summary>
public static class ApMediaPairs
{
    /// <summary>A file, with the texts of other files added to its items.</summary>
    /// <param name="Path">Path of the file.</param>
    /// <param name="Content">The document to read.</param>
    /// <param name="TextPaths">The NITF files that it includes.</param>
    /// <param name="IsHalf">Whether a story in it lacks its other file.</param>
    public sealed record JoinedFile(string Path, byte[] Content, IReadOnlyList<string> TextPaths, bool IsHalf);

    private sealed record Story(string Path, string Xml, string? Headline, DateTimeOffset? Issued);

    /// <summary>Splits files into batches, keeping together those whose names differ only by extension.</summary>
    public static IEnumerable<T[]> SplitIntoBatches<T>(IEnumerable<T> files, Func<T, string> getPath, int size) =>
        files
            .GroupBy(file => GetStem(getPath(file)))
            .Chunk(size)
            .Select(groups => groups.SelectMany(group => group).ToArray());

    /// <summary>All files in their order, except the texts that have become part of another.</summary>
    public static IReadOnlyList<JoinedFile> Join(IReadOnlyList<(string Path, byte[] Content)> files)
    {
        var stories = files.Select(file => ReadStory(file.Path, file.Content)).OfType<Story>().ToList();
        var joined = files.Select(file => AddTexts(file.Path, file.Content, stories)).ToList();
        var included = joined.SelectMany(file => file.TextPaths).ToHashSet();
        return joined.FindAll(file => !included.Contains(file.Path));
    }

    private static JoinedFile AddTexts(string path, byte[] content, List<Story> stories)
    {
        if (
            content.AsSpan().IndexOf("\"altids\""u8) < 0
            || LenientJsonObject.Parse(DocumentDecoder.Decode(content, null))
                is not { Ok: true, Value: { IsTruncated: false } root }
            || root.Has("nitf")
        )
            return new(path, content, [], stories.Exists(story => story.Path == path));
        var items = ApMediaReader.FindItems(root);
        var (entries, texts, isHalf) = (new List<string>(), new List<string>(), false);
        foreach (var item in items)
        {
            var headline = HtmlCleaner.ExtractText(item.Text("headline"));
            var story = stories.Find(story => items.Count == 1 && GetStem(story.Path) == GetStem(path))
                ?? new[] { "versioncreated", "firstcreated" }
                    .Select(name => DateParser.Parse(item.Text(name)))
                    .SelectMany(time => stories.Where(story => story.Headline == headline && story.Issued == time))
                    .FirstOrDefault();
            var json = item.Element.GetRawText();
            entries.Add(story is null ? json : $"{{\"nitf\":{JsonSerializer.Serialize(story.Xml)},{json[1..]}");
            if (story is not null)
                texts.Add(story.Path);
            else
                isHalf |= ApMediaReader.LacksText(item);
        }
        var document =
            texts.Count == 0 ? content : Encoding.UTF8.GetBytes($"{{\"items\":[{string.Join(',', entries)}]}}");
        return new(path, document, texts, isHalf);
    }

    private static Story? ReadStory(string path, byte[] content)
    {
        if (content.AsSpan().IndexOf("<nitf"u8) < 0)
            return null;
        var xml = DocumentDecoder.Decode(content, null);
        return
            xml.AsSpan().TrimStart('\uFEFF').TrimStart() is ['<', ..]
            && LenientXmlParser.Parse(xml) is { Ok: true, Value: { Name.LocalName: "nitf" } nitf }
            && XmlElements.FindDescendant(nitf, "doc-id") is var id
            && XmlElements.GetAttribute(id, "regsrc") == "AP"
            && XmlElements.GetAttribute(id, "id-string") is null
            ? new Story(
                path,
                xml,
                XmlElements.GetText(XmlElements.FindDescendant(nitf, "hl1")),
                DateParser.Parse(XmlElements.GetAttribute(XmlElements.FindDescendant(nitf, "date.issue"), "norm"))
            )
            : null;
    }

    private static string GetStem(string path) => Path.ChangeExtension(path, null);
}
