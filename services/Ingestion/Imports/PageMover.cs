using Broadsheet.Contracts;
using Broadsheet.Publication;
using Broadsheet.Publication.Pages;
using Broadsheet.Site;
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
    /// <summary>The pages that stand at one of these old URLs by an import's choice, and not by an editor's.</summary>
    public async Task<List<ImportedItem>> ListInTheWayAsync(
        IEnumerable<ImportedItem> pages,
        IReadOnlySet<string> oldKeys,
        CancellationToken cancellation
    )
    {
        var found = new List<ImportedItem>();
        foreach (var page in pages.Where(page => page.OldUrl is not null && oldKeys.Contains(ToUrlKey(page.Path!))))
        {
            var redirect = await records.FindAsync(SiteRecordKinds.Redirect, page.OldUrl!, cancellation);
            if (redirect?.Read<RedirectRule>()?.To == StaticPage.GetUrl(page.Path!))
                found.Add(page);
        }
        return found;
    }

    public async Task MoveAsync(PageMove move, CancellationToken cancellation)
    {
        // If it fails, the page stays, and the report lists the old URL that it hides.
        await editor.SaveAsync(PageKeys.ToId(move.From), new() { Path = move.To }, null, null, cancellation);
        if ((await records.FindAsync(SiteRecordKinds.Page, move.To, cancellation))?.Json is null)
            return;
        await records.ChangeAsync<RedirectRule>(
            SiteRecordKinds.Redirect,
            ToUrlKey(move.From),
            rule => rule?.To == StaticPage.GetUrl(move.To) ? HandOver(rule) : rule,
            null,
            cancellation
        );
        await imported.ChangeAsync(move.Id, page => page with { Path = move.To }, cancellation);

        // An import adds no rule where one was removed. A post needs none, since it knows its old URLs.
        RedirectRule? HandOver(RedirectRule rule) =>
            move.Heir is null ? null : rule with { To = StaticPage.GetUrl(move.Heir) };
    }

    public static string ToUrlKey(string pageKey) => FormerUrl.ToKey(StaticPage.GetUrl(pageKey))!;
}
