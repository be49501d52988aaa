using Broadsheet.Contracts;
using Broadsheet.Publication;
using Broadsheet.Publication.Pages;
using Broadsheet.Site.Settings;
using Broadsheet.Site.Urls;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Imports;

/// <summary>
/// Moves a page that an earlier import has put at a path which it never had, when a later file brings the item that
/// did have it. A repetition changes nothing.
/// </summary>
internal sealed class PageMover(
    DocumentCollection<ImportedItem> imported,
    SiteRecordStore records,
    StaticPageEditor editor
)
{
    /// <summary>
    /// The move that frees the path of an imported page. Unless the page is renamed, the caller chooses its new key.
    /// Null if the page had that URL itself, or if an editor has put something else there.
    /// </summary>
    public async Task<PageMove?> PlanAsync(ImportedItem item, CancellationToken cancellation)
    {
        var move = new PageMove(item.Id, item.Path!, To: "", Heir: null);
        var page = (await records.FindAsync(SiteRecordKinds.Page, move.From, cancellation))?.Read<StaticPage>();
        // It would hide the other item once it is published.
        if (page is { WasPublished: false, FormerUrls: [_, ..] })
            return move with { IsDraft = true };
        if (item.OldUrl is null || await FindTargetAsync(item.OldUrl) is not ['/', ..] target)
            return null;
        if (page is not null)
            return target == StaticPage.GetUrl(move.From) ? move : null;
        if (target != await FindTargetAsync(ToUrlKey(move.From)))
            return null;
        return move with { To = Uri.UnescapeDataString(target[1..]), IsRenamed = true };

        async Task<string?> FindTargetAsync(string key) =>
            (await records.FindAsync(SiteRecordKinds.Redirect, key, cancellation))?.Read<RedirectRule>()?.To;
    }

    public async Task MoveAsync(PageMove move, CancellationToken cancellation)
    {
#pragma warning disable BS0001 // If it fails, the page stays, and the report lists the old URL that it hides.
        await editor.SaveAsync(PageKeys.ToId(move.From), new() { Path = move.To }, null, null, cancellation);
#pragma warning restore BS0001
        if ((await records.FindAsync(SiteRecordKinds.Page, move.To, cancellation))?.Json is null)
            return;
        await records.UpdateAsync<RedirectRule>(
            SiteRecordKinds.Redirect,
            ToUrlKey(move.From),
            rule => rule?.To == StaticPage.GetUrl(move.To) ? HandOver(rule) : rule,
            cancellation
        );
        await imported.ChangeAsync(move.Id, page => page with { Path = move.To }, cancellation);

        // An import adds no rule where one was removed. A post needs none, since it knows its old URLs.
        RedirectRule? HandOver(RedirectRule rule) =>
            move.Heir is null ? null : rule with { To = StaticPage.GetUrl(move.Heir) };
    }

    public static string ToUrlKey(string pageKey) => FormerUrl.ToKey(StaticPage.GetUrl(pageKey))!;
}
