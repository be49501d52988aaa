using System.Net;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Publication.Library;
using Broadsheet.Site.Pictures;
using Broadsheet.Storage;
using Broadsheet.Storage.Articles;
using Broadsheet.Storage.Copies;
using Broadsheet.Storage.LivePosts;
using Broadsheet.Storage.Media;
using MassTransit.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Stores.Storage;

/// <summary>Pictures leave the site and the CDN with the last article that shows them.</summary>
public abstract class WithdrawnPictureTests : IAsyncLifetime
{
    private static readonly DateTimeOffset Noon = new(2026, 5, 3, 12, 0, 0, TimeSpan.Zero);
    private readonly FakeTimeProvider time = new(Noon);
    private ServiceProvider services = null!;
    private WebApplication app = null!;

    private protected TemporaryFolder Folder { get; } = new();

    internal abstract IArticleStore Store { get; }

    internal abstract ILivePostStore Posts { get; }

    public async ValueTask InitializeAsync()
    {
        services = await StorageServices.StartAsync(Store, time);
        var media = new FileMediaStore(Directory.CreateDirectory(Folder.GetFilePath("media")).FullName);
        foreach (var id in "12345".Select(GetMediumId))
        {
            var focus = new FocalPoint { X = 0.5, Y = 0.5 };
            await media.SaveAsync(
                new Medium
                {
                    Id = id,
                    Width = 320,
                    Height = 200,
                    Focus = focus,
                },
                [1],
                default
            );
            await media.SaveRenditionAsync(id, "320.webp", [1], default);
        }
        var builder = ProcessDefaults.CreateBuilder([]);
        builder.Logging.ClearProviders();
        builder
            .Services.AddSingleton<IMediaStore>(media)
            .AddSingleton(Store)
            .AddSingleton<TimeProvider>(time)
            .AddSingleton(new PictureRules(new(), time))
            .AddSingleton<RenditionService>()
            .AddSingleton<RenditionQueue>()
            .AddSingleton(Options.Create(new StorageOptions()));
        app = builder.Build();
        app.Urls.Add("http://127.0.0.1:0");
        app.MapMedia();
        await app.StartAsync();
    }

    public virtual async ValueTask DisposeAsync()
    {
        await app.DisposeAsync();
        await services.DisposeAsync();
        Folder.Dispose();
        GC.SuppressFinalize(this);
    }

    [Fact]
    public async Task Pictures_stills_replaced_pictures_and_those_of_posts_go_with_the_article_and_return_with_it()
    {
        await SaveAsync('a', "1");
        await SaveAsync('a', "2", stills: "3");
        await AddPostAsync('a', '4');
        Assert.Equal(("", ""), (await ListGoneAsync(), ListPurged()));
        await SaveAsync('a', "2", ArticleStatus.Withdrawn, stills: "3");
        Assert.Equal(("1234", "1234"), (await ListGoneAsync(), ListPurged()));
        await SaveAsync('a', "2", stills: "3");
        Assert.Equal("", await ListGoneAsync());
    }

    [Fact]
    public async Task A_file_that_a_post_links_to_goes_with_the_article()
    {
        await SaveAsync('a', "");
        await AddPostAsync('a', '4', LinkedDocument.FromIds([GetMediumId('5')]));
        await SaveAsync('a', "", ArticleStatus.Withdrawn);
        Assert.Equal(("45", "45"), (await ListGoneAsync(), ListPurged()));
    }

    [Fact]
    public async Task A_picture_stays_only_while_another_article_shows_it()
    {
        await SaveAsync('a', "123");
        await SaveAsync('b', "1", stills: "2");
        await SaveAsync('a', "123", ArticleStatus.Withdrawn);
        Assert.Equal(("3", "3"), (await ListGoneAsync(), ListPurged()));
        // A crash kept the version that drops the picture from being announced.
        await SaveAsync('b', "3", stills: "2", isAnnounced: false);
        await SaveAsync('b', "3", stills: "2");
        Assert.Equal(("1", "13"), (await ListGoneAsync(), ListPurged()));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_picture_stays_only_while_a_post_of_another_article_shows_it(bool isPostWithdrawn)
    {
        await SaveAsync('a', "1");
        await SaveAsync('b', "");
        var post = await AddPostAsync('b', '1');
        await SaveAsync('a', "1", ArticleStatus.Withdrawn);
        Assert.Equal(("", ""), (await ListGoneAsync(), ListPurged()));
        await ActivatorUtilities
            .CreateInstance<LivePostEditor>(services, Posts)
            .ChangeAsync(
                post.ArticleId,
                post.Id,
                isPostWithdrawn ? new LivePostEdit { Withdraw = true } : new LivePostEdit { Pictures = [] },
                default
            );
        Assert.Equal(("1", "1"), (await ListGoneAsync(), ListPurged()));
    }

    [Theory]
    [InlineData("320.webp")]
    [InlineData("320.avif")]
    public async Task Renditions_and_their_stand_ins_have_the_tags_of_both_CDNs(string name)
    {
        using var response = await GetAsync('1', name);
        Assert.Equal([$"media:{GetMediumId('1')},site"], response.Headers.GetValues("Cache-Tag"));
        Assert.Equal([$"media:{GetMediumId('1')} site"], response.Headers.GetValues("Surrogate-Key"));
    }

    /// <summary>Stores articles and a post that have picture 1 in each possible place, and some that do not.</summary>
    private protected async Task SaveUsesAsync()
    {
        await SaveAsync('a', "1");
        await SaveAsync('b', "2", stills: "1");
        await SaveAsync('f', "1");
        foreach (var name in "cdef")
            await SaveAsync(name, "2");
        await AddPostAsync('e', '1');
        await AddPostAsync('e', '2');
        var (picture, still) = (await FindAsync('a'), await FindAsync('b'));
        var (planned, copied) = (await FindAsync('c'), await FindAsync('d'));
        var plan = new PlannedChange
        {
            Id = "plan",
            Time = Noon.AddDays(1),
            From = planned.Article,
            To = picture.Article,
        };
        var copy = new SourceCopy(still.Article with { Id = new('9', 16) }, still.Newest, Named: false);
        Assert.True(await Store.SaveAsync(planned with { Plans = [plan], Revision = 2 }, planned, default));
        Assert.True(await Store.SaveAsync(copied with { Others = [copy], Revision = 2 }, copied, default));

        async Task<StoredArticle> FindAsync(char name) => (await Store.FindAsync(new string(name, 16), default))!;
    }

    private protected async Task AssertKillFindsUsesAsync()
    {
        var articles = await Store.FindByMediumAsync(GetMediumId('1'), default);
        Assert.Equal("abcd", string.Concat(articles.Select(article => article.Id[0]).Order()));
        Assert.Equal(new('1', 16), Assert.Single(await Posts.FindByMediumAsync(GetMediumId('1'), default)).Id);
    }

    private protected static string GetMediumId(char digit) => new(digit, 32);

    private static Picture CreatePicture(char digit) => new() { MediaId = GetMediumId(digit) };

    private protected async Task SaveAsync(
        char name,
        string pictures,
        ArticleStatus status = ArticleStatus.Published,
        string stills = "",
        bool isAnnounced = true
    )
    {
        var current = await Store.FindAsync(new string(name, 16), default);
        var next = new StoredArticle
        {
            Article = new Article
            {
                Id = new string(name, 16),
                Version = (current?.Article.Version ?? 0) + 1,
                Status = status,
                Kind = ArticleKind.Live,
                Language = "en",
                Section = ["News"],
                Headline = "Bridge closed",
                Body = "<p>Words.</p>",
                Pictures = [.. pictures.Select(CreatePicture)],
                Videos =
                [
                    .. stills.Select(still => new Video
                    {
                        Address = "https://site.example/a.mp4",
                        Still = CreatePicture(still),
                    }),
                ],
                FirstPublished = Noon,
                Updated = Noon,
                Source = new Source { Name = "The Gazette" },
            },
            StoredAt = Noon,
            Newest = new CopyStamp(Noon, Noon),
            Revision = (current?.Revision ?? 0) + 1,
        };
        Assert.True(await Store.SaveAsync(next, current, default));
        if (isAnnounced)
            await services.GetRequiredService<ArticleAnnouncer>().AnnounceAsync(next, default);
    }

    private protected async Task<LivePost> AddPostAsync(
        char article,
        char picture,
        IReadOnlyList<LinkedDocument>? files = null
    )
    {
        var post = new LivePost
        {
            Id = new string(picture, 16),
            ArticleId = new string(article, 16),
            Revision = 1,
            Body = "<p>Words.</p>",
            Pictures = [CreatePicture(picture)],
            Published = Noon,
            Updated = Noon,
        };
        var stored = new StoredLivePost
        {
            Post = post,
            StoredAt = Noon,
            Documents = files,
        };
        Assert.True(await Posts.SaveAsync(stored, 0, default));
        return post;
    }

    private async Task<HttpResponseMessage> GetAsync(char picture, string name)
    {
        using var client = new HttpClient();
        return await client.GetAsync($"{app.Urls.Single()}/media/{GetMediumId(picture)}/{name}");
    }

    private protected async Task<string> ListGoneAsync()
    {
        var gone = "";
        foreach (var picture in "12345")
        {
            using var response = await GetAsync(picture, "320.webp");
            if (response.StatusCode == HttpStatusCode.OK)
                continue;
            Assert.Equal((HttpStatusCode.Gone, true), (response.StatusCode, response.Headers.CacheControl?.NoStore));
            gone += picture;
        }
        // The library asks for many at once, and must say what readers get.
        var withdrawn = await Store.MediumUses.FilterWithdrawnAsync([.. "12345".Select(GetMediumId)], default);
        Assert.Equal(gone.Select(GetMediumId), withdrawn.Order(StringComparer.Ordinal));
        return gone;
    }

    // The cancelled token keeps the harness from waiting for further events.
    private string ListPurged() =>
        string.Concat(
            services
                .GetRequiredService<ITestHarness>()
                .Published.Select<PagesChanged>(new CancellationToken(true))
                .SelectMany(published => published.Context.Message.Tags)
                .Where(PictureTag.Matches)
                .Select(tag => tag["media:".Length])
                .Order()
        );
}
