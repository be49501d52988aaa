using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Microsoft.Extensions.Options;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Renames the terms of unpublished and killed articles, which earlier releases left out of a rename or a merge. It
/// looks every day, because an old backup brings such articles back.
/// </summary>
internal sealed partial class FormerNameRepair(
    IArticleStore store,
    ArticleEditor editor,
    IOptions<SiteOptions> site,
    TimeProvider time,
    ILogger<FormerNameRepair> logger
)
{
    private const int PageSize = 200;

    public async Task RunAsync(CancellationToken stopping)
    {
        var taxonomy = site.Value.GetTaxonomy();
        if (Enum.GetValues<TermKind>().All(kind => taxonomy.GetRecords(kind).Count == 0))
            return;
        var count = await RepairAsync(ArticleSubset.WithdrawnUnkilled, stopping);
        count += await RepairAsync(ArticleSubset.Killed, stopping);
        if (count > 0)
            LogRepaired(logger, count);
    }

    private async Task<int> RepairAsync(ArticleSubset subset, CancellationToken stopping)
    {
        var position = new ListPosition(DateTimeOffset.MaxValue, "", IsNewestFirst: true);
        var count = 0;
        while (await store.ListAsync(subset, position, PageSize, time.Now(), stopping) is [.., var last] page)
        {
            foreach (var stored in page.Where(HasFormerName))
            {
                await editor.ExecuteOrSkipAsync(stored.Id, new ArticleCommand.Refile(), stopping);
                count++;
            }
            position = position with { StoredAt = last.StoredAt, Id = last.Id };
        }
        return count;
    }

    private bool HasFormerName(StoredArticle stored) =>
        !ReferenceEquals(ArticleRefiling.Apply(stored, site.Value, time.Now()), stored);

    [LoggerMessage(Level = LogLevel.Information, Message = "Gave {Count} unpublished articles today's names of terms")]
    private static partial void LogRepaired(ILogger logger, int count);
}
