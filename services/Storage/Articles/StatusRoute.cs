using Broadsheet.Contracts;

namespace Broadsheet.Storage.Articles;

/// <summary>Answers <c>GET /status</c>.</summary>
internal static class StatusRoute
{
    private const int MaxCount = 1_000;

    private static readonly TimeSpan Late = TimeSpan.FromMinutes(1);

    public static async Task<StorageStatus> ReadAsync(
        IArticleStore store,
        TimeProvider time,
        CancellationToken cancellation
    )
    {
        var now = time.Now();
        var late = await store.FindUnannouncedAsync(now - Late, now - Late, MaxCount, cancellation);
        return new StorageStatus(late.Count, late.Count == 0 ? null : late.Min(stored => stored.StoredAt));
    }
}
