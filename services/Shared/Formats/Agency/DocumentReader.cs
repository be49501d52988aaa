using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Pages;
using Broadsheet.Formats.SavedText;
using Broadsheet.Formats.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// Reads documents from the API and from files. The format follows from the content; the media type is used only if
/// that is ambiguous. Unknown formats are refused with a reason and never read as a saved page.
/// </summary>
public static partial class DocumentReader
{
    private const int MaxNoticeLines = 8;

    // Elements with which a page, or a part of one, begins.
    private static readonly HashSet<string> HtmlElements = new(StringComparer.OrdinalIgnoreCase)
    {
        "html",
        "head",
        "body",
        "main",
        "article",
        "section",
        "div",
        "p",
        "h1",
        "h2",
    };

    /// <summary>Reads the articles of a document.</summary>
    /// <param name="content">The document.</param>
    /// <param name="contentType">Media type, as the sender or the file's name gives it.</param>
    /// <param name="address">Address of a saved page, if it is known.</param>
    /// <param name="now">Present time, against which a page's dates are checked.</param>
    public static Result<AgencyDocument> Read(
        byte[] content,
        string? contentType,
        Uri? address = null,
        DateTimeOffset? now = null
    )
    {
        if (ForeignFormat.FindBinary(content) is { } binary)
            return binary;
        var text = DocumentDecoder.Decode(content, contentType);
        if (TelegramReader.IsTelegram(text) || Archive.DetectText(text) is not null)
            return AgencyDocument.Read(text);
        var type = contentType?.Split(';')[0].Trim().ToLowerInvariant() ?? "";
        if (type == "message/rfc822" || EmailReader.IsEmail(text))
            return EmailReader.FindSavedPage(content) is var (page, pageType, pageAddress)
                ? Read(page, pageType, pageAddress, now)
                : EmailReader.Read(content);
        var first = text.AsSpan().TrimStart('\uFEFF').TrimStart() is [var letter, ..] ? letter : '\0';
        // A headline may begin with a name in angle brackets.
        if (
            first == '<'
            && !IsData(type)
            && !TitleText.IsMarkup(text)
            && text.Split('\n', 3, StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
                is [_, [not '<', ..], ..]
                    or [[.., not '>'], _, ..]
        )
            first = '\0';
        var mayBeData = IsData(type) && (first == '[' || text.Contains('<'));
        if (first is not ('<' or '{') && !mayBeData && ForeignFormat.FindText(text) is { } foreign)
            return foreign;
        if (type is "text/html" or "application/xhtml+xml" || (first == '<' && IsHtml(text)))
            return HtmlPageReader
                .Read(content, contentType, address, now)
                .Then<ArticleDraft>(draft =>
                    EmbargoNotice.HasWord(text) ? draft.AddOtherTexts(FindHeadLines(text, draft.Headline)) : draft
                )
                .Then<AgencyDocument>(ToDocument);
        // A saved page may begin with "[Photo]".
        return first is '<' or '{' || IsData(type) || (first == '[' && LenientJsonObject.ParseList(text).Ok)
            ? AgencyDocument.Read(text)
            : SavedTextReader
                .Read(text)
                .Then<ArticleDraft>(draft =>
                    draft.AddOtherTexts(text.Split('\n', MaxNoticeLines + 1).Take(MaxNoticeLines))
                )
                .Then<AgencyDocument>(ToDocument);
    }

    // A press release has its embargo near the headline. These are the lines of a page round it.
    private static IEnumerable<string> FindHeadLines(string html, string? headline)
    {
        if (HtmlCleaner.Parse(html) is not { Ok: true, Value.Body: { } body })
            return [];
        var lines = PageNode
            .FromElement(body)
            .SelfAndDescendants()
            .Where(node => node.Line.Length > 0)
            .Select(node => node.Line)
            .ToList();
        return lines.Skip(lines.FindIndex(line => line == headline) - MaxNoticeLines / 2).Take(MaxNoticeLines);
    }

    /// <summary>Describes a document in an unsupported format; null for others.</summary>
    public static Problem? FindForeignFormat(byte[] content) =>
        ForeignFormat.FindBinary(content) ?? ForeignFormat.FindText(DocumentDecoder.Decode(content, null));

    private static bool IsData(string type) =>
        type != "application/xhtml+xml"
        && (type.EndsWith("xml", StringComparison.Ordinal) || type.EndsWith("json", StringComparison.Ordinal));

    private static bool IsHtml(string text) =>
        FirstElement().Match(text[..Math.Min(text.Length, 10_000)]) is { Success: true } first
        && HtmlElements.Contains(first.Groups["name"].Value);

    private static Result<AgencyDocument> ToDocument(ArticleDraft page) =>
        new AgencyDocument([page with { IsSavedPage = true }], []);

    [GeneratedRegex(
        @"\A(?:[\s\uFEFF]|<\?[^>]*>|<!--.*?-->|<!doctype[^>]*>)*<(?<name>[a-z][\w.:-]*)",
        RegexOptions.IgnoreCase | RegexOptions.Singleline,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex FirstElement();
}
