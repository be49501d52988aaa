using System.Globalization;
using System.Xml.Linq;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Agency;

/// <summary>Reads an item of Ritzau (Denmark): <c>RBNews</c>, whose text is HTML that is written as text.</summary>
internal static class RitzauReader
{
    /// <summary>Reads an item, or explains why it is not an article.</summary>
    public static Result<ArticleDraft> Read(XElement item) =>
        SourcePlace.Assume(SourcePlace.FindByCountry("DK"), () => ReadItem(item));

    private static Result<ArticleDraft> ReadItem(XElement item)
    {
        // The story keeps its number in all versions; each has an id of its own.
        if ((ReadText(item, "HistID") ?? ReadText(item, "NewsID")) is not { } guid)
            return new Problem("NewsID: every RBNews needs one; the same id is the same article.");
        if (ReadText(item, "Annuleret") == "true")
            return new ArticleDraft { Guid = guid, Status = ArticleStatus.Withdrawn };

        if (ReadText(item, "content") is null)
            return new Problem("content: the RBNews has no text, so there is nothing to publish.");
        return new ArticleDraft
        {
            Guid = guid,
            Headline = ReadText(item, "headline"),
            Standfirst = ReadText(item, "subtitle"),
            Bylines = BylineParser.ParseNames(ReadText(item, "byLine")),
            Dateline = ReadText(item, "town"),
            Body = AgencyText.ToHtml(XmlElements.FindChild(item, "content")!.Value),
            Topics =
            [
                .. new[] { "SubjectKeyword", "IPTCList" }.SelectMany(list =>
                    XmlElements.FindChild(item, list)?.Elements().Select(topic => topic.Value) ?? []
                ),
            ],
            FirstPublished = DateParser.Parse(ReadText(item, "PublishDate")),

            Urgency = int.TryParse(ReadText(item, "Priority"), CultureInfo.InvariantCulture, out var urgency)
                ? urgency
                : null,
            // Press releases that it passes on are in English.
            Language = LanguageDetector.Detect(
                HtmlCleaner.ExtractText(XmlElements.FindChild(item, "content")!.Value) ?? ""
            ) ?? "da",
            SourceName = "Ritzau",
        }.AddEditorNotes(ReadText(item, "TilRedaktionen"));
    }

    private static string? ReadText(XElement item, string name) =>
        XmlElements.GetText(XmlElements.FindChild(item, name));
}
