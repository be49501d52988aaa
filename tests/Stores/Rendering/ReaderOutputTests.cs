using System.Net;
using System.Text.Json.Nodes;
using System.Xml.Linq;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Modules;
using Broadsheet.Rendering;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site;
using Broadsheet.Site.Urls;
using MassTransit;
using MassTransit.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Stores.Rendering;

/// <summary>Deletion marks in feeds and messages to open pages, from each store of the read model.</summary>
public abstract class ReaderOutputTests : IAsyncLifetime
{
    private static readonly DateTimeOffset Noon = new(2026, 5, 3, 12, 0, 0, TimeSpan.Zero);
    private readonly TemporaryFolder folder = new();
    private readonly HttpClient reader = new();
    private readonly ServiceProvider bus = new ServiceCollection()
        .AddMassTransitTestHarness(TextWriter.Null)
        .BuildServiceProvider();
    private WebApplication app = null!;

    private protected virtual string? CreateMongoConnection() => null;

    public async ValueTask InitializeAsync()
    {
        await bus.GetRequiredService<ITestHarness>().Start();
        var builder = ProcessDefaults.CreateBuilder([]);
        builder.Configuration["Data"] = folder.GetFilePath("data");
        builder.Configuration["Site:Address"] = "https://site.example";
        builder.Configuration["ConnectionStrings:MongoDB"] = CreateMongoConnection();
        builder.AddDefaults("test").AddSite();
        builder.AddModule(new RenderingService());
        builder.Logging.ClearProviders();
        builder
            .Services.RemoveAll<IHostedService>()
            .AddSingleton(bus.GetRequiredService<IBus>())
            .AddSingleton<BusConnectionMonitor>()
            .AddSingleton<TimeProvider>(new FakeTimeProvider(Noon));
        app = builder.Build();
        app.Urls.Add("http://127.0.0.1:0");
        app.MapModules();
        await app.StartAsync();
        app.Services.GetRequiredService<ReadModelUpdater>().IsComplete = true;
        reader.BaseAddress = new Uri(app.Urls.Single());
    }

    public virtual async ValueTask DisposeAsync()
    {
        reader.Dispose();
        await app.DisposeAsync();
        await bus.DisposeAsync();
        folder.Dispose();
        GC.SuppressFinalize(this);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Feeds_mark_a_withdrawn_article_without_its_words_until_it_is_revived(bool isRebuilt)
    {
        var article = CreateArticle(1) with { Notes = [CreateNote("Secret note.", 1)] };
        if (!isRebuilt)
            await ShowAsync(article);
        await ShowAsync(article with { Version = 2, Status = ArticleStatus.Withdrawn });
        foreach (var list in new[] { "", "/news", "/news/local", "/topics/bridges", "/authors/desk", "/corrections" })
        {
            var id = "https://site.example/articles/" + article.Id + (list == "/corrections" ? "#note-1" : "");
            var (atom, ninjs) = (
                await reader.GetStringAsync(list + "/feed.atom"),
                await reader.GetStringAsync(list + "/feed.ninjs.json")
            );
            var mark = Assert.Single(FindMarks(atom));
            Assert.Equal((id, Noon), (mark.Attribute("ref")!.Value, (DateTimeOffset)mark.Attribute("when")!));
            var item = Assert.Single(JsonNode.Parse(ninjs)!["items"]!.AsArray())!;
            Assert.Equal($"{id} 2 canceled", $"{item["uri"]} {item["version"]} {item["pubStatus"]}");
            Assert.DoesNotContain("secret", atom + ninjs, StringComparison.OrdinalIgnoreCase);
        }
        foreach (var path in new[] { "/sport/feed.atom", "/edition:first/feed.atom", "/news/feed.xml", "/news" })
            Assert.Equal(HttpStatusCode.NotFound, (await reader.GetAsync(path)).StatusCode);
        await ShowAsync(article with { Version = 3 });
        Assert.Empty(FindMarks(await reader.GetStringAsync("/feed.atom")));
    }

    [Fact]
    public async Task The_latest_withdrawal_is_marked_first_however_old_its_article_and_the_rest_is_paged()
    {
        for (var number = 1; number <= 31; number++)
            await ShowAsync(CreateArticle(number) with { Status = ArticleStatus.Withdrawn }, seconds: number);
        var first = await reader.GetStringAsync("/feed.atom");
        Assert.EndsWith("031", FindMarks(first).First().Attribute("ref")!.Value);
        Assert.Contains("rel=\"next\"", first);
        var last = Assert.Single(FindMarks(await reader.GetStringAsync("/feed.atom?page=2")));
        Assert.EndsWith("001", last.Attribute("ref")!.Value);
    }

    [Fact]
    public async Task Open_pages_hear_nothing_of_a_version_with_the_same_update_time_even_if_it_is_redelivered()
    {
        var article = CreateArticle(1);
        await ShowAsync(article);
        await ShowAsync(article with { Version = 2 });
        await ShowAsync(article with { Version = 2 });
        await ShowAsync(article with { Version = 3, Updated = Noon });
        await ShowAsync(article with { Version = 3, Updated = Noon });
        await ShowAsync(article with { Version = 4, Updated = Noon, Status = ArticleStatus.Withdrawn });
        await ShowAsync(article with { Version = 5, Updated = Noon });
        Assert.Equal([1, 3, 3, 4, 5], ListChanges().Select(change => change.Version));
    }

    [Fact]
    public async Task Open_pages_get_the_whole_note()
    {
        await ShowAsync(CreateArticle(1));
        await ShowAsync(CreateArticle(1) with { Version = 2, Notes = [CreateNote("Mr. Doe is 41.", 2)] });
        Assert.Equal("Mr. Doe is 41.", ListChanges().Last().Note);
    }

    [Fact]
    public async Task An_article_that_was_edited_under_embargo_comes_out_as_new()
    {
        await ShowAsync(CreateArticle(1) with { Version = 3 }, firstPublicVersion: 3);
        Assert.Equal(PageChangeKind.New, Assert.Single(ListChanges()).Kind);
    }

    private static IEnumerable<XElement> FindMarks(string atom) =>
        XElement.Parse(atom).Elements("{http://purl.org/atompub/tombstones/1.0}deleted-entry");

    // The cancelled token keeps the harness from waiting for further events.
    private IEnumerable<PageChange> ListChanges() =>
        bus.GetRequiredService<ITestHarness>()
            .Published.Select<PagesChanged>(new CancellationToken(true))
            .SelectMany(published => published.Context.Message.Changes);

    private Task ShowAsync(Article article, int seconds = 0, int? firstPublicVersion = null) =>
        app
            .Services.GetRequiredService<ReadModelUpdater>()
            .UpdateAsync(
                new ArticlePublished
                {
                    Article = article,
                    StoredAt = Noon.AddSeconds(seconds),
                    FirstPublicVersion = firstPublicVersion,
                },
                default
            );

    private static ArticleNote CreateNote(string text, int version) =>
        new()
        {
            Kind = ArticleNoteKind.Correction,
            Text = text,
            Language = "en",
            Time = Noon,
            Version = version,
        };

    private static Article CreateArticle(int number) =>
        ArticleAddress.Assign(
            new Article
            {
                Id = $"{number:D16}",
                Version = 1,
                Language = "en",
                Section = ["News", "Local"],
                Headline = "Secret headline",
                Body = "<p>Secret words.</p>",
                Topics = ["Bridges"],
                Bylines = [new Byline { Name = "Desk" }],
                FirstPublished = Noon.AddMinutes(-number),
                Updated = Noon.AddMinutes(-number),
                Source = new Source { Name = "Secret source" },
            },
            new SiteOptions()
        );
}
