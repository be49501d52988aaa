using Broadsheet.Api;
using Broadsheet.Clients;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Followers;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Modules;
using Broadsheet.Hosting.Outside;
using Broadsheet.Hosting.Senders;
using Broadsheet.Social.Accounts;
using Broadsheet.Social.Desk;
using Broadsheet.Social.Networks;
using Broadsheet.Social.Posts;
using Broadsheet.Social.Sending;
using Broadsheet.Stores.Connections;
using Broadsheet.Stores.Documents;
using MassTransit;

namespace Broadsheet.Social;

/// <summary>Posts articles to social networks, and makes the posts follow corrections and kills.</summary>
public sealed class SocialModule() : SiteModule(ModuleManifest.Find("social"))
{
    private const string Remedy = "Open Settings, Social accounts in the newsroom. It shows what needs attention.";
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMinutes(30);

    public override void Add(WebApplicationBuilder builder)
    {
        AddComponents(builder.Services);
        builder.AddStorageClient();
        builder.AddTimelineClient();
        builder.AddRenderingClient();
        builder.AddFollower<SocialFollower>();
        var networks = Enum.GetValues<SocialNetwork>();
        foreach (var network in networks)
            AddNetwork(builder, network);
        builder.Services.AddSingleton(
            new Sender(Manifest.Name, [SocialFollower.Name, .. networks.Select(NetworkJob.GetName)])
            {
                HasRecipients = (services, cancellation) =>
                    services.GetRequiredService<AccountDirectory>().Records.AnyAsync(cancellation),
            }
        );
    }

    // A queue that ends with its process costs the broker no disk, on the many sites without accounts.
    public override void AddConsumers(IBusRegistrationConfigurator bus) =>
        bus.AddConsumerPerProcess<MarkPostsDue>(endpoint => endpoint.SkipWhileUnused<SocialFollower, SocialAccount>());

    public override void Map(IEndpointRouteBuilder routes)
    {
        routes.GetOperatorApi().MapSocialAccounts();
        routes.GetApi(SectionReach.Handler).MapSocialPosts();
    }

    public override ModuleEraser CreateEraser(IServiceProvider services) =>
        ActivatorUtilities.CreateInstance<SocialEraser>(services);

    public override Task<IReadOnlyList<OutsideCopy>> ListOutsideCopiesAsync(
        IServiceProvider services,
        string id,
        CancellationToken cancellation
    ) => services.GetRequiredService<PostReporter>().ListCopiesAsync(id, cancellation);

    public override Task NoteRestoreAsync(IServiceProvider services, CancellationToken cancellation)
    {
        var now = services.GetRequiredService<TimeProvider>().Now();
        return services.GetRequiredService<DocumentCollection<SiteRestore>>().SetAsync(new(now), cancellation);
    }

    internal void AddComponents(IServiceCollection services)
    {
        // Parts of a backup are restored in reverse order, and no account may start without its posts.
        services.AddSavedConnections(Manifest.Service);
        services.AddDocuments(Manifest.Service, SocialAccount.Schema, RestoreAsync);
        services.AddDocuments(Manifest.Service, SocialPost.Schema);
        services.AddDocuments(Manifest.Service, SiteRestore.Schema);
        services.AddSingleton<NetworkTransport>().AddSingleton<AccountDirectory>().AddSingleton<SocialPostStore>();
        services.AddSingleton<PostSources>();
        services.AddSingleton<AccountDesk>().AddSingleton<PostDesk>().AddSingleton<PostReporter>();
    }

    internal static Task RestoreAsync(IServiceProvider services, SocialAccount account, CancellationToken cancellation)
    {
        var now = services.GetRequiredService<TimeProvider>().Now();
        return services
            .GetRequiredService<AccountDirectory>()
            .Records.SetAsync(account.OpenGap(now) with { Restored = now }, cancellation);
    }

    private static void AddNetwork(WebApplicationBuilder builder, SocialNetwork network)
    {
        var name = NetworkJob.GetName(network);
        builder.AddOutsideService(
            name,
            Remedy,
            CheckInterval,
            (services, stopping) => services.GetRequiredService<AccountDesk>().CheckAsync(network, stopping),
            services =>
                services.GetRequiredService<AccountDirectory>().IsInUse(network)
                && !services.GetRequiredService<SendingHold>().IsOn
        );
        builder.Services.AddSingleton<Job>(services =>
        {
            var job = ActivatorUtilities.CreateInstance<NetworkJob>(services, network);
            job.HealthChanged += services.GetRequiredKeyedService<OutsideMonitor>(name).Wake;
            return job;
        });
    }
}
