using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Imports;

/// <summary>
/// Gives the files of scheduled posts their old URLs once everybody can read the article. It asks Storage and not the
/// clock, because an editor may postpone, restrict or kill the article, or take a file out of it.
/// </summary>
internal sealed class ScheduledFileRedirector(
    DocumentCollection<ImportedItem> imported,
    StorageClient storage,
    FileRedirector redirector
) : Job(new("imported-files", TimeSpan.FromMinutes(1)) { IsPolling = true, IsRoutine = true })
{
    private const string Prefix = "scheduled-";

    /// <summary>The files that wait, by the id of their article.</summary>
    public async Task<ILookup<string, ScheduledFile>> ListWaitingAsync(CancellationToken cancellation) =>
        (await imported.ListAsync(ImportedItem.SelectByPrefix(Prefix), cancellation))
            .SelectMany(item => item.Files!, (item, file) => (item.ArticleId, File: file))
            .ToLookup(one => one.ArticleId!, one => one.File);

    /// <summary>Notes the files of those posts that are scheduled, or were so at an earlier import.</summary>
    public async Task RememberAsync(
        IEnumerable<ImportPost> posts,
        IReadOnlyDictionary<string, ImportMedium> media,
        CancellationToken cancellation
    )
    {
        foreach (var post in posts.Where(IsScheduled))
        {
            var files = post
                .Media.Select(url => media[url])
                .Where(file => file is { Stored: not null } and ({ HeldUrls: [_, ..] } or { Use: FileUse.Private }))
                .Select(file => new ScheduledFile(file.Url, file.Stored!.MediaId!, file.Stored.Path!, file.HeldUrls)
                {
                    OriginalUrl = file.Sources[0],
                })
                .ToList();
            if (files.Count == 0)
                continue;
            var id = Prefix + post.Article.Id;
            await imported.UpsertAsync(
                id,
                known =>
                    (known ?? new(id)) with
                    {
                        ArticleId = post.Article.Id,
                        Files = [.. files.UnionBy(known?.Files ?? [], file => file.Url)],
                    },
                cancellation
            );
        }
    }

    public override async Task RunAsync(CancellationToken stopping)
    {
        foreach (var waiting in await imported.ListAsync(ImportedItem.SelectByPrefix(Prefix), stopping))
        {
            var state = await storage.FindStateAsync(waiting.ArticleId!, stopping);
            if (state.Problem is { IsErased: true })
                await imported.RemoveAsync(waiting.Id, stopping);
            else if (state.Value is { State: ArticleStates.Published, Article: { RestrictedTo: null } article })
                await RedirectAsync(waiting, article, stopping);
        }
    }

    private static bool IsScheduled(ImportPost post) =>
        post.HasWaitingFiles
        || post is { Target: ImportTarget.Article, Article: { Embargo: not null, RestrictedTo: null } };

    private async Task RedirectAsync(ImportedItem waiting, Article article, CancellationToken stopping)
    {
        var used = ArticlePictures.ListMediaIds(article).ToHashSet();
        var shown = waiting.Files!.Where(file => used.Contains(file.MediaId)).ToList();
        // The record is empty if the last run ended before it removed it.
        if (shown is [] && waiting.Files is not [])
            return;
        await redirector.ReleaseAsync(shown, stopping);
        var left = await imported.ChangeAsync(
            waiting.Id,
            known =>
                known with
                {
                    Files = [.. known.Files!.ExceptBy(shown.Select(file => file.Url), file => file.Url)],
                },
            stopping
        );
        if (left?.Files is [])
            await imported.RemoveAsync(waiting.Id, stopping);
    }
}
