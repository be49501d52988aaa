using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Newsroom.Articles;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.Library;
using Broadsheet.Site;
using Broadsheet.Site.Fronts;
using Broadsheet.Site.Pictures;
using Broadsheet.Text;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>Finds what publishing a draft means for the site's fronts, sections, rights and translations.</summary>
internal sealed partial class SiteChecklist(
    SiteRecords records,
    PictureRules rules,
    KnownSections sections,
    IngestionClient api,
    IOptions<SiteOptions> site,
    UiText text,
    TimeProvider time
)
{
    private const int MaxTranslations = 30;
    private const int MaxRelated = 100;
    private const int MaxFiles = 100;

    public IEnumerable<ChecklistItem> Check(Draft draft)
    {
        var ended = records
            .List<PictureRule>(SiteRecordKinds.Picture)
            .Keys.Count(id => rules.HasEnded(id) && draft.Article.Contains(id, StringComparison.Ordinal));
        if (ended > 0)
            yield return new(text["check.endedRights", ended], null, false);
        var article = DraftArticle.Parse(draft.Article);
        if (ReadExpiry(draft) <= time.GetUtcNow())
            yield return new(text["check.expired"], "unpublishAt", true);
        if (DraftArticle.GetText(article["canonicalUrl"]) is { } url && WebAddress.Resolve(url) is null)
            yield return new(text["check.canonicalUrl"], "canonicalUrl", true);
        if (draft.ArticleId is null)
            yield break;
        foreach (var (id, slot) in SlotHeadlines.List(records, draft.ArticleId, time.GetUtcNow()))
            yield return new(
                text["check.frontHeadline", ("front", FrontLinks.GetName(id, text)), ("headline", slot.Headline)],
                null,
                false
            );
        if (draft.Origin is { } origin && KeepsMetaTitle(DraftArticle.Parse(origin.Article), article))
            yield return new(text["check.metaTitle", DraftArticle.GetText(article["metaTitle"])], "metaTitle", false);
    }

    /// <summary>Warns of a language in which the site has no edition.</summary>
    public IEnumerable<ChecklistItem> CheckLanguage(string language)
    {
        if (language == "und" || Translations.HasEdition(site.Value, language))
            return [];
        var message = text[
            "check.noEdition",
            ("language", Translations.Name(language)),
            ("edition", Translations.Name(site.Value.Language))
        ];
        return [new(message, "language", false)];
    }

    /// <summary>The name of the draft's section if the site does not have it yet, else null.</summary>
    public async Task<string?> FindNewSectionAsync(Draft draft)
    {
        var names = DraftArticle.GetSection(DraftArticle.Parse(draft.Article));
        var isAsBefore =
            draft.Origin is { } origin
            && names.SequenceEqual(DraftArticle.GetSection(DraftArticle.Parse(origin.Article)));
        return !isAsBefore && !draft.IsPage && await sections.IsNewAsync(names) ? draft.Section : null;
    }

    /// <summary>The time at which the draft's article is to be unpublished; null if it has none.</summary>
    public DateTimeOffset? ReadExpiry(Draft draft) =>
        DraftArticle.GetText(DraftArticle.Parse(draft.Article)["unpublishAt"]) is { } typed
            ? WallTime.Parse(typed, site.Value.FindZone())
            : null;

    /// <summary>The embargo of the article that a new draft translates; null if there is none.</summary>
    public async Task<DateTimeOffset?> FindOriginalEmbargoAsync(Draft draft) =>
        draft is { ArticleId: null, IsPage: false, OriginalId: { } id }
        && (await api.Articles.FindAsync(id)).Value is { State: ArticleStates.Embargoed } original
            ? original.ReadArticle()!.Embargo
            : null;

    /// <summary>Warns a duplicate that it may have words that were taken back, or are not out yet.</summary>
    public async Task<List<ChecklistItem>> CheckCopyAsync(Draft draft)
    {
        if (draft is not { ArticleId: null, CopiedArticleId: { } id })
            return [];
        var source = await api.Articles.FindAsync(id);
        if (source is { Value.State: ArticleStates.Killed } or { Problem.Status: StatusCodes.Status404NotFound })
            return [new(text["check.copyOfKilled"], null, false)];
        if (source.Value?.State == ArticleStates.Embargoed && source.Value.ReadArticle()?.Embargo is { } end)
            return [new(text["translate.embargoed", text.FormatTime(end)], null, false)];
        return source.Value?.IsRetracted() == true ? [new(text["check.copyOfRetracted"], null, false)] : [];
    }

    /// <summary>The reasons why the item that a draft duplicates waits for review.</summary>
    public async Task<IReadOnlyList<string>> ListCopiedHoldsAsync(Draft draft) =>
        draft is { ArticleId: null, CopiedArticleId: { } id }
        && (await api.Articles.FindWithContentAsync(id)).Value is { ReviewTag: not null } source
            ? source.ReadReview()?.Reasons ?? []
            : [];

    /// <summary>Stops a new translation into a language that its story has.</summary>
    public async Task<List<ChecklistItem>> CheckTakenLanguageAsync(Draft draft)
    {
        if (draft is not { ArticleId: null, OriginalId: { } id })
            return [];
        var original = await api.Articles.FindAsync(id);
        var translations = await api.Articles.ListAsync(new(MaxTranslations) { TranslationOf = id }).RequireAsync();
        var taken = translations
            .Articles.Where(other => other.State is ArticleStates.Published or ArticleStates.Embargoed)
            .Select(other => other.Language)
            .Append(original.Value?.ReadArticle()?.Language);
        var language = (string?)DraftArticle.Parse(draft.Article)["language"] ?? site.Value.Language;
        return taken.Contains(language, StringComparer.OrdinalIgnoreCase)
            ? [new(text["translate.taken"], "language", false)]
            : [];
    }

    /// <summary>Names a change of the draft's original, and the translations that the draft outdates.</summary>
    public async Task<List<ChecklistItem>> CheckTranslationsAsync(Draft draft)
    {
        var items = new List<ChecklistItem>();
        if (DraftArticle.GetOriginal(DraftArticle.Parse(draft.Article)) is { } link)
        {
            var original = await api.Articles.FindAsync(link.Id);
            var change =
                original.Problem?.Status == StatusCodes.Status404NotFound || original.Value?.State is not null
                    ? link.FindChange(original.Value?.State, original.Value?.TextVersion)
                    : null;
            if (
                original.Value?.Article?["restrictedTo"] is not null
                && DraftArticle.Parse(draft.Article)["restrictedTo"] is null
            )
                items.Add(
                    new(
                        text[draft.ArticleId is null ? "translate.inherits" : "translate.change.restricted"],
                        null,
                        false
                    )
                );
            if (draft.ArticleId is null && original.Value?.IsRetracted() == true)
                items.Add(new(text["translate.retracted"], null, false));
            // A translation that is out must stay open to corrections.
            if (change is not null)
                items.Add(
                    new(
                        text["translate.change." + change],
                        null,
                        change == ArticleStates.Killed && draft.ArticleId is null
                    )
                );
            else if (original.Value?.State == ArticleStates.Embargoed)
                items.Add(
                    new(
                        text["translate.embargoed", text.FormatTime(original.Value.ReadArticle()!.Embargo!.Value)],
                        null,
                        false
                    )
                );
        }
        if (draft.ArticleId is not null && site.Value.Editions.Count > 0)
        {
            var translations = await api
                .Articles.ListAsync(new(MaxTranslations) { TranslationOf = draft.ArticleId })
                .RequireAsync();
            foreach (var translation in translations.Articles)
                items.Add(
                    new(
                        text[
                            translation.State == ArticleStates.Embargoed ? "translate.waits" : "translate.outdates",
                            translation.Headline
                        ],
                        null,
                        false
                    )
                );
        }
        return items;
    }

    /// <summary>Names the free translations and near copies of an article that is about to be restricted.</summary>
    public async Task<List<ChecklistItem>> CheckRestrictingAsync(ArticleDetails current)
    {
        var related = await ListAsync(new(MaxRelated) { TranslationOf = current.Id });
        if (DraftArticle.GetText(current.Article!["story"]) is { } story)
            related = related.UnionBy(await ListAsync(new(MaxRelated) { Story = story }), other => other.Id);
        return
        [
            .. from other in related
            where
                other.Id != current.Id
                && other is { RestrictedTo: null, State: ArticleStates.Published or ArticleStates.Embargoed }
            let follows = other.TranslationOf == current.Id && other.Kind != ArticleKind.Live
            select new ChecklistItem(
                text[follows ? "translate.restricts" : "check.staysFree", other.Headline],
                null,
                false
            ),
        ];

        async Task<IEnumerable<ListedArticle>> ListAsync(ArticleListQuery query) =>
            (await api.Articles.ListAsync(query).RequireAsync()).Articles;
    }

    /// <summary>The files of the media library that a draft uses.</summary>
    public async Task<IReadOnlyList<MediaItem>> ListFilesAsync(Draft draft)
    {
        var ids = MediumId().Matches(draft.Article).Select(match => match.Groups[1].Value).Distinct().Take(MaxFiles);
        var found = await Task.WhenAll(ids.Select(api.Library.FindAsync));
        return [.. found.Select(result => result.Value).OfType<MediaItem>()];
    }

    /// <summary>
    /// Names the draft's recordings that may not play, and quotes the terms of its files, which begin with an agency's
    /// instructions.
    /// </summary>
    public IEnumerable<ChecklistItem> CheckFiles(IReadOnlyList<MediaItem> files)
    {
        var terms =
            from file in files
            where !string.IsNullOrWhiteSpace(file.Rights)
            group file.FileName ?? file.Id by file.Rights into names
            select new ChecklistItem(
                text["check.terms", ("name", string.Join(", ", names)), ("terms", names.Key)],
                null,
                false
            );
        return files.Select(CheckRecording).OfType<ChecklistItem>().Concat(terms);
    }

    /// <summary>Names the links to files that have been deleted since the draft got them.</summary>
    public IEnumerable<ChecklistItem> CheckDeletedFiles(Draft draft, IReadOnlyList<MediaItem> files)
    {
        var linked = LinkedDocument.ListIds((string?)DraftArticle.Parse(draft.Article)["body"] ?? "");
        var hasDeleted = files.Count < MaxFiles && linked.Except(files.Select(file => file.Id)).Any();
        return hasDeleted ? [new(text["check.deletedFile"], null, false)] : [];
    }

    // Never required: the text of breaking news must not wait for its video.
    private ChecklistItem? CheckRecording(MediaItem file)
    {
        var isReady = file.Playback is not { IsReady: false };
        if (isReady && file.Conversion?.Fault is null)
            return null;
        var message = RecordingState.Create(file, text).Message;
        return new(
            text[
                isReady ? "check.recordingFault" : "check.notReady",
                ("name", file.FileName ?? file.Id),
                ("reason", message)
            ],
            null,
            false
        );
    }

    [GeneratedRegex("(?:/media/|\"mediaId\":\")([0-9a-f]{32})", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex MediumId();

    private static bool KeepsMetaTitle(JsonObject before, JsonObject after) =>
        after["metaTitle"] is not null
        && JsonNode.DeepEquals(before["metaTitle"], after["metaTitle"])
        && !JsonNode.DeepEquals(before["headline"], after["headline"]);
}
