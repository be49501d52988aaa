using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site;
using Broadsheet.Site.Fronts;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>Finds what publishing a draft means for the site's fronts, sections and picture rights.</summary>
internal sealed class SiteChecklist(
    SiteRecords records,
    PictureRules rules,
    IngestionClient api,
    IOptions<SiteOptions> site,
    UiText text,
    TimeProvider time
)
{
    public IEnumerable<ChecklistItem> Check(Draft draft)
    {
        var ended = records
            .List<PictureRule>(SiteRecordKinds.Picture)
            .Keys.Count(id => rules.HasEnded(id) && draft.Article.Contains(id, StringComparison.Ordinal));
        if (ended > 0)
            yield return new(text["check.endedRights", ended], null, false);
        if (draft.ArticleId is null)
            yield break;
        foreach (var (id, front) in records.List<Front>(SiteRecordKinds.Front))
        foreach (var headline in ListOwnHeadlines(front, draft.ArticleId))
            yield return new(
                text[
                    "check.frontHeadline",
                    id == FrontId.ForHome("") ? text["fronts.home"] : "/" + FrontId.GetAddress(id),
                    headline
                ],
                null,
                false
            );
    }

    /// <summary>The name of the draft's section if the site does not have it yet, else null.</summary>
    public async Task<string?> FindNewSectionAsync(Draft draft)
    {
        var names = DraftArticle.GetSection(DraftArticle.Parse(draft.Article));
        var isAsBefore =
            draft.Origin is { } origin
            && names.SequenceEqual(DraftArticle.GetSection(DraftArticle.Parse(origin.Article)));
        if (names is [] || isAsBefore)
            return null;
        var path = SectionLimit.ToPath(site.Value.GetTaxonomy().Resolve(TermKind.Section, names));
        return
            path != DraftArticle.DefaultSectionPath
            && (await api.Terms(TermKind.Section).FindAsync(TermReport.ToId(path))).Problem?.Status
                == StatusCodes.Status404NotFound
            ? draft.Section
            : null;
    }

    private IEnumerable<string> ListOwnHeadlines(Front front, string articleId)
    {
        var now = time.GetUtcNow();
        return front
            .Planned.Where(planned => planned.At > now)
            .SelectMany(planned => planned.Slots)
            .Concat(front.GetSlots(now))
            .Where(slot => slot.ArticleId == articleId && !(slot.Until <= now))
            .Select(slot => slot.Headline)
            .OfType<string>()
            .Distinct();
    }
}
