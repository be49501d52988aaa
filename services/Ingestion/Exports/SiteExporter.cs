using Broadsheet.Clients.Audience;
using Broadsheet.Clients.Comments;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Clients.Rendering;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Publication.Library;
using Broadsheet.Publication.Pages;
using Broadsheet.Publication.Redirects;
using Broadsheet.Site;
using Broadsheet.Site.Comments;
using Broadsheet.Site.Pictures;
using Broadsheet.Site.Urls;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Exports;

/// <summary>Reads everything that an export has from the modules that keep it, a page at a time.</summary>
internal sealed class SiteExporter(
    SiteExportClient storage,
    MediaClient files,
    RenderingServiceClient rendering,
    AudienceClient audience,
    CommentsClient comments,
    WaitingTexts waiting,
    StaticPageEditor pages,
    MediaLibrary library,
    MediaCatalog catalog,
    RedirectExporter redirects,
    PictureRules rules,
    SiteRecords records,
    IOptions<SiteOptions> site,
    IConfiguration configuration
)
{
    private const int LibraryPageSize = 500;

    private static readonly TimeSpan ListTimeout = TimeSpan.FromMinutes(30);

    /// <exception cref="OutageException">A service is down.</exception>
    public async Task WriteAsync(ExportTar tar, ExportOutput output, CancellationToken cancellation)
    {
        // Each service is asked before the first byte is sent, so that an outage gets a clear response.
        var first = await storage.ReadArticlesAsync(null, cancellation).RequireAsync();
        var markdown = await rendering.ListPageFilesAsync(cancellation).RequireAsync();
        await waiting.RequireNewsroomAsync(cancellation);
        output.Status = output.Status with { Total = first.Total ?? 0 };
        if (configuration.HasAudience())
        {
            await CopyListAsync("readers", "subscribers.csv", tar, cancellation);
            await CopyListAsync("members", "members.csv", tar, cancellation);
        }
        await tar.AddAsync("redirects.csv", file => WriteRedirectsAsync(file, cancellation), cancellation);
        await output.Redirects.AddMoveAsync("/feed.xml", "/feed/");
        foreach (var edition in site.Value.Editions)
        {
            await output.Redirects.AddMoveAsync($"/{edition.Segment}", "/");
            await output.Redirects.AddMoveAsync($"/{edition.Segment}/feed.xml", "/feed/");
        }

        var media = new ExportMedia(storage, files, catalog, rules, site.Value, tar, output);
        var articles = new ArticleExporter(site.Value, rules, media, output);
        await WritePagesAsync(markdown, new PageExporter(site.Value, records, media, output), cancellation);
        var position = await WriteArticlesAsync(first, after: null, articles, cancellation);
        await foreach (var text in waiting.ReadAsync(cancellation))
            await articles.AddAsync(text, cancellation);
        await CopyUnusedMediaAsync(media, cancellation);
        await foreach (var page in redirects.ReadPagesAsync(cancellation))
            await AddOwnRedirectsAsync(page, media, output);
        await AddOwnRedirectsAsync(RedirectExporter.ListMovedTerms(site.Value), media, output);
        // The media may take hours, in which an article that is already written may be taken down.
        var changed = await storage.ReadArticlesAsync(position, cancellation).RequireAsync();
        await WriteArticlesAsync(changed, position, articles, cancellation);
        await output.CompleteAsync(cancellation);
    }

    private static async Task AddOwnRedirectsAsync(
        IEnumerable<KeyValuePair<string, RedirectRule>> own,
        ExportMedia media,
        ExportOutput output
    )
    {
        foreach (var (from, rule) in own)
        {
            // Here a pattern gets only the URLs that have no page. There it would get all.
            if (RedirectPattern.IsPattern(from))
                await output.NoteAsync(
                    $"Redirect from `{from}` to `{rule.To}`",
                    "add it by hand, if it matches none of WordPress's own URLs."
                );
            else
                await output.Redirects.AddAsync(from, media.ToExportedUrl(rule.To), rule.Status);
        }
    }

    // Writes a page and all that follow it, and returns the position after the last article.
    private async Task<string?> WriteArticlesAsync(
        ExportedArticlePage page,
        string? after,
        ArticleExporter exporter,
        CancellationToken cancellation
    )
    {
        while (page.Next is not null)
        {
            await WriteWithCommentsAsync(page.Articles, exporter, cancellation);
            after = page.Next;
            page = await storage.ReadArticlesAsync(after, cancellation).RequireAsync();
        }
        return after;
    }

    private async Task WriteRedirectsAsync(Stream file, CancellationToken cancellation)
    {
        await redirects.WriteAsync(file, cancellation);
        await RedirectExporter.WriteMovedTermsAsync(site.Value, file, cancellation);
    }

    private async Task CopyListAsync(string list, string name, ExportTar tar, CancellationToken cancellation)
    {
        using var response = await audience.OpenCsvAsync(list, cancellation).RequireAsync();
        await tar.AddAsync(
            name,
            file => response.Content.CopyToAsync(file, cancellation).WaitAsync(ListTimeout, cancellation),
            cancellation
        );
    }

    // Of two pages at one path, readers get the Markdown file.
    private async Task WritePagesAsync(
        List<StaticPageReport> markdown,
        PageExporter exporter,
        CancellationToken cancellation
    )
    {
        var listed = await pages.ListAsync(sections: null, cancellation);
        foreach (var page in markdown.UnionBy(listed.Pages, one => one.Path).OrderBy(one => one.Path.Length))
        {
            var found = page.IsFile
                ? page
                : await pages.FindAsync(page.Id, sections: null, cancellation).OrNullIfMissingAsync();
            if (found is not null)
                await exporter.AddAsync(found, cancellation);
        }
    }

    private async Task WriteWithCommentsAsync(
        IReadOnlyList<ExportedArticle> articles,
        ArticleExporter exporter,
        CancellationToken cancellation
    )
    {
        var threads = new Queue<ExportedThread>();
        foreach (var (place, exported) in articles.Index())
        {
            if (exported.Article is null || !configuration.HasAudience())
            {
                await exporter.AddAsync(exported, ExportedThread.None, cancellation);
                continue;
            }
            if (threads.Count == 0)
            {
                var rest = articles.Skip(place).Select(one => one.Article).OfType<Article>();
                threads = new(
                    await comments.ExportAsync(rest.Select(CommentedArticle.From), cancellation).RequireAsync()
                );
            }
            await exporter.AddAsync(exported, threads.Dequeue(), cancellation);
        }
    }

    // The files of articles that were left out are offline, and stay behind with them.
    private async Task CopyUnusedMediaAsync(ExportMedia media, CancellationToken cancellation)
    {
        string? after = null;
        do
        {
            var query = new MediaQuery("", null, null, after, LibraryPageSize);
            var page = await library.ListAsync(query, null, cancellation);
            var unused = page.Items.Select(file => file.Id).Where(id => !media.IsKnown(id)).ToList();
            // The library itself takes every file for online while Storage is down.
            var statuses = await files.ListStatusesAsync(unused, cancellation).RequireAsync();
            var offline = statuses.Where(status => status.IsWithdrawn).Select(status => status.Id);
            await media.CopyAsync(unused.Except(offline), "Media library", cancellation);
            after = page.Next;
        } while (after is not null);
    }
}
