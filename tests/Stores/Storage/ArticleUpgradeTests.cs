using Broadsheet.Contracts;
using Broadsheet.Search.Queries;
using Broadsheet.Storage.Articles;
using Broadsheet.Storage.Backup;
using Broadsheet.Storage.Copies;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Stores.Storage;

/// <summary>Withdrawn and embargoed articles as earlier releases stored them.</summary>
public abstract class ArticleUpgradeTests
{
    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly DateTimeOffset Noon = new(2026, 5, 3, 12, 0, 0, TimeSpan.Zero);

    private static readonly Article First = new()
    {
        Id = "aaaaaaaaaaaaaaaa",
        Language = "en",
        Section = ["News"],
        Headline = "Bridge closed",
        Body = "<p>It is closed.</p>",
        FirstPublished = Noon,
        Updated = Noon,
        Source = new Source { Id = "feed", Name = "Gazette" },
        Path = "/news/2026/05/03/by-older-rules-aaaaaaaaaaaaaaaa",
    };

    private readonly FakeTimeProvider time = new(Noon.AddHours(1));

    internal abstract IArticleStore Store { get; }

    [Theory]
    [InlineData(0, null, "killed")]
    [InlineData(30, null, "published")]
    [InlineData(0, "Gazette", "published")]
    public async Task A_takedown_becomes_a_kill_and_a_sources_withdrawal_does_not(
        int secondsOnTheWay,
        string? by,
        string state
    )
    {
        await using var services = await StorageServices.StartAsync(Store, time);
        await StoreAsync(First);
        await StoreAsync(First with { Status = ArticleStatus.Withdrawn }, secondsOnTheWay, by);
        var edited = new ArticleReceived
        {
            ReceiptId = Guid.NewGuid(),
            ReceivedAt = time.Now(),
            Article = First with { Headline = "Edited", Updated = time.Now() },
        };
        await services.GetRequiredService<StoreArticle>().StoreAndAnnounceAsync([edited], None);
        Assert.Equal(state, DeskRoutes.GetStateName((await Store.FindAsync(First.Id, None))!, time.Now()));
    }

    [Fact]
    public async Task A_correction_under_embargo_becomes_a_plan_at_the_start()
    {
        await using var services = await StorageServices.StartAsync(Store, time);
        await StoreAsync(First);
        await StoreAsync(First with { Headline = "Secret", Path = "/secret", Embargo = Noon.AddDays(1) });
        var sweep = ActivatorUtilities.CreateInstance<AnnouncementSweep>(services);
        await sweep.SweepAsync(None);
        var upgraded = (await Store.FindAsync(First.Id, None))!;
        Assert.Equal(
            (First.Headline, First.Path, true),
            (upgraded.Article.Headline, upgraded.Article.Path, upgraded.IsPublic)
        );
        time.Advance(TimeSpan.FromDays(1));
        await sweep.SweepAsync(None);
        var corrected = (await Store.FindAsync(First.Id, None))!;
        Assert.Equal(
            ("Secret", Noon, true),
            (corrected.Article.Headline, corrected.Article.FirstPublished, corrected.Announced)
        );
    }

    [Fact]
    public async Task An_article_that_was_withdrawn_under_embargo_counts_as_never_public()
    {
        await using var services = await StorageServices.StartAsync(Store, time);
        await StoreAsync(First with { Embargo = Noon.AddMinutes(30) });
        await StoreAsync(First with { Embargo = Noon.AddMinutes(30), Status = ArticleStatus.Withdrawn });
        Assert.False((await services.GetRequiredService<ArticleEditor>().FindAsync(First.Id, None))!.WasPublic);
    }

    private async Task StoreAsync(Article article, int secondsOnTheWay = 0, string? by = null)
    {
        var current = await Store.FindAsync(article.Id, None);
        var version = (current?.Article.Version ?? 0) + 1;
        var storedAt = Noon.AddMinutes(version);
        var next = new StoredArticle
        {
            Article = article with { Version = version },
            Revision = version,
            StoredAt = storedAt,
            Newest = new CopyStamp(storedAt.AddSeconds(-secondsOnTheWay), storedAt),
            ChangedBy = by,
            Announced = article.Embargo is null,
        };
        Assert.True(await Store.SaveAsync(next, current, None));
    }
}
