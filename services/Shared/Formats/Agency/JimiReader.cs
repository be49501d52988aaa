using System.Globalization;
using System.Xml.Linq;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// Reads an item of the Canadian Press in the XML of its system Jimi: <c>Publish</c> with a <c>ContentItem</c>, whose
/// text is HTML that is written as text.
/// </summary>
internal static class JimiReader
{
    // Stands where no time is set.
    private const string NoTime = "0001-01-01";

    /// <summary>Whether an element is such an item.</summary>
    public static bool IsItem(XElement root) =>
        root.Name.LocalName == "Publish" && XmlElements.FindChild(root, "ContentItem") is not null;

    /// <summary>Reads an item, or explains why it is not an article.</summary>
    public static Result<ArticleDraft> Read(XElement root) =>
        // Embargoes are in Toronto's time, without a zone.
        SourcePlace.Assume(SourcePlace.FindByTimeZone("America/Toronto"), () => ReadItem(root));

    private static Result<ArticleDraft> ReadItem(XElement root)
    {
        var item = XmlElements.FindChild(root, "ContentItem")!;
        // The slug stays the same in all versions of a story.
        if ((ReadText(item, "SystemSlug") ?? ReadText(item, "FileName")) is not { } guid)
            return new Problem("SystemSlug: every ContentItem needs one; the same slug is the same article.");

        var headline = ReadText(item, "Headline") ?? ReadText(item, "Headline2");
        var draft = new ArticleDraft
        {
            Guid = guid,
            Headline = headline,
            Bylines = BylineParser.ParseNames(ReadText(item, "Byline")),
            Dateline = ReadText(item, "City"),
            Topics = [.. Split(ReadText(item, "IndexCode")), .. Split(ReadText(item, "Keyword"))],
            // In UTC, unlike the other times.
            FirstPublished = ReadTime(root, "PublishDateTime") is { } time ? DateParser.Parse(time + "Z") : null,
            Updated = DateParser.Parse(ReadTime(item, "UpdatedDateTime")),
            Agency = "CP",
            Urgency = int.TryParse(ReadText(item, "RankingValue"), CultureInfo.InvariantCulture, out var urgency)
                ? urgency
                : null,
            Language = ReadText(item, "Language") == "2" ? "fr-CA" : "en-CA",
            SourceName = ReadText(item, "Source") is null or "CP" ? "The Canadian Press" : ReadText(item, "Source"),
            Rights = ReadText(item, "Copyright"),
        }
            .AddEmbargo("EmbargoTime", ReadTime(item, "EmbargoTime"))
            .AddEditorNotes(ReadText(item, "EditorNote"), ReadText(item, "UpdateNote"));
        if (ReadText(item, "ContentType")?.ToLowerInvariant() is "photo" or "picture" or "graphic")
            return ReadPhoto(item, draft);
        return XmlElements.FindChild(item, "ContentText") is { } text && !string.IsNullOrWhiteSpace(text.Value)
            ? draft with
            {
                Body = AgencyText.ToHtml(text.Value),
            }
            : new Problem("ContentText: the ContentItem has no text, so there is nothing to publish.");
    }

    // The file lies beside the document.
    private static Result<ArticleDraft> ReadPhoto(XElement item, ArticleDraft draft)
    {
        if ((ReadText(item, "ViewFile") ?? ReadText(item, "ContentRef")) is not { } file)
            return new Problem("ViewFile: the photo names no file, so there is nothing to show.");
        var caption = ReadText(item, "EnglishCaption") ?? ReadText(item, "DirectoryText");
        return AgencyText.WithCaptionAsBody(
            draft with
            {
                Bylines = [],
                Pictures =
                [
                    new Picture
                    {
                        Address = file,
                        Caption = caption,
                        Credit = PictureCreditParser.CleanName(ReadText(item, "Byline") ?? ReadText(item, "Credit")),
                    },
                ],
            },
            caption
        );
    }

    private static string? ReadTime(XElement item, string name) =>
        ReadText(item, name) is { } time && !time.StartsWith(NoTime, StringComparison.Ordinal) ? time : null;

    private static string[] Split(string? names) =>
        names?.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries) ?? [];

    private static string? ReadText(XElement item, string name) =>
        XmlElements.GetText(XmlElements.FindChild(item, name));
}
