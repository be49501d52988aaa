using System.Xml.Linq;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Feeds;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Agency;

/// <summary>Reads NewsML-G2 (IPTC) from version 2.9: one <c>newsItem</c>, or several in a <c>newsMessage</c>.</summary>
internal static class NewsMlG2Reader
{
    /// <summary>Reads the articles of a document, with reasons for the items that were left out.</summary>
    public static Result<AgencyDocument> Read(XElement root)
    {
        var elements = IsItem(root.Name.LocalName) ? [root] : XmlElements.FindOutermost(root, IsItem).ToList();
        var (items, reasons) = (new List<NewsMlG2Item>(), new List<string>());
        if (elements.Count > FeedReader.MaxItems)
            reasons.Add(FeedReader.DescribeExcess(elements.Count));
        foreach (var element in elements.Take(FeedReader.MaxItems))
        {
            // The agency's country gives the zone of times without one.
            var agency = NewsMlG2Metadata.FindAgency(element);
            var draft = SourcePlace.Assume(agency?.Place, () =>
                ReadItem(element).Then<ArticleDraft>(draft => draft.AddOtherTexts(XmlElements.GetTexts(element)))
            );
            if (draft.Ok)
                items.Add(new NewsMlG2Item(element, draft.Value));
            else if (element.Name.LocalName != "packageItem" || elements.Count == 1)
                reasons.Add(draft.Problem.Detail);
        }
        if (items.Count == 0)
            return new Problem(
                reasons.Count > 0
                    ? reasons[0]
                    : $"The document <{PlainText.Truncate(root.Name.LocalName, 40)}> holds no news item."
            );
        items = elements.Where(element => element.Name.LocalName == "packageItem").Aggregate(items, AddPackage);
        // A picture that is killed, withheld or in doubt must not appear with its text.
        var recalled = items.FindAll(item =>
            (
                item.Draft.Status == ArticleStatus.Withdrawn
                || item.Draft.Doubts.Count > 0
                || item.Draft.EditorNotes.Any(EmbargoNotice.IsMentioned)
            ) && NewsMlG2Metadata.IsMedium(item.Element)
        );
        var drafts = NewsMlG2Media.AttachToTexts([.. items.Except(recalled)], root, reasons);
        return new AgencyDocument([.. drafts, .. recalled.Select(item => item.Draft)], reasons);
    }

    private static string? ReadStatus(XElement? itemMeta) =>
        NewsMlG2Metadata.ReadCode(XmlElements.FindChild(itemMeta, "pubStatus"))?.ToLowerInvariant();

    private static ArticleDraft AddRelease(ArticleDraft draft, XElement? itemMeta) =>
        draft
            .AddEmbargo(
                "embargoed",
                XmlElements.FindChild(itemMeta, "embargoed")?.Value ?? IdfReader.FindStart(itemMeta)
            )
            .AddStatus("pubStatus", ReadStatus(itemMeta), "usable")
            .AddEditorNotes(XmlElements.FindChildren(itemMeta, "edNote").Select(XmlElements.GetText));

    // The embargo, status and notes of a package hold for the items that it lists; for all if it names none by its id.
    private static List<NewsMlG2Item> AddPackage(List<NewsMlG2Item> items, XElement package)
    {
        ReadingBudget.ThrowIfExceeded();
        var release = SourcePlace.Assume(NewsMlG2Metadata.FindAgency(package)?.Place, () =>
            AddRelease(new ArticleDraft(), XmlElements.FindChild(package, "itemMeta"))
        );
        var ids = package.Descendants().Select(link => XmlElements.GetAttribute(link, "residref")).ToHashSet();
        var isForAll = !items.Exists(item => ids.Contains(item.Draft.Guid));
        return items.ConvertAll(item =>
            isForAll || ids.Contains(item.Draft.Guid)
                ? item with
                {
                    Draft = item.Draft.AddReleaseAround(release),
                }
                : item
        );
    }

    private static bool IsItem(string name) =>
        name is "newsItem" or "packageItem" or "conceptItem" or "knowledgeItem" or "planningItem" or "catalogItem";

    private static Result<ArticleDraft> ReadItem(XElement item)
    {
        var name = item.Name.LocalName;
        if (name != "newsItem")
            return new Problem(
                name == "packageItem"
                    ? "A packageItem only lists other items; send these, alone or in one newsMessage with it."
                    : $"A {name} is not an article; send newsItems that hold text."
            );
        var itemMeta = XmlElements.FindChild(item, "itemMeta");
        var guid = XmlElements.GetAttribute(item, "guid");
        if (guid is null)
            return new Problem("guid: every newsItem needs one; the same guid is the same article.");
        var status = ReadStatus(itemMeta);
        var isCanceled =
            status is "canceled" or "cancelled"
            || XmlElements
                .FindChildren(itemMeta, "signal")
                .Any(signal =>
                    NewsMlG2Metadata.ReadCode(signal)?.ToLowerInvariant() is "kill" or "delete" or "withdraw"
                );
        if (isCanceled || status == "withheld")
            return AgencyOrder.Create(
                guid,
                XmlElements.GetText(XmlElements.FindDescendant(item, "headline")),
                XmlElements.GetText(XmlElements.FindChild(itemMeta, "versionCreated")),
                isWithheld: !isCanceled
            ) with
            {
                SourceName = NewsMlG2Metadata.Read(item, new ArticleDraft(), null).SourceName,
            };

        var contentMeta = XmlElements.FindChild(item, "contentMeta");
        var contentSet = XmlElements.FindChild(item, "contentSet");
        var language = XmlElements.GetAttribute(XmlElements.FindChild(contentMeta, "language"), "tag")
            ?? FeedReader.FindLanguage(contentSet ?? item);
        RemoveTranslations(contentMeta, language);
        RemoveTranslations(contentSet, language);
        var inlineXml = XmlElements.FindChild(contentSet, "inlineXML");
        var nitfElement = XmlElements.FindDescendant(inlineXml, "nitf");

        var nitf =
            nitfElement is not null && NitfReader.Read(nitfElement) is { Ok: true, Value: var read }
                ? read
                : TtTextReader.Read(inlineXml) ?? IdfReader.Read(item) ?? new ArticleDraft();
        var genres = XmlElements.FindChildren(contentMeta, "genre").Concat(XmlElements.FindChildren(itemMeta, "role"));
        // A note is no standfirst.
        var notes = XmlElements
            .FindChildren(contentMeta, "description")
            .Where(description => XmlElements.GetAttribute(description, "role")?.Split(':')[^1] == "note")
            .ToList();
        notes.Remove();
        var draft = AddRelease(NewsMlG2Metadata.Read(item, nitf, language) with { Guid = guid }, itemMeta)
            .AddTypes(
                genres.SelectMany(genre => new[] { NewsMlG2Metadata.ReadCode(genre), NewsMlG2Metadata.ReadName(genre) })
            )
            .AddEditorNotes(notes.Select(XmlElements.GetText))
            .AddEditorNotes(NewsMlG2Text.FindNotes(inlineXml));
        if (nitfElement is not null && nitf is { Body: null, Status: not ArticleStatus.Withdrawn })
            draft = NitfReader.AddRelease(draft, nitfElement);
        draft = AgencyOrder.AddExpiry(
            draft,
            "expires",
            XmlElements.FindChildren(itemMeta, "expires").Select(XmlElements.GetText)
        );
        return NewsMlG2Metadata.IsMedium(item) ? NewsMlG2Media.ReadItem(item, draft) : ReadTextItem(item, draft);
    }

    private static Result<ArticleDraft> ReadTextItem(XElement item, ArticleDraft draft)
    {
        var itemMeta = XmlElements.FindChild(item, "itemMeta");
        var contentSet = XmlElements.FindChild(item, "contentSet");
        if (
            !NewsMlG2Metadata.IsClass(item, "text")
            && !NewsMlG2Metadata.IsClass(item, "composite")
            && NewsMlG2Metadata.ReadCode(XmlElements.FindChild(itemMeta, "itemClass")) is { } itemClass
        )
            return new Problem(
                $"The item is of class {PlainText.Truncate(itemClass, 40)}, which is not an article; "
                    + "send text, pictures, videos or sounds."
            );
        if (
            XmlElements.FindDescendant(contentSet, "concept") is not null
            || XmlElements.FindChild(item, "conceptSet") is not null
        )
            return new Problem(
                "The newsItem holds concepts, such as events or people, and no text; send newsItems that hold text."
            );
        draft = draft.Body is null ? NewsMlG2Text.AddBody(draft, contentSet) : draft;
        var body = draft.Body;
        draft = AgencyText.ListDescriptions(
            draft,
            XmlElements
                .FindChildren(XmlElements.FindChild(item, "contentMeta"), "description")
                .Select(XmlElements.GetText)
        );
        if (body is null && draft.Standfirst is null)
            return new Problem(
                "The newsItem holds no text: give contentSet an inlineXML or inlineData; "
                    + "content elsewhere (remoteContent) is not fetched."
            );
        return draft with
        {
            Headline = draft.Headline ?? AgencyText.CreateHeadline(body, draft.Standfirst),
            Body = body ?? HtmlCleaner.TextToHtml(draft.Standfirst!),
            Standfirst = AgencyText.ChooseStandfirst(body, draft.Standfirst),
            Pictures =
            [
                .. draft.Pictures,
                .. NewsMlG2Media.ReadPicture(item) is { } ownPicture ? [ownPicture] : Array.Empty<Picture>(),
                .. NewsMlG2Media.ReadLinkedPictures(itemMeta),
            ],
        };
    }

    // Headlines, bylines and the text itself may stand there in several languages. The article's own counts.
    private static void RemoveTranslations(XElement? parent, string? language)
    {
        foreach (var same in (parent?.Elements() ?? []).GroupBy(element => element.Name.LocalName).ToList())
        {
            var foreign = same.Where(element => NewsMlG2Metadata.IsForeign(element, language)).ToList();
            if (foreign.Count < same.Count())
                foreign.ForEach(element => element.Remove());
        }
    }
}
