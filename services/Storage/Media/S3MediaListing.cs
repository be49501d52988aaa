using System.Runtime.CompilerServices;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Storage.Media;

/// <summary>Lists the pictures that are in S3, from the database.</summary>
internal static class S3MediaListing
{
    private const int PageSize = 500;

    /// <summary>
    /// The local pictures and those in S3, each once, in the order of their ids. Each range of the catalog is read
    /// after the same range of the local pictures, so a picture that moves meanwhile is not missed.
    /// </summary>
    public static async IAsyncEnumerable<Medium> MergeAsync(
        this DocumentCollection<S3Medium> catalog,
        IAsyncEnumerable<Medium> local,
        Func<string, CancellationToken, Task<KilledPicture?>> findKilled,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        await using var locals = local.GetAsyncEnumerator(cancellation);
        for (var after = ""; after is not null; )
        {
            var page = new Queue<Medium>();
            while (page.Count < PageSize && await locals.MoveNextAsync())
                page.Enqueue(locals.Current);
            var last = page.Count == PageSize ? locals.Current.Id : null;
            var remotes = BackupPaging.ReadPagesAsync<S3Medium>(
                previous => catalog.ListPageAsync(previous?.Id ?? after, last, PageSize, cancellation),
                cancellation
            );
            await foreach (var remote in remotes)
            {
                while (page.TryPeek(out var next) && string.CompareOrdinal(next.Id, remote.Id) <= 0)
                    if (page.Dequeue().Id != remote.Id)
                        yield return next;
                // An interrupted kill leaves the entry. A backup would fail on the master that it cannot get.
                if (await findKilled(remote.Id, cancellation) is null)
                    yield return remote.Medium;
            }
            foreach (var medium in page)
                yield return medium;
            after = last;
        }
    }

    /// <summary>The first pictures with an id above <paramref name="after"/>, up to <paramref name="last"/>.</summary>
    public static Task<IReadOnlyList<S3Medium>> ListPageAsync(
        this DocumentCollection<S3Medium> catalog,
        string after,
        string? last,
        int limit,
        CancellationToken cancellation
    ) =>
        catalog.ListAsync(
            new(
                S3Medium.ById.GreaterThan(after),
                // Ids are hexadecimal, so all come before "z".
                S3Medium.ById.AtMost(last ?? "z"),
                S3Medium.ByIsComplete.Is(true)
            )
            {
                Limit = limit,
            },
            cancellation
        );
}
