using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using MassTransit;
using MassTransit.Testing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>Events after an article has come in.</summary>
public sealed class ShowArticleTests : IAsyncLifetime
{
    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet-rendering-").FullName;
    private SqliteReadModel model = null!;
    private ServiceProvider services = null!;
    private ITestHarness bus = null!;
    private BusLog log = null!;

    /// <inheritdoc />
    public async ValueTask InitializeAsync()
    {
        model = new SqliteReadModel(Path.Combine(folder, "rendering.db"));
        services = new ServiceCollection()
            .AddSingleton<IReadModel>(model)
            .AddSingleton(services => new ReadModelUpdater(
                model,
                services.GetRequiredService<IBus>(),
                new(NullLogger<BusConnectionMonitor>.Instance),
                new FakeTimeProvider(ArticleSamples.Noon),
                NullLogger<ReadModelUpdater>.Instance
            ))
            .AddSingleton(services => new ReadModelSync(
                services.GetRequiredService<ReadModelUpdater>(),
                null!,
                model,
                new OtherBuilds(TimeProvider.System),
                new ConfigurationBuilder().Build(),
                new(null!, new(NullLogger<BusConnectionMonitor>.Instance), TimeProvider.System),
                NullLogger<ReadModelSync>.Instance
            ))
            .AddMassTransitTestHarness(TextWriter.Null, configurator => configurator.AddConsumer<ShowArticle>())
            .BuildServiceProvider(true);
        bus = services.GetRequiredService<ITestHarness>();
        log = new BusLog(bus.Bus);
        await bus.Start();
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        await services.DisposeAsync();
        model.Dispose();
        Directory.Delete(folder, recursive: true);
    }

    [Fact(Timeout = 60_000)]
    public async Task Every_event_causes_a_receipt_and_a_page_change_even_if_repeated()
    {
        foreach (var time in new[] { 1, 2 })
        {
            await bus.Bus.Publish(
                ArticleSamples.Published(ArticleSamples.Plain(), ArticleSamples.Noon.AddSeconds(time))
            );
            await log.WaitForConsumedAsync<ArticlePublished>(time);
        }
        Assert.All(log.GetPublished<ArticleVisible>(), receipt =>
            Assert.Equal(
                (ArticleSamples.Plain().Id, 1, ArticleSamples.Noon),
                (receipt.ArticleId, receipt.Version, receipt.VisibleAt)
            )
        );
        Assert.Equal(2, log.GetPublished<ArticleVisible>().Count);
        Assert.Equal(2, log.GetPublished<PagesChanged>().Count);
    }

    [Fact(Timeout = 60_000)]
    public async Task A_batch_of_events_causes_all_receipts_but_few_page_changes()
    {
        await bus.Bus.Publish(
            new EventBatch<ArticlePublished>
            {
                Events =
                [
                    .. Enumerable.Range(1, 50).Select(number => ArticleSamples.Published(ArticleSamples.Plain(number))),
                ],
            }
        );
        await log.WaitForConsumedAsync<EventBatch<ArticlePublished>>();
        var visible = log.GetPublished<EventBatch<ArticleVisible>>()
            .SelectMany(many => many.Events)
            .Concat(log.GetPublished<ArticleVisible>());
        Assert.Equal(
            Enumerable.Range(1, 50).Select(number => ArticleSamples.Plain(number).Id).Order(),
            visible.Select(receipt => receipt.ArticleId).Order()
        );
        Assert.InRange(log.GetPublished<PagesChanged>().Count, 1, 10);
    }

    [Fact(Timeout = 60_000)]
    public async Task Only_the_first_article_of_a_section_changes_all_pages_with_the_navigation()
    {
        foreach (var number in new[] { 1, 2 })
        {
            await bus.Bus.Publish(
                new ArticlePublished { Article = ArticleSamples.Plain(number), StoredAt = ArticleSamples.Noon }
            );
            await log.WaitForConsumedAsync<ArticlePublished>(number);
        }
        Assert.Single(log.GetPublished<PagesChanged>(), changed => changed.Tags.Contains("navigation"));
        Assert.Equal(2, log.GetPublished<PagesChanged>().Count);
    }

    [Fact(Timeout = 60_000)]
    public async Task A_withdrawal_marks_its_article_as_gone()
    {
        await bus.Bus.Publish(
            new ArticleWithdrawn
            {
                Article = ArticleSamples.Plain() with { Version = 2, Status = ArticleStatus.Withdrawn },
                StoredAt = ArticleSamples.Noon,
            }
        );
        await log.WaitForConsumedAsync<ArticleWithdrawn>();
        Assert.Equal(
            [
                "article:" + ArticleSamples.Plain().Id,
                "headline:" + ArticleSamples.Plain().Id,
                "card:" + ArticleSamples.Plain().Id,
            ],
            Assert.Single(log.GetPublished<PagesChanged>()).Gone
        );
        Assert.Equal(2, Assert.Single(log.GetPublished<ArticleVisible>()).Version);
    }

    [Fact(Timeout = 60_000)]
    public async Task A_rebuild_causes_no_receipts_and_a_single_page_change()
    {
        var updater = services.GetRequiredService<ReadModelUpdater>();
        ArticlePublished[] editions =
        [
            .. Enumerable.Range(1, 50).Select(number => ArticleSamples.Published(ArticleSamples.Plain(number))),
            ArticleSamples.Published(ArticleSamples.Plain(99) with { Path = null }),
        ];
        await updater.UpdateBatchAsync(editions, receipts: false, default);
        Assert.Empty(log.GetPublished<ArticleVisible>());
        // Home, feed, the edition, the navigation, two sections, their author, and each article with its headline and
        // card.
        Assert.Equal(7 + 3 * 50, Assert.Single(log.GetPublished<PagesChanged>()).Tags.Count);
        Assert.Null(await model.FindAsync(ArticleSamples.Plain(99).Id, default));
    }

    [Fact(Timeout = 60_000)]
    public async Task Only_versions_that_are_missing_cause_receipts_and_page_changes()
    {
        var updater = services.GetRequiredService<ReadModelUpdater>();
        var known = ArticleSamples.Published(ArticleSamples.Plain(1));
        await updater.UpdateAsync(known, default);
        await updater.UpdateMissingAsync([known], default);
        Assert.Single(log.GetPublished<PagesChanged>());

        var corrected = known with { Article = ArticleSamples.Plain(1) with { Version = 2 } };
        await updater.UpdateMissingAsync([known, corrected], default);
        var missing = ArticleSamples.Published(ArticleSamples.Plain(2));
        await updater.UpdateMissingAsync([known, missing], default);
        Assert.Equal(
            [(known.Article.Id, 1), (known.Article.Id, 2), (missing.Article.Id, 1)],
            log.GetPublished<ArticleVisible>().Select(receipt => (receipt.ArticleId, receipt.Version))
        );
        Assert.Equal(3, log.GetPublished<PagesChanged>().Count);
    }
}
