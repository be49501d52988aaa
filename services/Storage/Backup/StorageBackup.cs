using System.Runtime.CompilerServices;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Storage.Articles;
using Broadsheet.Storage.Copies;
using Broadsheet.Storage.LivePosts;
using Broadsheet.Storage.Media;
using MassTransit;
using Microsoft.AspNetCore.Mvc;

namespace Broadsheet.Storage.Backup;

/// <summary>
/// The parts of a backup that Storage has, and the routes through which Ingestion reads and restores them. The gateway
/// does not forward these routes.
/// </summary>
internal static class StorageBackup
{
    private const string Service = "storage";
    private const string PictureId = "{id:regex(^[0-9a-f]{{32}}$)}";
    private const int PageSize = 500;

    public static void AddStorageBackup(this IServiceCollection services)
    {
        services.AddSingleton<LostVersions>();
        services.AddBackupPart<IServiceProvider, ArticleRecord>(
            Service,
            "articles",
            (provider, cancellation) => ReadArticlesAsync(provider.GetRequiredService<IArticleStore>(), cancellation),
            (provider, record, cancellation) =>
                ArticleRestore.RestoreVersionsAsync(
                    provider.GetRequiredService<IArticleStore>(),
                    [.. record.Versions.Select(provider.GetRequiredService<LostVersions>().Skip)],
                    cancellation
                ),
            changes: (provider, _) =>
            {
                var store = provider.GetRequiredService<IArticleStore>();
                return new(
                    GetJournal(provider),
                    (ids, cancellation) =>
                        ReadVersionsAsync(store, () => store.FindAllAsync(ids, cancellation), cancellation),
                    async cancellation =>
                        (
                            await store.CountArticlesAsync(
                                provider.GetRequiredService<TimeProvider>().Now(),
                                cancellation
                            )
                        ).Total
                );
            }
        );
        // After the articles, so that one that is erased meanwhile is in one of the two.
        services.AddBackupPart<IServiceProvider, ErasedRecord>(
            Service,
            BackupPartNames.Erased,
            (provider, cancellation) =>
                provider
                    .GetRequiredService<IArticleStore>()
                    .ReadSubsetAsync(ArticleSubset.Withdrawn, DateTimeOffset.UnixEpoch, cancellation)
                    .Where(stored => stored.Article.IsErased())
                    .Select(stored => new ErasedRecord(
                        stored.Id,
                        stored.Article.Kill is null ? null : stored,
                        stored.Article.IsExpired() ? ExpiredItem.From(stored) : null
                    )),
            (provider, erased, cancellation) =>
                erased.Expired is { } item
                    ? provider.GetRequiredService<ArticleEraser>().RestoreExpiredAsync(erased.Id, item, cancellation)
                    : provider.GetRequiredService<ArticleEraser>().RestoreAsync(erased.Id, erased.Killed, cancellation),
            // Each erasure has the part read whole.
            changes: (_, provider) => new(GetJournal(provider), (_, _) => AsyncEnumerable.Empty<ErasedRecord>())
        );
        services.AddBackupPart<IArticleStore, StoredClaim>(
            Service,
            "claims",
            (store, cancellation) =>
                BackupPaging.ReadPagesAsync<StoredClaim>(
                    last => store.CopyIndex.FindClaimsAfterAsync(last?.Key ?? "", PageSize, cancellation),
                    cancellation
                ),
            (store, claim, cancellation) =>
                store.CopyIndex.ClaimKeysAsync([claim.Key], claim.Holder, claim.Seen, claim.Seen, null, cancellation)
        );
        services.AddBackupPart<IServiceProvider, StoredLivePost>(
            Service,
            "live-posts",
            (provider, cancellation) =>
                BackupPaging.ReadPagesAsync<StoredLivePost>(
                    last =>
                        provider
                            .GetRequiredService<ILivePostStore>()
                            .FindStoredAfterAsync(
                                last?.StoredAt ?? DateTimeOffset.UnixEpoch,
                                last?.Id ?? "",
                                PageSize,
                                cancellation
                            ),
                    cancellation
                ),
            async (provider, saved, cancellation) =>
            {
                var blog = await provider
                    .GetRequiredService<IArticleStore>()
                    .FindAsync(saved.Post.ArticleId, cancellation);
                if (blog?.Article.IsErased() != true)
                    await ArticleRestore.RestorePostAsync(
                        provider.GetRequiredService<ILivePostStore>(),
                        provider.GetRequiredService<LostVersions>().Skip(saved),
                        cancellation
                    );
            },
            changes: (_, provider) => FindEach(provider, provider.GetRequiredService<ILivePostStore>().FindAsync)
        );
        services.AddBackupPart<IMediaStore, Medium>(
            Service,
            BackupPartNames.Pictures,
            (store, cancellation) => store.ListAsync(cancellation),
            // The tool sends each picture with its facts, see SavePictureAsync.
            (_, _, _) => Task.CompletedTask,
            changes: (store, provider) => FindEach(provider, store.FindAsync)
        );
        services.AddBackupPart<IServiceProvider, KilledPicture>(
            Service,
            BackupPartNames.KilledPictures,
            (provider, cancellation) => provider.GetRequiredService<IMediaStore>().ListKilledAsync(cancellation),
            RestoreKillAsync,
            changes: (_, provider) => FindEach(provider, provider.GetRequiredService<IMediaStore>().FindKilledAsync)
        );
    }

    // A site that continues a restore may have served the picture already.
    private static async Task RestoreKillAsync(
        IServiceProvider provider,
        KilledPicture picture,
        CancellationToken cancellation
    )
    {
        var media = provider.GetRequiredService<IMediaStore>();
        await GetJournal(provider).KillAsync(media, picture, cancellation);
        await PictureKill.PurgeAsync(
            picture.Id,
            provider.GetRequiredService<IBus>(),
            provider.GetRequiredService<TimeProvider>(),
            cancellation
        );
    }

    private static WriteJournal GetJournal(IServiceProvider provider) => provider.GetRequiredService<WriteJournal>();

    private static BackupChanges<T> FindEach<T>(
        IServiceProvider provider,
        Func<string, CancellationToken, Task<T?>> find
    )
        where T : class =>
        new(GetJournal(provider), (ids, _) =>
            ids.ToAsyncEnumerable()
                .Select(async (string id, CancellationToken cancellation) => await find(id, cancellation))
                .OfType<T>()
        );

    public static void MapStorageBackup(this IEndpointRouteBuilder routes)
    {
        routes.MapGet($"/backup/pictures/{PictureId}", ReadPictureAsync);
        routes.MapPut($"/backup/pictures/{PictureId}", SavePictureAsync).WithMetadata(BackupRoutes.BodyLimit);
    }

    // Status 409 tells the tool to keep its own copy.
    private static async Task<IResult> ReadPictureAsync(
        string id,
        IMediaStore store,
        [FromServices] LostMediaFinder losses,
        CancellationToken cancellation
    )
    {
        if (await store.FindMasterAsync(id, cancellation) is { Length: > 0 } master)
            return Results.Bytes(master);
        if (!await losses.IsLostPictureAsync(id, cancellation))
            return Results.NotFound();
        return Results.Problem(
            $"The site has lost the picture {id}. See {ManualUrl.LostData}",
            statusCode: StatusCodes.Status409Conflict
        );
    }

    // Renditions are made when readers ask for them, because making all of them at once would take hours.
    private static async Task<IResult> SavePictureAsync(
        string id,
        string medium,
        HttpRequest request,
        [FromServices] S3MediaStore store,
        WriteJournal journal,
        CancellationToken cancellation
    )
    {
        var facts = JsonSerializer.Deserialize<Medium>(medium, JsonDefaults.Options)!;
        if (facts.Id != id)
            return Results.BadRequest();
        using var master = new MemoryStream();
        await request.Body.CopyToAsync(master, cancellation);
        var content = master.ToArray();
        await store.RepairAsync(id, content, cancellation);
        await journal.SaveAsync(store, facts, content, cancellation);
        return Results.NoContent();
    }

    // An article that changes meanwhile moves to the end and is read again there.
    private static IAsyncEnumerable<ArticleRecord> ReadArticlesAsync(
        IArticleStore store,
        CancellationToken cancellation
    ) =>
        BackupPaging
            .ReadPagesAsync<StoredArticle>(
                last =>
                    store.FindStoredAfterAsync(
                        last?.StoredAt ?? DateTimeOffset.UnixEpoch,
                        last?.Id ?? "",
                        PageSize,
                        cancellation
                    ),
                cancellation
            )
            .Chunk(PageSize)
            .SelectMany(page =>
                ReadVersionsAsync(store, () => Task.FromResult<IReadOnlyList<StoredArticle>>(page), cancellation)
            );

    private static async IAsyncEnumerable<ArticleRecord> ReadVersionsAsync(
        IArticleStore store,
        Func<Task<IReadOnlyList<StoredArticle>>> findPage,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        var records = (await findPage())
            .Select(async stored => new ArticleRecord(
                stored.Article.Version > 1 ? await store.FindVersionsAsync(stored.Id, cancellation) : [stored]
            ))
            .ToList();
        foreach (var record in records)
            if (!(await record).Versions[^1].Article.IsErased())
                yield return await record;
    }

    /// <summary>An article in a backup.</summary>
    /// <param name="Versions">Every version, the current one last.</param>
    internal sealed record ArticleRecord(IReadOnlyList<StoredArticle> Versions);

    /// <summary>
    /// The id of an erased article. It explains why earlier backups have an article that the site lacks.
    /// </summary>
    /// <param name="Id">Id of the article.</param>
    /// <param name="Killed">Its tombstone if it was killed; null for a sample.</param>
    /// <param name="Expired">Set if its source's retention has deleted it.</param>
    internal sealed record ErasedRecord(string Id, StoredArticle? Killed, ExpiredItem? Expired = null);
}
