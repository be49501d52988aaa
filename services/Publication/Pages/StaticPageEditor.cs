using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Publication.Redirects;
using Broadsheet.Site;
using Broadsheet.Site.Legal;
using Broadsheet.Site.Settings;
using Broadsheet.Site.Urls;
using Microsoft.Extensions.Options;

namespace Broadsheet.Publication.Pages;

/// <summary>
/// Reads and changes static pages. Each method takes the sections to which the client is limited, and a version that is
/// null for any. A rename stores the new page, then the redirect, then deletes the old page: a crash loses nothing.
/// </summary>
internal sealed class StaticPageEditor(
    SiteRecordStore store,
    PageCleaner cleaner,
    PageImporter importer,
    RedirectTable redirects,
    RenderingProbe probe,
    IOptions<SiteOptions> site
)
{
    private const string Kind = SiteRecordKinds.Page;
    private const int ReadSize = 200;

    public async Task<StaticPageList> ListAsync(string? sections, CancellationToken cancellation)
    {
        var files = await probe.ListPageFilesAsync(cancellation).OrNullIfUnavailableAsync();
        var pages = (files ?? []).Select(file => file with { Body = null }).Concat(await ListStoredAsync(cancellation));
        return new([.. pages.Where(page => PageKeys.IsWithin(sections, page.Path, site.Value))], files is not null);
    }

    public async Task<Result<StaticPageReport>> FindAsync(
        string id,
        string? sections,
        CancellationToken cancellation
    ) => (await FindRecordAsync(id, null, sections, cancellation)).Then<StaticPageReport>(record => Describe(record));

    /// <summary>Adds a page, or changes the one with an id.</summary>
    public async Task<Result<StaticPageReport>> SaveAsync(
        string? id,
        PageRequest request,
        int? version,
        string? sections,
        CancellationToken cancellation
    )
    {
        var found = id is null ? default : await FindRecordAsync(id, version, sections, cancellation);
        if (found.Problem is not null)
            return found.Problem;
        var (old, changes) = (found.Value, new List<string>());
        var chosen = await ChooseKeyAsync(old?.Key, request, sections, cancellation);
        if (!chosen.Ok)
            return chosen.Problem;
        var (key, current) = (chosen.Value, old?.Read<StaticPage>());
        if (old is null && request.Order is null)
            request = request with { Order = (await ListStoredAsync(cancellation)).LastOrDefault()?.Order + 1 };
        if (await CheckFormerUrlsAsync(key, request.FormerUrls, sections, cancellation) is { } held)
            return held;
        // A redirect would reveal the new path of an unpublished page.
        var isHiddenRename =
            current is { WasPublished: true } && key != old!.Key && (request.IsDraft ?? current.IsDraft);
        if (isHiddenRename)
            request = request with { FormerUrls = [StaticPage.GetUrl(old!.Key), .. request.FormerUrls ?? []] };
        var cleaned = await cleaner.ApplyAsync(key, current, request, changes, cancellation);
        if (!cleaned.Ok)
            return cleaned.Problem;
        var page = cleaned.Value.IsDraft ? cleaned.Value : cleaned.Value with { FormerUrls = null };
        // The version that was read, also without If-Match: the fields that were left out come from it.
        var saved = await store.ChangeAsync<StaticPage>(
            Kind,
            key,
            _ => page,
            key == old?.Key ? old.Version : 0,
            cancellation
        );
        if (!saved.Ok)
            return saved.Problem;
        if (
            old is not null
            && key != old.Key
            && await RetireAsync(old, isHiddenRename ? null : key, changes) is { } conflict
        )
        {
#pragma warning disable BS0001 // A page that somebody has changed meanwhile stays.
            await store.ChangeAsync<StaticPage>(Kind, key, _ => null, saved.Value.Version, CancellationToken.None);
#pragma warning restore BS0001
            return conflict;
        }
        if (old is not null && key != old.Key)
            await MoveLegalPageAsync(old.Key, key);
        if (!page.IsDraft)
            changes.AddRange(await importer.AddRedirectsAsync(key, cleaned.Value.FormerUrls, CancellationToken.None));
        return Describe(saved.Value) with { Changes = changes };
    }

    /// <summary>Deletes a page, and redirects its URL to another. Returns the other.</summary>
    public async Task<Result<StaticPageReport>> MergeAsync(
        string id,
        string into,
        int? version,
        string? sections,
        CancellationToken cancellation
    )
    {
        var merged = await FindRecordAsync(id, version, sections, cancellation);
        if (!merged.Ok)
            return merged.Problem;
        var target = (await ListAsync(sections, cancellation)).Pages.FirstOrDefault(page => page.Id == into);
        if (target is null || target.IsDraft || target.Path == merged.Value.Key)
            return new Problem("into: give the id of another page that is published.", 409)
                .WithCode("unknownChoice")
                .At("into");
        var changes = new List<string>();
        if (await RetireAsync(merged.Value, target.Path, changes) is { } conflict)
            return conflict;
        await MoveLegalPageAsync(merged.Value.Key, target.Path, target.IsFile);
        var pending = merged.Value.Read<StaticPage>()!.FormerUrls;
        changes.AddRange(await importer.AddRedirectsAsync(target.Path, pending, CancellationToken.None));
        return target with { Changes = changes };
    }

    public async Task<Problem?> DeleteAsync(string id, int? version, string? sections, CancellationToken cancellation)
    {
        var found = await FindRecordAsync(id, version, sections, cancellation);
        return found.Problem
            ?? (await store.ChangeAsync<StaticPage>(Kind, found.Value!.Key, _ => null, version, cancellation)).Problem;
    }

    /// <summary>Puts some pages first, in the given order.</summary>
    public async Task<Problem?> OrderAsync(IReadOnlyList<string> ids, CancellationToken cancellation)
    {
        var known = (await ListStoredAsync(cancellation)).ConvertAll(page => page.Id);
        if (ids.Except(known).ToList() is [var unknown, ..])
            return new($"ids: there is no page {unknown}, or it is a Markdown file. Those come first, by name.", 409);
        foreach (var (place, id) in ids.Union(known).Index())
            await store.UpdateAsync<StaticPage>(
                Kind,
                PageKeys.FromId(id),
                page => page is null || page.Order == place ? page : page with { Order = place },
                cancellation
            );
        return null;
    }

    // Not cancellable, because the page is in two places until it ends.
    private async Task<Problem?> RetireAsync(SiteRecord old, string? target, List<string> changes)
    {
        if (target is not null && old.Read<StaticPage>()!.WasPublished)
        {
            var (from, to) = (StaticPage.GetUrl(old.Key), StaticPage.GetUrl(target));
            if (await redirects.MovePageAsync(from, to, CancellationToken.None) is { } removed && removed != from)
                changes.Add($"The redirect from /{target} to {removed} was deleted.");
        }
        return (
            await store.ChangeAsync<StaticPage>(Kind, old.Key, _ => null, old.Version, CancellationToken.None)
        ).Problem;
    }

    // A page's id is its path, so the settings that name it must follow. They name a Markdown file by its URL.
    private async Task MoveLegalPageAsync(string oldKey, string newKey, bool isFile = false)
    {
        var oldId = PageKeys.ToId(oldKey);
        var record = await store.FindAsync(SiteRecordKinds.ModuleSettings, LegalSettings.Record.Name, default);
        if (record?.Read<LegalSettings>()?.HasPage(oldId) != true)
            return;
        var target = isFile ? StaticPage.GetUrl(newKey) : PageKeys.ToId(newKey);
        await store.UpdateAsync<LegalSettings>(
            record.Kind,
            record.Key,
            settings => settings?.ReplacePage(oldId, target),
            CancellationToken.None
        );
    }

    // A former URL becomes a redirect of the whole site, which would win over those of articles and sections.
    private async Task<Problem?> CheckFormerUrlsAsync(
        string key,
        IReadOnlyList<string>? urls,
        string? sections,
        CancellationToken cancellation
    )
    {
        if (sections is null || FormerUrl.Clean([.. urls?.OfType<string>() ?? []]) is not { } wanted)
            return null;
        return await probe.ListTakenAsync(new(wanted, StaticPage.GetUrl(key)), cancellation) is [var url, ..]
            ? new Problem(
                $"formerUrls: {url} belongs to another page. Leave it out, or use a key without sections.",
                403
            )
            : null;
    }

    private async Task<Result<string>> ChooseKeyAsync(
        string? oldKey,
        PageRequest request,
        string? sections,
        CancellationToken cancellation
    )
    {
        var path = string.IsNullOrWhiteSpace(request.Path) ? oldKey ?? request.Title?.Replace('/', ' ') : request.Path;
        if (string.IsNullOrWhiteSpace(path))
            return new Problem("title: give the page's heading.").WithCode("required").At("title");
        if (path == oldKey)
            return path;
        var key = PageKeys.Create(path, request.Language, site.Value);
        // Only the last name is respelt, because those before it may be a section's.
        var start = path.TrimEnd('/').LastIndexOf('/') + 1;
        if (key.Ok && await store.FindAsync(Kind, key.Value, cancellation) is null)
        {
            var language = request.Language ?? PageKeys.GetLanguage(key.Value, site.Value);
            key = PageKeys.Create(path[..start] + Slug.Respell(path[start..], language), request.Language, site.Value);
        }
        if (!key.Ok || key.Value == oldKey)
            return key;
        if (!PageKeys.IsWithin(sections, key.Value, site.Value))
            return DescribeRefusal(sections!);
        if (await store.FindAsync(Kind, key.Value, cancellation) is not null)
            return new Problem($"path: there is a page at /{key.Value} already. Choose another path.", 409)
                .WithCode("page.exists", ("path", key.Value))
                .At("path");
        return await FindFileAsync(key.Value, cancellation) is { } fixedByFile ? fixedByFile : key;
    }

    private async Task<Result<SiteRecord>> FindRecordAsync(
        string id,
        int? version,
        string? sections,
        CancellationToken cancellation
    )
    {
        var key = PageKeys.FromId(id);
        if (!PageKeys.IsWithin(sections, key, site.Value))
            return DescribeRefusal(sections!);
        if (await store.FindAsync(Kind, key, cancellation) is not { } record)
            return await FindFileAsync(key, cancellation)
                ?? new Problem("There is no such page. It may have been renamed or deleted.", 404);
        return version is null || version == record.Version
            ? record
            : new Problem("Somebody else has changed this page. Read it again, then repeat the change.", 412);
    }

    // This only explains. Rendering itself prefers the file.
    private async Task<Problem?> FindFileAsync(string key, CancellationToken cancellation) =>
        (await probe.ListPageFilesAsync(cancellation).OrNullIfUnavailableAsync())?.Exists(file => file.Path == key)
        == true
            ? new Problem(
                $"The page at /{key} is fixed by a Markdown file in Site:Pages. Change or remove that file.",
                409
            ).WithCode("page.fixed")
            : null;

    private async Task<List<StaticPageReport>> ListStoredAsync(CancellationToken cancellation)
    {
        var pages = new List<StaticPageReport>();
        while (
            await store.ListAsync(Kind, pages.LastOrDefault()?.Path ?? "", ReadSize, cancellation) is [_, ..] records
        )
            pages.AddRange(records.Select(record => Describe(record) with { Body = null, Pictures = null }));
        return [.. pages.OrderBy(page => page.Order).ThenBy(page => page.Path, StringComparer.Ordinal)];
    }

    private static Problem DescribeRefusal(string sections) =>
        new($"This key reaches only pages below the sections {string.Join(", ", sections.Split(' '))}.", 403);

    private static StaticPageReport Describe(SiteRecord record)
    {
        var page = record.Read<StaticPage>()!;
        return new()
        {
            Id = PageKeys.ToId(record.Key),
            Path = record.Key,
            Url = StaticPage.GetUrl(record.Key),
            Title = page.Title,
            Standfirst = page.Standfirst,
            Body = page.Body,
            Language = page.Language,
            Pictures = page.Pictures,
            IsDraft = page.IsDraft,
            IsHidden = page.IsHidden,
            Order = page.Order,
            MetaTitle = page.MetaTitle,
            MetaDescription = page.MetaDescription,
            CanonicalUrl = page.CanonicalUrl,
            Template = page.Template,
            NoIndex = page.NoIndex,
            Version = record.Version,
            Updated = page.Updated,
        };
    }
}
