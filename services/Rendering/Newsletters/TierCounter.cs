using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site.Members;

namespace Broadsheet.Rendering.Newsletters;

/// <summary>Counts restricted articles. It reads the archive, since it runs only when a tier is removed.</summary>
internal static class TierCounter
{
    private const int PageSize = 2000;
    private static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(4);

    public static async Task<TierUsage> CountAsync(IReadModel model, TimeProvider time, CancellationToken cancellation)
    {
        var started = time.GetTimestamp();
        var counts = new Dictionary<string, int>();
        for (var skip = 0; time.GetElapsedTime(started) < TimeLimit; skip += PageSize)
        {
            var page = await model.ListPublishedAsync(
                DateTimeOffset.MinValue,
                DateTimeOffset.MaxValue,
                skip,
                PageSize,
                cancellation
            );
            foreach (var level in page.SelectMany(article => article.RestrictedTo ?? []))
                counts[level] = counts.GetValueOrDefault(level) + 1;
            if (page.Count < PageSize)
                return new(counts, IsComplete: true);
        }
        return new(counts, IsComplete: false);
    }
}
