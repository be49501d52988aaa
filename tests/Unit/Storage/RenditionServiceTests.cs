using System.Collections.Concurrent;
using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Backup;
using Broadsheet.Publication.Library;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Site.Pictures;
using Broadsheet.Storage;
using Broadsheet.Storage.Articles;
using Broadsheet.Storage.Media;
using Broadsheet.Tests.Unit.Pictures;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Xunit;

namespace Broadsheet.Tests.Unit.Storage;

/// <summary>Existing renditions are served at once; missing ones are created for clients in turn.</summary>
public sealed class RenditionServiceTests : IAsyncDisposable
{
    private const string Attacker = "203.0.113.7";
    private const string Reader = "198.51.100.1";

    private static readonly NormalizedImage SmallPicture = ImageNormalizer
        .NormalizeImage(SamplePictures.Jpeg(700, 500), null)
        .Value!;
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    private readonly FakeMediaStore store = new();
    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet-renditions-").FullName;
    private WebApplication? app;

    public async ValueTask DisposeAsync()
    {
        store.Unblocked.TrySetResult();
        if (app is not null)
            await app.DisposeAsync();
        Directory.Delete(folder, recursive: true);
    }

    private async Task<HttpClient> StartAsync(
        int concurrency = 2,
        int requestsPerMinute = 1_000_000,
        bool createsInAdvance = false
    )
    {
        var builder = ProcessDefaults.CreateBuilder([]);
        builder.WebHost.UseTestServer();
        builder.Logging.ClearProviders();
        builder
            .Services.AddSingleton<IMediaStore>(store)
            .AddSingleton<IArticleStore>(_ => new SqliteArticleStore(Path.Combine(folder, "storage.db")))
            .AddSingleton(services => ((SqliteArticleStore)services.GetRequiredService<IArticleStore>()).Journal)
            .AddSingleton(TimeProvider.System)
            .AddSingleton(new PictureRules(new(), TimeProvider.System))
            .AddSingleton<RenditionService>()
            .AddSingleton<RenditionQueue>()
            .AddSingleton(
                Options.Create(
                    new StorageOptions { RenditionsAtOnce = concurrency, RenditionsPerClient = requestsPerMinute }
                )
            );
        if (createsInAdvance)
            builder.Services.AddHostedService(services => services.GetRequiredService<RenditionQueue>());
        app = builder.Build();
        app.MapMedia();
        await app.StartAsync();
        return app.GetTestClient();
    }

    private string AddPicture(int number)
    {
        var medium = SmallPicture.Medium with { Id = number.ToString("x32") };
        store.Media[medium.Id] = medium;
        return medium.Id;
    }

    private static async Task<HttpResponseMessage> GetAsync(
        HttpClient client,
        string address,
        string clientAddress = Reader,
        CancellationToken cancellation = default
    )
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, address)
        {
            Headers = { { "X-Forwarded-For", clientAddress } },
        };
        return await client.SendAsync(request, cancellation);
    }

    [Fact]
    public async Task Existing_renditions_are_served_while_a_client_requests_and_abandons_new_ones()
    {
        using var client = await StartAsync();
        var existing = Enumerable.Range(0, 10).Select(number => $"/media/{AddPicture(number)}/320.jpg").ToList();
        foreach (var address in existing)
            store.SavedRenditions[address["/media/".Length..]] = [1, 2, 3];
        using var readsFinished = new CancellationTokenSource();
        var attack = Task.Run(async () =>
        {
            // Twenty requests are open at any moment, like 200 a second that are each closed after 0.1 s.
            var openRequests = new Queue<(Task<HttpResponseMessage> Asked, CancellationTokenSource Patience)>();
            for (var number = 0; !readsFinished.IsCancellationRequested; number++)
            {
                var timeout = new CancellationTokenSource();
                openRequests.Enqueue(
                    (
                        GetAsync(
                            client,
                            $"/media/{AddPicture(1_000 + number)}/{320 + 160 * (number % 2)}.avif",
                            Attacker,
                            timeout.Token
                        ),
                        timeout
                    )
                );
                if (openRequests.Count > 20)
                    await AbandonAsync(openRequests.Dequeue());
                await Task.Yield();
            }
            while (openRequests.TryDequeue(out var request))
                await AbandonAsync(request);
        });
        await store.Started.Task.WaitAsync(Patience);
        foreach (var number in Enumerable.Range(0, 1_000))
        {
            using var response = await GetAsync(
                    client,
                    existing[number % existing.Count],
                    number % 2 == 0 ? Reader : Attacker
                )
                .WaitAsync(Patience);
            Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        }
        await readsFinished.CancelAsync();
        await attack.WaitAsync(Patience);
    }

    [Fact]
    public async Task The_renditions_of_a_lead_picture_are_stored_before_the_answer()
    {
        using var client = await StartAsync();
        store.Unblocked.TrySetResult();
        var id = AddPicture(1);
        using var response = await client.PostAsync($"/articles/media/{id}/lead", null);
        Assert.Equal(HttpStatusCode.NoContent, response.StatusCode);
        Assert.Contains($"{id}/480.webp", store.SavedRenditions.Keys);
        Assert.Contains($"{id}/480-16x9.webp", store.SavedRenditions.Keys);
    }

    private static async Task AbandonAsync((Task<HttpResponseMessage> Asked, CancellationTokenSource Patience) request)
    {
        using var timeout = request.Patience;
        await timeout.CancelAsync();
        try
        {
            (await request.Asked).Dispose();
        }
        catch (OperationCanceledException) { }
    }

    [Fact]
    public async Task An_abandoned_rendition_is_not_started_but_a_started_one_is_saved()
    {
        using var client = await StartAsync(concurrency: 1);
        var id = AddPicture(1);
        store.BlockedId = id;
        using var disconnect = new CancellationTokenSource();
        var started = GetAsync(client, $"/media/{id}/320.jpg", Attacker, disconnect.Token);
        await store.Started.Task.WaitAsync(Patience);
        List<Task<HttpResponseMessage>> waiting =
        [
            .. new[] { 2, 3, 4 }.Select(number =>
                GetAsync(client, $"/media/{AddPicture(number)}/320.jpg", Attacker, disconnect.Token)
            ),
        ];
        // Another reader requests one of the three.
        var sharedRequest = GetAsync(client, $"/media/{AddPicture(3)}/320.jpg");
        await store.WaitForLookupsAsync(4 + 1, Patience);
        await disconnect.CancelAsync();
        foreach (var request in waiting.Append(started))
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => request);
        store.Unblocked.SetResult();
        using var response = await sharedRequest.WaitAsync(Patience);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        using var last = await GetAsync(client, $"/media/{AddPicture(5)}/320.jpg").WaitAsync(Patience);
        Assert.Equal(
            [$"{id}/320.jpg", $"{AddPicture(3)}/320.jpg", $"{AddPicture(5)}/320.jpg"],
            store.SavedRenditions.Keys.Order()
        );
    }

    [Fact]
    public async Task A_client_that_requests_too_many_new_renditions_gets_429_and_others_do_not()
    {
        using var client = await StartAsync(requestsPerMinute: 2);
        foreach (var number in new[] { 1, 2 })
            (await GetAsync(client, $"/media/{AddPicture(number)}/320.jpg", Attacker)).Dispose();
        using var refused = await GetAsync(client, $"/media/{AddPicture(3)}/320.jpg", Attacker);
        Assert.Equal(
            (HttpStatusCode.TooManyRequests, TimeSpan.FromSeconds(5)),
            (refused.StatusCode, refused.Headers.RetryAfter!.Delta)
        );
        Assert.Contains("Try again in a few seconds", await refused.Content.ReadAsStringAsync());
        using var existing = await GetAsync(client, $"/media/{AddPicture(1)}/320.jpg", Attacker);
        Assert.Equal(HttpStatusCode.OK, existing.StatusCode);
        using var other = await GetAsync(client, $"/media/{AddPicture(3)}/320.jpg");
        Assert.Equal(HttpStatusCode.OK, other.StatusCode);
    }

    [Theory]
    [InlineData("203.0.113.7", "203.0.113.7")]
    [InlineData("evil, 203.0.113.7", "203.0.113.7")]
    [InlineData("::ffff:203.0.113.7", "203.0.113.7")]
    [InlineData("2001:db8:1:2:3::4", "20010db800010002")]
    [InlineData("unknown", "192.0.2.1")]
    [InlineData(null, "192.0.2.1")]
    public void Clients_are_identified_by_the_last_forwarded_address(string? forwardedFor, string expected) =>
        Assert.Equal(expected, RenditionService.GetClientKey(forwardedFor, IPAddress.Parse("192.0.2.1")));

    [Theory]
    [InlineData("640-1x1.avif", HttpStatusCode.OK)]
    [InlineData("320-4x3.jpg", HttpStatusCode.OK)]
    [InlineData("1920.jpg", HttpStatusCode.NotFound)]
    [InlineData("960-4x3.jpg", HttpStatusCode.OK)]
    [InlineData("320-16x9.webp", HttpStatusCode.OK)]
    public async Task Every_shape_is_created_unless_it_would_enlarge_the_picture(string name, HttpStatusCode status)
    {
        using var client = await StartAsync();
        using var response = await GetAsync(client, $"/media/{AddPicture(1)}/{name}");
        Assert.Equal(status, response.StatusCode);
        // A rendition that an earlier release created is still served.
        store.SavedRenditions[$"{AddPicture(2)}/{name}"] = [1];
        using var existing = await GetAsync(client, $"/media/{AddPicture(2)}/{name}");
        Assert.Equal(HttpStatusCode.OK, existing.StatusCode);
    }

    [Theory]
    [InlineData(2_560, 1_707)]
    [InlineData(700, 500)]
    [InlineData(500, 2_000)]
    [InlineData(1_281, 1_281)]
    [InlineData(200, 100)]
    public void Pages_link_every_allowed_rendition_and_no_others(int width, int height)
    {
        var site = new SiteOptions();
        var picture = new Picture
        {
            MediaId = new string('a', 32),
            Width = width,
            Height = height,
        };
        var links = new[]
        {
            PicturePlacement.Lead,
            PicturePlacement.Text,
            PicturePlacement.Front,
            PicturePlacement.Card,
        }
            .Select(place => PictureView.Render(picture, place, "").ToString()!)
            .Concat(Enum.GetValues<AspectRatio>().Select(ratio => PictureUrls.Find(site, picture, ratio)!.Address))
            .Append(PictureView.FindAddress(picture, 960)!);
        var linked = links
            .SelectMany(text => Regex.Matches(text, "/media/a{32}/([^ \",]+)").Select(match => match.Groups[1].Value))
            .Distinct()
            .Order();
        Assert.Equal(Rendition.GetLinkedRenditions(width, height).Select(rendition => rendition.Name).Order(), linked);
    }

    [Fact]
    public async Task Linked_WebP_and_JPEG_renditions_are_created_when_a_picture_arrives()
    {
        using var client = await StartAsync(createsInAdvance: true);
        var medium = JsonSerializer.Serialize(SmallPicture.Medium, JsonDefaults.Options);
        using var response = await client.PutAsync(
            $"/articles/media/{SmallPicture.Medium.Id}?medium={Uri.EscapeDataString(medium)}",
            new ByteArrayContent(SmallPicture.Master)
        );
        Assert.Equal(HttpStatusCode.NoContent, response.StatusCode);
        var expected = Rendition
            .GetLinkedRenditions(SmallPicture.Medium.Width, SmallPicture.Medium.Height)
            .Where(rendition => rendition.Format != "avif")
            .Select(rendition => $"{SmallPicture.Medium.Id}/{rendition.Name}")
            .ToList();
        await store.WaitForSavesAsync(expected.Count, Patience);
        Assert.Equal(expected.Order(), store.SavedRenditions.Keys.Order());
    }

    [Fact]
    public async Task The_first_readers_of_an_AVIF_rendition_get_WebP_while_it_is_made()
    {
        using var client = await StartAsync(createsInAdvance: true);
        var path = $"/media/{AddPicture(1)}/640.avif";
        using var first = await GetAsync(client, path);
        Assert.Equal("image/webp", first.Content.Headers.ContentType!.MediaType);
        Assert.Equal(TimeSpan.FromMinutes(1), first.Headers.CacheControl!.MaxAge);
        await store.WaitForSavesAsync(2, Patience);
        using var second = await GetAsync(client, path);
        Assert.Equal("image/avif", second.Content.Headers.ContentType!.MediaType);
        Assert.Contains("immutable", second.Headers.CacheControl!.ToString());
    }

    /// <summary>An in-memory store that can hold back one master until the test releases it.</summary>
    private sealed class FakeMediaStore : IMediaStore
    {
        public IAsyncEnumerable<Medium> ListAsync(CancellationToken cancellation) => throw new NotSupportedException();

        public IAsyncEnumerable<KilledPicture> ListKilledAsync(CancellationToken cancellation) =>
            throw new NotSupportedException();

        public Task DeleteAsync(string id, CancellationToken cancellation) => throw new NotSupportedException();

        public Task DeleteRenditionsAsync(string id, IReadOnlySet<string> kept, CancellationToken cancellation) =>
            throw new NotSupportedException();

        public Task KillAsync(KilledPicture killed, CancellationToken cancellation) =>
            throw new NotSupportedException();

        public Task<KilledPicture?> FindKilledAsync(string id, CancellationToken cancellation) =>
            Task.FromResult<KilledPicture?>(null);

        private readonly SemaphoreSlim saved = new(0);
        private readonly SemaphoreSlim lookups = new(0);

        public ConcurrentDictionary<string, Medium> Media { get; } = new();

        public ConcurrentDictionary<string, byte[]> SavedRenditions { get; } = new();

        public string? BlockedId { get; set; }

        public TaskCompletionSource Started { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource Unblocked { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task<Medium?> FindAsync(string id, CancellationToken cancellation)
        {
            lookups.Release();
            return Task.FromResult(Media.GetValueOrDefault(id));
        }

        public Task SaveAsync(Medium medium, byte[] master, CancellationToken cancellation)
        {
            Media[medium.Id] = medium;
            return Task.CompletedTask;
        }

        public async Task<byte[]?> FindMasterAsync(string id, CancellationToken cancellation)
        {
            Started.TrySetResult();
            if (id == BlockedId)
                await Unblocked.Task;
            return SmallPicture.Master;
        }

        public Task<byte[]?> FindRenditionAsync(string id, string name, CancellationToken cancellation) =>
            Task.FromResult(SavedRenditions.GetValueOrDefault($"{id}/{name}"));

        public Task SaveRenditionAsync(string id, string name, byte[] content, CancellationToken cancellation)
        {
            SavedRenditions[$"{id}/{name}"] = content;
            saved.Release();
            return Task.CompletedTask;
        }

        public Task WaitForLookupsAsync(int count, TimeSpan timeout) => WaitAsync(lookups, count, timeout);

        public Task WaitForSavesAsync(int count, TimeSpan timeout) => WaitAsync(saved, count, timeout);

        private static async Task WaitAsync(SemaphoreSlim semaphore, int count, TimeSpan timeout)
        {
            for (var time = 1; time <= count; time++)
                Assert.True(
                    await semaphore.WaitAsync(timeout),
                    $"{time - 1} of {count} within {timeout.TotalSeconds} s."
                );
        }
    }
}
