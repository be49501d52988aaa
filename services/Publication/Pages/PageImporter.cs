using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Publication.Redirects;
using Broadsheet.Site;
using Broadsheet.Site.Settings;
using Microsoft.Extensions.Options;

namespace Broadsheet.Publication.Pages;

/// <summary>Adds the static pages of an archive. A known page only gets its translations and missing media.</summary>
internal sealed class PageImporter(
    SiteRecordStore store,
    PageCleaner cleaner,
    RedirectImporter redirects,
    RenderingProbe probe,
    IOptions<SiteOptions> site
)
{
    /// <summary>Adds pages, and returns the outcomes in their order. A dry run stores nothing.</summary>
    public async Task<IReadOnlyList<Result<ImportedPage>>> AddMissingAsync(
        IReadOnlyList<PageImport> pages,
        bool isDryRun,
        CancellationToken cancellation
    )
    {
        var files = pages.Count > 0 ? await probe.ListPageFilesAsync(cancellation) : [];
        var outcomes = new List<Result<ImportedPage>>();
        foreach (var import in pages)
        {
            var page = import.Request;
            var key = PageKeys.Create(page.Path ?? page.Title ?? "", page.Language, site.Value, evadesReserved: true);
            outcomes.Add(
                key.Ok
                    ? await AddAsync(
                        key.Value,
                        import,
                        files.Exists(file => file.Path == key.Value),
                        isDryRun,
                        cancellation
                    )
                    : key.Problem
            );
        }
        return outcomes;
    }

    /// <summary>Redirects old URLs to a published page, unless they have or had a rule. Returns the faults.</summary>
    public async Task<IEnumerable<string>> AddRedirectsAsync(
        string key,
        IReadOnlyList<string>? urls,
        CancellationToken cancellation
    )
    {
        var report = await redirects.AddMissingAsync(
            [.. (urls ?? []).Select(url => new RedirectRequest { From = url, To = StaticPage.GetUrl(key) })],
            cancellation
        );
        return report.Rejected.Select(note => $"{note.From} does not redirect to the page. {note.Reason}");
    }

    private async Task<Result<ImportedPage>> AddAsync(
        string key,
        PageImport import,
        bool hasFile,
        bool isDryRun,
        CancellationToken cancellation
    )
    {
        var (changes, isAdded) = (new List<string>(), false);
        var request = import.Request;
        var group = import.TranslationGroup;
        var record = await store.FindAsync(SiteRecordKinds.Page, key, cancellation);
        var page = record?.Read<StaticPage>();
        if (!isDryRun && record is not null && await AddLateMediaAsync(record, import, cancellation) is { } problem)
            return problem;
        if (page is null)
        {
            var cleaned = await cleaner.ApplyAsync(key, null, request, changes, cancellation);
            if (!cleaned.Ok)
                return cleaned.Problem;
            page = cleaned.Value.IsDraft ? cleaned.Value : cleaned.Value with { FormerUrls = null };
            var added = new Dictionary<string, StaticPage>
            {
                [key] = page with { TranslationGroup = group, MissingMedia = import.MissingMedia },
            };
            isAdded = isDryRun
                ? !await store.WasUsedAsync(SiteRecordKinds.Page, key, cancellation)
                : await store.AddMissingAsync(SiteRecordKinds.Page, added, cancellation) > 0;
        }
        // The old site may have translated the page since the last import.
        else if (!isDryRun && group is not null && page.TranslationGroup != group)
            await store.UpdateAsync<StaticPage>(
                SiteRecordKinds.Page,
                key,
                known => known is null ? null : known with { TranslationGroup = group },
                cancellation
            );
        // Also for a known page: the run that added it may have ended here.
        if (!isDryRun && !page.IsDraft && request.IsDraft != true)
            await AddRedirectsAsync(key, request.FormerUrls, cancellation);
        if (hasFile)
            changes.Add($"Readers get a Markdown file at /{key}. Rename the page, or remove the file.");
        return new ImportedPage(StaticPage.GetUrl(key), isAdded, changes);
    }

    private async Task<Problem?> AddLateMediaAsync(SiteRecord record, PageImport import, CancellationToken cancellation)
    {
        var page = record.Read<StaticPage>()!;
        var hasMoreMedia = (import.MissingMedia ?? 0) < page.MissingMedia;
        var wouldExpose = import.Request.IsDraft == true && !page.IsDraft;
        if (!hasMoreMedia || wouldExpose)
            return null;
        var text = new PageRequest { Body = import.Request.Body, Pictures = import.Request.Pictures };
        var cleaned = await cleaner.ApplyAsync(record.Key, page, text, [], cancellation);
        if (!cleaned.Ok)
            return cleaned.Problem;
        var whole = cleaned.Value with { MissingMedia = import.MissingMedia };
        var saved = await store.ChangeAsync<StaticPage>(
            record.Kind,
            record.Key,
            _ => whole,
            record.Version,
            cancellation
        );
        return saved.Problem;
    }
}
