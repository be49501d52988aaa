using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site;
using MassTransit;
using MassTransit.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>Events after a post of a live blog has come in.</summary>
public sealed class ShowLivePostTests : IAsyncLifetime
{
    private static readonly Article Blog = ArticleSamples.Plain() with { Kind = ArticleKind.Live };
    private static readonly string[] Tags = ["posts:" + Blog.Id];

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
            .AddSingleton(services => new LivePostUpdater(
                model,
                services.GetRequiredService<IBus>(),
                new(NullLogger<BusConnectionMonitor>.Instance),
                Options.Create(new SiteOptions()),
                new FakeTimeProvider(ArticleSamples.Noon)
            ))
            .AddMassTransitTestHarness(TextWriter.Null, configurator => configurator.AddConsumer<ShowLivePost>())
            .BuildServiceProvider(true);
        bus = services.GetRequiredService<ITestHarness>();
        log = new BusLog(bus.Bus);
        await bus.Start();
        await model.StoreAsync([ArticleSamples.Published(Blog)], default);
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        await services.DisposeAsync();
        model.Dispose();
        Directory.Delete(folder, recursive: true);
    }

    private async Task<PagesChanged> ShowAsync(LivePost post, int count)
    {
        await bus.Bus.Publish(new LivePostChanged { Post = post, StoredAt = ArticleSamples.Noon });
        await log.WaitForConsumedAsync<LivePostChanged>(count);
        return log.GetPublished<PagesChanged>()[^1];
    }

    [Fact(Timeout = 60_000)]
    public async Task Open_pages_get_a_post_as_markup_and_a_withdrawn_one_is_gone_from_every_cache()
    {
        var post = ArticleSamples.Post(Blog, 1);
        var shown = await ShowAsync(post, 1);
        Assert.Equal(Tags, shown.Tags);
        Assert.Empty(shown.Gone);
        Assert.Contains("Words of post 1.", Assert.Single(shown.Posts).Html);

        var gone = await ShowAsync(post with { Revision = 2, Status = ArticleStatus.Withdrawn }, 2);
        Assert.Equal(Tags, gone.Gone);
        Assert.Equal((2, null), (Assert.Single(gone.Posts).Revision, gone.Posts[0].Html));
        Assert.Null(Assert.Single((await ShowAsync(post, 3)).Posts).Html);
    }

    [Fact(Timeout = 60_000)]
    public async Task Posts_of_a_withdrawn_article_or_of_a_rebuild_are_told_to_no_open_page()
    {
        await services
            .GetRequiredService<LivePostUpdater>()
            .UpdateAsync([ArticleSamples.Post(Blog, 1)], isNews: false, default);
        Assert.Empty(Assert.Single(log.GetPublished<PagesChanged>()).Posts);

        var withdrawn = Blog with { Version = 2, Status = ArticleStatus.Withdrawn };
        await model.StoreAsync([ArticleSamples.Published(withdrawn)], default);
        var changed = await ShowAsync(ArticleSamples.Post(Blog, 2), 1);
        Assert.Equal(Tags, changed.Tags);
        Assert.Empty(changed.Posts);
    }
}
