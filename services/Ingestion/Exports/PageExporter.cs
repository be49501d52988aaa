using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site;
using Broadsheet.Site.Settings;
using Broadsheet.Site.Urls;

namespace Broadsheet.Ingestion.Exports;

/// <summary>Turns static pages into pages of WordPress.</summary>
/// <param name="site">The site's settings.</param>
/// <param name="records">Has their groups of translations.</param>
/// <param name="media">Copies their files.</param>
/// <param name="output">Gets the pages. Each must come after those above it.</param>
internal sealed class PageExporter(SiteOptions site, SiteRecords records, ExportMedia media, ExportOutput output)
{
    public async Task AddAsync(StaticPageReport page, CancellationToken cancellation)
    {
        var links = site.GetAddresses().Links;
        var pictures = (page.Pictures ?? []).Select(links.Update).ToList();
        var text = links.Update(page.Body ?? "");
        var ids = pictures.Select(picture => picture.MediaId).OfType<string>().Concat(LinkedDocument.ListIds(text));
        var item = Describe(page);
        var urlsById = await media.CopyAsync(ids, item.Label, cancellation);
        var body = new ExportBody(site, page.Language, urlsById, hasFeaturedImage: !page.IsDraft);
        item = item with { Content = body.WritePage(text, pictures) };
        var lead = body.FindUrl(body.FindLead(text, pictures));
        var group = new ExportAttachments(output.Ids).AddTo(item, urlsById.Values, body.MapUrls(pictures), lead);
        await output.AddAsync(group, cancellation);
        output.Status = output.Status with { Pages = output.Status.Pages + 1 };
        if (page.IsDraft)
            await output.NoteAsync(item.Label, "a draft, because it is unpublished.");
        else
            await AddUrlsAsync(page, item);
    }

    private static string GetKey(string path) => "page " + path;

    private static IEnumerable<string> ListParentPaths(string path)
    {
        var segments = path.Split('/');
        return Enumerable.Range(1, segments.Length - 1).Select(count => string.Join('/', segments.Take(count)));
    }

    // WordPress makes a page's path of its parents, and here a level may have no page.
    private async Task AddUrlsAsync(StaticPageReport page, ExportItem item)
    {
        var levels = ListParentPaths(page.Path).Where(parent => output.Ids.Contains(GetKey(parent))).Append(page.Path);
        output.Redirects.Paths.AddUrl(string.Concat(levels.Select(path => "/" + Wxr.EncodeSlug(path.Split('/')[^1]))));
        await output.Redirects.AddMoveAsync(page.Url, $"/?page_id={item.Id}");
    }

    private ExportItem Describe(StaticPageReport page)
    {
        var id = output.Ids.GetId(GetKey(page.Path));
        var parent = ListParentPaths(page.Path).Select(GetKey).LastOrDefault(output.Ids.Contains);
        var status = page.IsDraft ? ExportItem.Draft : ExportItem.Public;
        // A Markdown file has no date. A fixed one lets WordPress recognise the page in a later export.
        return new(id, "page", status, page.Title, page.Updated ?? DateTimeOffset.UnixEpoch)
        {
            Link = site.AddressOf(page.Url),
            Slug = page.Path.Split('/')[^1],
            Excerpt = page.Standfirst,
            ParentId = parent is null ? 0 : output.Ids.GetId(parent),
            Order = page.Order,
            Fields =
            [
                .. ExportFields.ForSearch(page.MetaTitle, page.MetaDescription, page.CanonicalUrl, page.NoIndex),
                (ExportFields.Language, page.Language),
                (
                    ExportFields.TranslationGroup,
                    records.Find<StaticPage>(SiteRecordKinds.Page, page.Path)?.TranslationGroup
                ),
            ],
        };
    }
}
