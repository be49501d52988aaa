using Broadsheet.Clients.Rendering;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Followers;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Modules;
using Broadsheet.Hosting.Senders;
using Broadsheet.Site.Social;
using Broadsheet.Social;
using Broadsheet.Social.Accounts;
using Broadsheet.Social.Desk;
using Broadsheet.Social.Posts;
using Broadsheet.Social.Sending;
using Broadsheet.Stores;
using Broadsheet.Stores.Connections;
using Broadsheet.Tests.Unit.Social.Fakes;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Xunit;

namespace Broadsheet.Tests.Unit.Social;

/// <summary>The module on SQLite, with its jobs run by hand.</summary>
internal sealed class SocialRig : IAsyncDisposable
{
    private const string Service = "ingestion";

    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("social");
    private readonly SqliteDatabase database;
    private readonly Dictionary<FakeNetwork, string> accountIds = [];
    private ServiceProvider? process;
    private List<Job> jobs = [];

    public SocialRig() => database = new(Path.Combine(folder.FullName, "test.db"), "");

    public SocialWorld World { get; } = new();

    public T Get<T>()
        where T : notnull => process!.GetRequiredService<T>();

    public string GetId(FakeNetwork network) => accountIds[network];

    public static SocialAccountOrder CreateOrder(FakeNetwork network) =>
        new()
        {
            Network = Enum.Parse<SocialNetwork>(network.Name),
            Server = network.Name + ".example",
            Name = "paper",
            Token = FakeNetwork.Token,
            Mode = PostingMode.All,
        };

    public Article CreateArticle(int number = 0) =>
        new()
        {
            Id = $"article{number:D9}",
            Language = "en",
            Section = ["News"],
            Headline = "Ferry returns",
            Body = "<p>RESTRICTED</p>",
            RestrictedTo = ["paid"],
            Pictures =
                number % 2 == 0
                    ?
                    [
                        new()
                        {
                            Address = "/media/a",
                            MediaId = new('a', 32),
                            Width = 1600,
                            Height = 900,
                            Alt = "A ferry\nat dawn",
                        },
                    ]
                    : [],
            FirstPublished = World.Time.Now(),
            Updated = World.Time.Now(),
            Source = new() { Name = "Paper" },
        };

    public Article AddNote(Article article, string text) =>
        article with
        {
            Notes =
            [
                .. article.Notes,
                new()
                {
                    Text = text,
                    Language = "en",
                    Time = World.Time.Now(),
                    Version = World.Stories[article.Id].State.Article.Version + 1,
                },
            ],
        };

    public async Task StartAsync()
    {
        await RestartAsync();
        await ConnectAsync();
    }

    public async Task ConnectAsync()
    {
        foreach (var network in World.Networks)
        {
            var account = await Get<AccountDesk>().SaveAsync(null, CreateOrder(network), testsWriting: true, default);
            Assert.Null(account.Problem);
            accountIds[network] = account.Value!.Id;
        }
        await RunAsync();
    }

    public async Task RestartAsync()
    {
        if (process is not null)
            await process.DisposeAsync();
        var services = new ServiceCollection().AddLogging().AddKeyedSingleton(Service, database);
        services
            .AddSingleton<TimeProvider>(World.Time)
            .AddSingleton<IHttpClientFactory>(World)
            .AddSingleton(Options.Create(World.Site));
        services
            .AddSingleton<RenderingServiceClient>()
            .AddSingleton<TimelineClient>()
            .AddSingleton(new StorageClient(World, World.Time, null!, null!));
        services
            .AddSingleton(new SendingHold(() => false, []))
            .AddSingleton<BusConnectionMonitor>()
            .AddSingleton<FollowerContext>()
            .AddSingleton<SocialFollower>();
        new SocialModule().AddComponents(services);
        process = services.BuildServiceProvider();
        await process.GetRequiredKeyedService<ConnectionStore>(Service).RunAsync(default);
        jobs =
        [
            Get<SocialFollower>(),
            .. Enum.GetValues<SocialNetwork>()
                .Select(network => ActivatorUtilities.CreateInstance<NetworkJob>(process, network)),
        ];
    }

    /// <summary>Lets some minutes pass, and runs each job once.</summary>
    public async Task RunAsync(double minutes = 0.25)
    {
        World.Time.Advance(TimeSpan.FromMinutes(minutes));
        Array.ForEach(World.Networks, network => network.FinishLateRequests());
        foreach (var job in jobs)
            await job.RunAsync(default).WaitAsync(TimeSpan.FromMinutes(2));
    }

    public Task StoreAsync(Article article, string state = ArticleStates.Published)
    {
        World.Store(article, state);
        return RunAsync();
    }

    /// <summary>Returns the function that restores the backup.</summary>
    public async Task<Func<Task>> BackUpAsync(bool isSnapshot = false, bool hasAccounts = true)
    {
        var accounts = await Get<AccountDirectory>().Records.ScanAsync(default);
        var posts = await Get<SocialPostStore>().Records.ScanAsync(default);
        var stories = World.Stories.ToDictionary();
        return async () =>
        {
            World.Time.Advance(TimeSpan.FromMinutes(isSnapshot ? 11 : 2));
            World.Stories = stories.ToDictionary();
            await Get<SocialPostStore>().Records.RemoveAsync(SocialPost.ByArticle.AtLeast(""), default);
            foreach (var post in posts)
                await Get<SocialPostStore>().Records.SetAsync(post, default);
            foreach (var account in accounts)
                await (
                    isSnapshot
                        ? Get<AccountDirectory>().Records.SetAsync(account, default)
                        : SocialModule.RestoreAsync(process!, account, default)
                );
            if (!hasAccounts)
                await ForgetAccountsAsync();
            if (!isSnapshot)
                await new SocialModule().NoteRestoreAsync(process!, default);
            await RestartAsync();
        };
    }

    public async Task<SocialPostReport> ReadAsync(string id, FakeNetwork network) =>
        (await Get<PostReporter>().ListAsync(await FindAsync(id), null, default)).Single(post =>
            post.Account == GetId(network)
        );

    public async Task<OutsideCopy?> ReadKillAsync(string id, FakeNetwork network) =>
        (await Get<PostReporter>().ListCopiesAsync(id, default)).SingleOrDefault(copy =>
            copy.Account.StartsWith(network.Name, StringComparison.Ordinal)
        );

    public async Task<Problem?> OrderAsync(string id, FakeNetwork network, SocialAction action, string? url = null) =>
        await CreateDesk().OrderAsync(await FindAsync(id), GetId(network), new(action, url));

    public async Task<Problem?> ChooseAsync(string id, FakeNetwork network, bool? isChosen, string? text = null) =>
        await CreateDesk().ChooseAsync(await FindAsync(id), [new(GetId(network), isChosen, text)]);

    public async ValueTask DisposeAsync()
    {
        await process!.DisposeAsync();
        database.Dispose();
        World.Dispose();
        folder.Delete(recursive: true);
    }

    private async Task ForgetAccountsAsync()
    {
        foreach (var id in accountIds.Values)
        {
            await Get<AccountDesk>().DisconnectAsync(id, default);
            await Get<AccountDirectory>().Records.RemoveAsync(id, default);
        }
    }

    private PostDesk CreateDesk() =>
        new(
            Get<AccountDirectory>(),
            Get<SocialPostStore>(),
            null!,
            null!,
            null!,
            Options.Create(World.Site),
            World.Time
        );

    private async Task<PostTarget> FindAsync(string id) =>
        new(
            id,
            World.Stories.GetValueOrDefault(id)?.State,
            null,
            await Get<AccountDirectory>().Records.ScanAsync(default),
            await Get<SocialPostStore>().ListAsync([id], default)
        );
}
