using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text.Json;

namespace Broadsheet.Formats;

/// <summary>
/// Reads the articles of a file: JSON as for the API, an agency's document, or a saved page. The format follows from
/// the extension and the content.
/// </summary>
public static class ArticleFile
{
    /// <summary>Largest document in bytes, as a file and as the body of an API request.</summary>
    public const int MaxBytes = JsonInput.MaxBytes;

    /// <summary>Media type of JSON lines, with one article a line.</summary>
    public const string LinesMediaType = "application/x-ndjson";

    /// <summary>Extensions of the files that can be read.</summary>
    public static readonly IReadOnlySet<string> Extensions = new HashSet<string>(StringComparer.OrdinalIgnoreCase)
    {
        ".json",
        ".ndjson",
        ".jsonl",
        ".xml",
        ".nitf",
        ".html",
        ".htm",
        ".xhtml",
        ".txt",
        ".eml",
        ".rss",
        ".atom",
    };

    /// <summary>The media type under which the API accepts a file; null if its extension is unknown.</summary>
    public static string? GetMediaType(string name) =>
        Path.GetExtension(name).ToLowerInvariant() switch
        {
            ".json" => "application/json",
            ".ndjson" or ".jsonl" => LinesMediaType,
            ".xml" or ".nitf" => "application/xml",
            ".html" or ".htm" => "text/html",
            ".xhtml" => "application/xhtml+xml",
            ".txt" => "text/plain",
            ".eml" => "message/rfc822",
            ".rss" => "application/rss+xml",
            ".atom" => "application/atom+xml",
            _ => null,
        };

    /// <summary>
    /// Reads a file as a document, with the pictures in it and the reasons for items that were left out.
    /// </summary>
    /// <param name="name">Name of the file.</param>
    /// <param name="content">Content of the file.</param>
    /// <param name="timeZone">Time zone of the publication, for embargoes of its own articles.</param>
    public static Result<AgencyDocument> ReadDocument(string name, byte[] content, string? timeZone = null)
    {
        if (content.Length == 0)
            return new Problem("The file is empty.");
        // Editors on Windows also save JSON in UTF-16 or Windows-1252.
        var type = GetMediaType(name);
        if (type is LinesMediaType or "application/json")
            content = Encoding.UTF8.GetBytes(RemoveFence(DocumentDecoder.Decode(content, null)));
        if (type == LinesMediaType && !IsAgencyLines(content))
            return ReadLines(content, timeZone).Then<AgencyDocument>(drafts => new AgencyDocument(drafts, []));
        if (type == "application/json" && IsArticleJson(content))
            return ArticleRequest
                .Parse(content, timeZone)
                .Then<AgencyDocument>(article => new AgencyDocument([article.ToDraft()], []));
        // Senders name their files as they like, so the content decides.
        return type is null && DocumentDecoder.Decode(content, null).Contains('\0')
            ? DocumentReader.FindForeignFormat(content)
                ?? new Problem($"Files of this kind are not read; these are: {string.Join(' ', Extensions)}.")
            : DocumentReader.Read(content, type);
    }

    /// <summary>
    /// Whether JSON is an article as for <c>POST /api/articles</c>; otherwise it is an agency's item or a list of them.
    /// </summary>
    public static bool IsArticleJson(byte[] json)
    {
        var text = DocumentDecoder.Decode(json, null);
        return !text.AsSpan().TrimStart('\uFEFF').TrimStart().StartsWith("[")
            && !(LenientJsonObject.Parse(text) is { Ok: true, Value: var item } && AgencyDocument.IsKnownJson(item));
    }

    // JSON that was copied from a chat or a manual. With text outside the fence, the file is rejected later.
    private static string RemoveFence(string text) =>
        text.Trim() is ['`', '`', '`', .. var inside, '`', '`', '`'] && inside.IndexOf('\n') is var start and >= 0
            ? inside[start..]
            : text;

    // Agencies send their items one a line too.
    private static bool IsAgencyLines(byte[] content) =>
        LenientJsonObject.ParseOneOrLines(Encoding.UTF8.GetString(content)) is { Ok: true, Value: var items }
        && AgencyDocument.IsKnownJson(items);

    private static Result<IReadOnlyList<ArticleDraft>> ReadLines(byte[] content, string? timeZone)
    {
        var drafts = new List<ArticleDraft>();
        var lineNumber = 0;
        var text = content.AsSpan();
        foreach (var range in text.Split((byte)'\n'))
        {
            lineNumber++;
            var line = text[range].Trim(" \t\r"u8);
            if (line.IsEmpty)
                continue;
            var article = ArticleRequest.Parse(line.ToArray(), timeZone);
            if (!article.Ok)
                return new Problem($"Line {lineNumber}: {article.Problem.Detail}");
            drafts.Add(article.Value.ToDraft());
        }
        return drafts.Count > 0
            ? Result.Success<IReadOnlyList<ArticleDraft>>(drafts)
            : new Problem("The file has no line with an article.");
    }
}
