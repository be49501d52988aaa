using Broadsheet.Contracts;
using Broadsheet.Publication;
using Broadsheet.Site.Urls;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Imports;

/// <summary>
/// Redirects the old URLs of media files, unless only private texts use them. A file and its posts may be in different
/// parts of an export, so it remembers what each part has shown. A repetition changes nothing.
/// </summary>
internal sealed class FileRedirector(
    DocumentCollection<ImportedItem> imported,
    SiteRecordStore records,
    ListImporter lists
)
{
    /// <summary>Returns the files, with the URLs held back that an earlier import has shown to be private.</summary>
    public async Task<List<ImportMedium>> RedirectAsync(
        string? siteUrl,
        IReadOnlyList<ImportMedium> files,
        CancellationToken cancellation
    )
    {
        files = [.. files.Select(ReplaceMediaUrls)];
        var uses = new List<(string Id, FileUrls Urls)>();
        // The spool of an earlier release names no use.
        foreach (var file in files.Where(file => file.Use is not null || file.OldUrls.Count > 0))
        {
            var id = GetId(file.Sources[0]);
            uses.Add((id, Describe(file)));
            if (file.AttachmentId is null)
                continue;
            if (await imported.FindAsync(GetId(siteUrl, file.AttachmentId), cancellation) is { } awaited)
                uses.Add((id, awaited.FileUrls!));
        }
        var closed = await UpdateAsync(uses, cancellation);
        return [.. files.Select(file => closed.Contains(GetId(file.Sources[0])) ? file.HoldUrls() : file)];
    }

    /// <summary>Notes the use of attachments that posts name by their id, and that a later file may bring.</summary>
    public Task RememberMissingAsync(string? siteUrl, IEnumerable<ImportPost> posts, CancellationToken cancellation)
    {
        var uses =
            from post in posts
            let use = post.IsFree() ? FileUse.Public : FileUse.Private
            from attachment in post.MissingAttachments
            select (GetId(siteUrl, $"{attachment}"), new FileUrls(use, [], Path: null));
        return UpdateAsync(uses, cancellation);
    }

    /// <summary>Redirects the old URLs of files whose article has appeared.</summary>
    public Task ReleaseAsync(IEnumerable<ScheduledFile> files, CancellationToken cancellation) =>
        UpdateAsync(
            files.Select(file =>
                (GetId(file.OriginalUrl ?? file.Url), new FileUrls(FileUse.Public, file.OldUrls, file.Path))
            ),
            cancellation
        );

    // Texts show a picture in several sizes, and older ones without HTTPS.
    private static string GetId(string originalUrl) => "urls-" + ImportMedium.GetKey(originalUrl.Split(':', 2)[^1]);

    private static string GetId(string? siteUrl, string attachmentId) =>
        "urls-" + ImportedItem.GetAttachmentId(siteUrl, attachmentId);

    private static FileUrls Describe(ImportMedium file) =>
        new(file.Use ?? FileUse.Public, [.. file.OldUrls, .. file.HeldUrls], file.Stored?.Path);

    // A file of another Broadsheet needs one rule for all its names, and none if it has kept its id.
    private static ImportMedium ReplaceMediaUrls(ImportMedium file)
    {
        var urls = file.OldUrls.Select(url => FormerUrl.FindMediaKey(url) ?? url);
        return file with { OldUrls = [.. urls.Except([$"/media/{file.Stored?.MediaId}"])] };
    }

    // Returns the ids of the files whose URLs must not redirect.
    private async Task<HashSet<string>> UpdateAsync(
        IEnumerable<(string Id, FileUrls Urls)> files,
        CancellationToken cancellation
    )
    {
        var filesById = files.GroupBy(file => file.Id, file => file.Urls);
        var items = await Task.WhenAll(filesById.Select(same => RememberAsync(same, cancellation)));
        var open = items.Select(item => item.FileUrls!).Where(file => file.IsOpen());
        await lists.RedirectAsync(open.Select(file => (file.Urls, file.Path)), cancellation);
        return [.. items.Where(item => !item.FileUrls!.IsOpen()).Select(item => item.Id)];
    }

    private async Task<ImportedItem> RememberAsync(IGrouping<string, FileUrls> uses, CancellationToken cancellation)
    {
        var item = await imported.FindAsync(uses.Key, cancellation) ?? new(uses.Key);
        var earlier = item.FileUrls;
        var file = uses.Aggregate(earlier ?? uses.First(), (known, use) => known.Merge(use));
        if (file.IsOpen())
        {
            // These rules have tombstones, which an import otherwise respects.
            foreach (var key in file.WithdrawnKeys)
                await ChangeRuleAsync(key, rule => rule ?? new(file.Path!, StatusCodes.Status301MovedPermanently));
            file = file with { WithdrawnKeys = [] };
        }
        else if (earlier is { Use: FileUse.Unused, Path: not null })
        {
            file = file with { WithdrawnKeys = [.. earlier.Urls.Select(FormerUrl.ToKey).OfType<string>()] };
            foreach (var key in file.WithdrawnKeys)
                await ChangeRuleAsync(key, rule => rule?.To == earlier.Path ? null : rule);
        }
        item = item with { FileUrls = file };
        await imported.SetAsync(item, cancellation);
        return item;

        Task ChangeRuleAsync(string key, Func<RedirectRule?, RedirectRule?> change) =>
            records.UpdateAsync(SiteRecordKinds.Redirect, key, change, cancellation);
    }
}
