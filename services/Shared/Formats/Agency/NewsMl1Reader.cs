using System.Xml.Linq;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Feeds;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// Reads NewsML 1.0 to 1.2 (IPTC). A <c>NewsItem</c> holds nested components; the innermost hold content: a text, or a
/// picture in several sizes. A component inherits the news lines of those round it. Agencies write the names of types
/// in upper and lower case.
/// </summary>
internal static class NewsMl1Reader
{
    private const int MaxComponents = 2_000;

    /// <summary>Reads the articles of a document, with reasons for the items that were left out.</summary>
    public static Result<AgencyDocument> Read(XElement root)
    {
        var (drafts, dropped) = (new List<ArticleDraft>(), new List<string>());
        var items = XmlElements.FindOutermost(root, name => name == "NewsItem").ToList();
        if (items.Count > FeedReader.MaxItems)
            dropped.Add(FeedReader.DescribeExcess(items.Count));
        foreach (var item in items.Take(FeedReader.MaxItems))
        {
            ReadingBudget.ThrowIfExceeded();
            var result = ReadItem(item, root);
            if (result.Ok)
                drafts.AddRange(result.Value);
            else
                dropped.Add(result.Problem.Detail);
        }
        return drafts.Count > 0 ? new AgencyDocument(drafts, dropped)
            : dropped.Count > 0 ? new Problem(dropped[0])
            : new Problem("The NewsML document holds no NewsItem; send the file that has the text.");
    }

    // The agency's country gives the zone of times without one, that of an embargo too.
    private static Result<List<ArticleDraft>> ReadItem(XElement item, XElement root)
    {
        var name = FindAgency(item, root);
        var agency = NewsAgency.Find(name);
        return SourcePlace.Assume(agency?.Place, () => ReadItem(item, agency?.Name ?? name));
    }

    private static Result<List<ArticleDraft>> ReadItem(XElement item, string? agency)
    {
        var management = XmlElements.FindChild(item, "NewsManagement");
        var guid = ReadGuid(item);
        var status = NewsMl1Component.GetFormalName(XmlElements.FindChild(management, "Status"))?.ToLowerInvariant();
        var instructions = XmlElements
            .FindChildren(management, "Instruction")
            .Select(NewsMl1Component.GetFormalName)
            .OfType<string>()
            .Select(name => name.ToLowerInvariant());
        var isKill =
            status is "canceled" or "cancelled" or "withdrawn" || instructions.Any(name => name is "delete" or "kill");
        if (isKill || status == "withheld")
            return guid is not null
                ? ReadOrders(item, guid, isKill)
                : new Problem("The item is cancelled or withheld, but names no article: give it a NewsIdentifier.");

        if (XmlElements.FindChild(item, "NewsComponent") is null)
            return new Problem(
                XmlElements.FindChild(item, "Update") is not null
                    ? "The NewsItem only updates parts of another; send the whole item again."
                    : "The NewsItem has no NewsComponent, so there is nothing to publish; send the item with its text."
            );

        var expiries = XmlElements
            .FindChildren(management, "StatusWillChange")
            .Where(change => ReadFutureStatus(change) is "canceled" or "cancelled" or "withheld")
            .Select(change => XmlElements.FindChild(change, "DateAndTime")?.Value);
        var draft = AddRelease(new ArticleDraft { Guid = guid, SourceName = agency }, item, status);
        return ReadComponents(item, AgencyOrder.AddExpiry(draft, "StatusWillChange", expiries));
    }

    // An order applies to each story of its item.
    private static List<ArticleDraft> ReadOrders(XElement item, string guid, bool isKill)
    {
        var order = AgencyOrder.Create(
            guid,
            XmlElements.GetText(XmlElements.FindDescendant(item, "HeadLine")),
            isKill ? null : XmlElements.GetText(XmlElements.FindDescendant(item, "ThisRevisionCreated")),
            isWithheld: !isKill
        );
        var texts = ReadTexts(FindComponents(item).Where(part => NewsMl1Component.FindKind(part) == NewsMl1Kind.Text));
        return
        [
            order,
            .. texts.Select((text, index) => order with { Guid = ToDraft(order, text, index).Guid }).Skip(1),
        ];
    }

    private static List<XElement> FindComponents(XElement item) =>
        [
            .. XmlElements
                .FindDescendants(item, "NewsComponent")
                .Where(component => XmlElements.FindChild(component, "ContentItem") is not null)
                .Take(MaxComponents),
        ];

    private static Result<List<ArticleDraft>> ReadComponents(XElement item, ArticleDraft draft)
    {
        var components = FindComponents(item);
        var byKind = components.ToLookup(NewsMl1Component.FindKind);
        var pictures = byKind[NewsMl1Kind.Picture]
            // A company's logo is no picture of its news, and a preview is a small copy of another one.
            .Where(component =>
                NewsMl1Component.GetRole(component) is not ("logo" or "thumbnail" or "preview" or "quicklook")
            )
            .Select(NewsMl1Media.ReadPicture)
            .Concat(byKind[NewsMl1Kind.Text].Select(NewsMl1Media.ReadPictureOfText))
            .OfType<Picture>()
            .DistinctBy(picture => picture.Address)
            .ToList();
        var videos = byKind[NewsMl1Kind.Video].Select(NewsMl1Media.ReadVideo).OfType<Video>().ToList();
        var audio = byKind[NewsMl1Kind.Audio].Select(NewsMl1Media.ReadAudio).OfType<AudioFile>().ToList();
        foreach (var component in byKind[NewsMl1Kind.Text])
            if (
                NewsMl1Component.GetRole(component) is ("note" or "sidebar" or "contact") and var role
                && HtmlCleaner.ExtractText(NewsMl1Component.ReadText(component).Value?.Body) is { } text
            )
                draft = role == "note" ? draft.AddEditorNotes(text) : draft.AddRemoval($"the {role}", text);
        var management = XmlElements.FindChild(item, "NewsManagement");
        var shared = draft with
        {
            FirstPublished = ReadTime(management, "FirstCreated"),
            Updated = ReadTime(management, "ThisRevisionCreated"),
            Urgency = ReadUrgency(management),
            Pictures = pictures,
            Videos = videos,
            Audio = audio,
        };
        var drafts = ReadTexts(byKind[NewsMl1Kind.Text]).Select((text, index) => ToDraft(shared, text, index)).ToList();
        if (drafts.Count > 0)
        {
            drafts[0] = drafts[0] with { Standfirst = drafts[0].Standfirst ?? ReadSummary(byKind[NewsMl1Kind.Text]) };
            return drafts;
        }
        if (pictures.Count + videos.Count + audio.Count == 0)
            return new Problem(
                "The NewsItem holds no text, and no picture, video or sound at an http(s) address; "
                    + "a text in another file is not fetched, so send that file."
            );
        var visual = components.First(component =>
            NewsMl1Component.FindKind(component) is NewsMl1Kind.Picture or NewsMl1Kind.Video or NewsMl1Kind.Audio
        );
        return new List<ArticleDraft>
        {
            AgencyText.WithCaptionAsBody(
                NewsMl1Component.AddLines(shared, visual),
                pictures.FirstOrDefault()?.Caption ?? videos.FirstOrDefault()?.Caption
            ),
        };
    }

    private static List<ComponentText> ReadTexts(IEnumerable<XElement> components)
    {
        var texts = components
            .Where(component => !NewsMl1Component.IsSecondary(component))
            .Select(component => (Component: component, Draft: NewsMl1Component.ReadText(component)))
            .Where(text => text.Draft.Ok && HtmlCleaner.ExtractText(text.Draft.Value.Body) is not null)
            .Select(text => new ComponentText(text.Component, text.Draft.Value!))
            .ToList();
        // Title, lead and body of one text may be components beside each other.
        var bodies = texts.Where(text => text.Role == "body").Select(text => text.Component.Parent).ToHashSet();
        var leads = texts
            .Where(text => text.Role == "lead" && bodies.Contains(text.Component.Parent))
            .ToLookup(lead => lead.Component.Parent, lead => HtmlCleaner.ExtractText(lead.Draft.Body));
        texts.RemoveAll(text => text.Role == "lead" && leads.Contains(text.Component.Parent));
        // One text in several formats or languages is one article: the first is the agency's choice.
        if (texts.Count > 1 && texts.All(text => NewsMl1Component.IsAlternative(text.Component)))
            texts = texts[..1];
        return
        [
            .. texts.Select(text =>
                text with
                {
                    Draft = text.Draft with
                    {
                        Standfirst = text.Draft.Standfirst
                            ?? PlainText.ToLine(string.Join(' ', leads[text.Component.Parent].Distinct())),
                    },
                }
            ),
        ];
    }

    private static ArticleDraft ToDraft(ArticleDraft shared, ComponentText text, int index)
    {
        var (component, content) = text;
        var draft = NewsMl1Component.AddLines(shared, component);
        return draft with
        {
            // Several stories in one item need ids of their own.
            Guid = index == 0 ? draft.Guid : $"{draft.Guid}#{NewsMl1Component.GetId(component) ?? $"{index + 1}"}",
            Headline = draft.Headline ?? content.Headline,
            Standfirst = draft.Standfirst ?? content.Standfirst,
            Bylines = draft.Bylines.Count > 0 ? draft.Bylines : content.Bylines,
            Dateline = draft.Dateline ?? content.Dateline,
            Topics = [.. draft.Topics, .. content.Topics],
            Language = draft.Language ?? content.Language,
            Rights = draft.Rights ?? content.Rights,
            FirstPublished = draft.FirstPublished ?? content.FirstPublished,
            Expires = new[] { draft.Expires, content.Expires }.Min(),
            Body = content.Body,
            // The item's pictures and videos go with its first text.
            Pictures = index == 0 ? [.. content.Pictures, .. draft.Pictures] : content.Pictures,
            Videos = index == 0 ? [.. content.Videos, .. draft.Videos] : content.Videos,
            Audio = index == 0 ? draft.Audio : [],
        };
    }

    private static string? ReadSummary(IEnumerable<XElement> components) =>
        components
            .Where(component =>
                NewsMl1Component.GetRole(component) is "abstract" or "summary" or "teaser" or "subheadline"
            )
            .Select(NewsMl1Component.ReadText)
            .Where(text => text.Ok)
            .Select(text => HtmlCleaner.ExtractText(text.Value!.Body))
            .FirstOrDefault(text => text is not null);

    // An embargo is the status Embargoed, with the moment at which it changes (StatusWillChange).
    private static ArticleDraft AddRelease(ArticleDraft draft, XElement item, string? status)
    {
        var change = XmlElements
            .FindChildren(XmlElements.FindChild(item, "NewsManagement"), "StatusWillChange")
            .FirstOrDefault(change => ReadFutureStatus(change) is null or "usable");
        draft =
            status == "embargoed" || status is not (null or "usable" or "open") && ReadFutureStatus(change) == "usable"
                ? draft.AddEmbargo("StatusWillChange", XmlElements.FindChild(change, "DateAndTime")?.Value ?? "")
                : draft.AddStatus("Status", status, "usable", "open");
        return XmlElements
            .FindDescendants(item, "nitf")
            .Aggregate(draft, (dated, nitf) => NitfReader.AddRelease(dated, nitf))
            .AddTypes(Find("NewsItemType", "Genre").Select(NewsMl1Component.GetFormalName))
            .AddEditorNotes(Find("Comment").Select(XmlElements.GetText))
            .AddEditorNotes(Find("NewsLine").Where(IsAdvisoryLine).Select(XmlElements.GetText))
            .AddOtherTexts(Find("NewsLineText", "UsageTerms").Select(line => line.Value));

        IEnumerable<XElement> Find(params string[] names) =>
            item.Descendants().Where(element => names.Contains(element.Name.LocalName));

        static bool IsAdvisoryLine(XElement line) =>
            NewsMl1Component.GetFormalName(XmlElements.FindChild(line, "NewsLineType")) == "AdvisoryLine";
    }

    private static string? ReadFutureStatus(XElement? change) =>
        NewsMl1Component.GetFormalName(XmlElements.FindChild(change, "FutureStatus"))?.ToLowerInvariant();

    // The same item keeps its guid in all revisions, so the revision at the end of a public identifier does not count.
    private static string? ReadGuid(XElement item)
    {
        var identifier = XmlElements.FindDescendant(XmlElements.FindChild(item, "Identification"), "NewsIdentifier");
        var parts = new[] { "ProviderId", "DateId", "NewsItemId" }
            .Select(name => XmlElements.GetText(XmlElements.FindChild(identifier, name)))
            .ToList();
        if (parts[2] is not null)
            return $"urn:newsml:{string.Join(':', parts.OfType<string>())}";
        var publicId = XmlElements.GetText(XmlElements.FindChild(identifier, "PublicIdentifier"));
        return publicId is not null && publicId.Split(':').Length > 5
            ? publicId[..publicId.LastIndexOf(':')]
            : publicId;
    }

    private static string? FindAgency(XElement item, XElement root) =>
        XmlElements
            .FindDescendants(item, "Provider")
            .Concat(XmlElements.FindDescendants(item, "Source"))
            .Concat(XmlElements.FindDescendants(XmlElements.FindChild(root, "NewsEnvelope"), "SentFrom"))
            .Select(party =>
                NewsMl1Component.GetFormalName(XmlElements.FindChild(party, "Party"))
                ?? NewsMl1Component.GetFormalName(party)
            )
            .Append(XmlElements.GetText(XmlElements.FindDescendant(item, "ProviderId")))
            .FirstOrDefault(name => name?.Any(char.IsLetter) == true);

    private static int? ReadUrgency(XElement? management) =>
        int.TryParse(NewsMl1Component.GetFormalName(XmlElements.FindChild(management, "Urgency")), out var urgency)
            ? urgency
            : null;

    private static DateTimeOffset? ReadTime(XElement? parent, string name) =>
        DateParser.Parse(XmlElements.GetText(XmlElements.FindChild(parent, name)));

    private sealed record ComponentText(XElement Component, ArticleDraft Draft)
    {
        public string? Role { get; } = NewsMl1Component.GetRole(Component);
    }
}
