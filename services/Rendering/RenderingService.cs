using Broadsheet.Clients;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Followers;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Modules;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Comments;
using Broadsheet.Rendering.Fronts;
using Broadsheet.Rendering.Newsletters;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Reads;
using Broadsheet.Rendering.Redirects;
using Broadsheet.Rendering.Social;
using Broadsheet.Rendering.Sponsors;
using Broadsheet.Rendering.Syndication;
using Broadsheet.Rendering.Syndication.Tv;
using Broadsheet.Rendering.Themes;
using Broadsheet.Site.Pictures;
using Broadsheet.Stores;
using Broadsheet.Stores.Documents;
using MassTransit;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Broadsheet.Rendering;

/// <summary>
/// Renders the website's pages from its own read model. Events keep the model up to date; Storage's export rebuilds it.
/// Each page names its tags in <c>Cache-Tag</c>, and <see cref="PagesChanged"/> names the tags that changed.
/// </summary>
public sealed class RenderingService() : SiteModule(ModuleManifest.Find("rendering"))
{
    /// <summary>First line of <c>--help</c>.</summary>
    public const string About = "Broadsheet rendering: renders the website's pages.";

    /// <summary>Registers the service's dependencies.</summary>
    public override void Add(WebApplicationBuilder builder)
    {
        builder.AddValidatedOptions<RenderingOptions>("Rendering");
        builder.AddStoreFailures();
        builder.AddSharding("rendering", "articles" + IReadModel.Shape, "livePosts" + IReadModel.Shape);
        builder.AddValidatedOptions<SyndicationOptions>("Syndication");
        if (builder.Configuration.GetMongoConnection() is { } connection)
            builder.Services.AddKeyedSingleton<IReadModel>(PictureFilter.StoredKey, (services, _) =>
                new MongoReadModel(
                    MongoDatabase.Open(connection, "rendering"),
                    services.GetRequiredService<TimeProvider>()
                )
            );
        else
        {
            builder.Services.AddKeyedSingleton<IReadModel>(PictureFilter.StoredKey, (services, _) =>
                new SqliteReadModel(
                    services.GetRequiredService<DataFolder>().GetFilePath($"rendering{IReadModel.Shape}.db"),
                    services.GetRequiredService<TimeProvider>(),
                    services.GetRequiredService<ILogger<SqliteReadModel>>()
                )
            );
            builder.AddStartCheck(services => services.GetRequiredService<IReadModel>());
        }
        StoredSiteRecords.AddCopy(builder, "rendering", needsRedirects: true);
        builder.Services.AddSingleton<PageEvictor>().AddSingleton<OtherBuilds>();
        builder.Services.AddJob<SubsectionMenus>(SubsectionMenus.Schedule, (menus, stopping) =>
            menus.RefreshAsync(stopping)
        );
        builder.Services.AddSingleton<IBackgroundJob>(services => services.GetRequiredService<PageEvictor>());
        builder.Services.TryAddSingleton<PictureRules>();
        builder.Services.AddSingleton<IReadModel, PictureFilter>();
        builder.Services.AddSingleton<ISiteRecordListener, PictureRuleListener>();
        builder.Services.AddSingleton<ObsoleteData>().AddJob<OldReadModelCheck>();
        builder.Services.AddSingleton<ReadModelUpdater>();
        builder.Services.AddSingleton<LivePostUpdater>();
        builder.AddExportSync<ReadModelSync>("read model");
        builder.AddSearchClient();
        builder.Services.AddSingleton<RelatedArticlesClient>();
        builder.Services.AddSingleton<MirrorAddresses>();
        builder.Services.AddSingleton<ISiteRecordListener>(services => services.GetRequiredService<MirrorAddresses>());
        builder.Services.AddSingleton<ReadRanking>();
        builder.Services.AddSingleton<PageContextBuilder>().AddSingleton<SponsorCatalog>();
        builder.Services.AddSingleton<ISiteRecordListener>(services => services.GetRequiredService<SponsorCatalog>());
        builder.Services.AddSingleton<MessagePages>();
        builder.Services.AddSingleton<MostReadArticles>();
        builder.Services.AddSingleton<ArticlePages>().AddSingleton<CanonicalUrls>();
        builder
            .Services.AddSingleton<SitePages>()
            .AddSingleton<HomePages>()
            .AddSingleton<ArchivePages>()
            .AddSingleton<RedirectPatterns>();
        builder.Services.AddSingleton<RedirectResolver>().AddSingleton<StaticPageCatalog>();
        builder.Services.AddSingleton<ISiteRecordListener>(services =>
            services.GetRequiredService<StaticPageCatalog>()
        );
        builder.Services.AddFronts();
        builder.AddThemes();
        builder.AddComments();
        builder.Services.AddSingleton<MessageRenderer>().AddSingleton<AudienceRoutes>();
        builder.Services.AddSingleton<SearchPages>();
        builder.Services.AddSingleton<TermUsageReader>().AddSingleton<ISiteRecordListener, TopicListener>();
        builder.Services.AddSingleton<FeedPages>();
        builder.Services.AddSingleton<ArticleFiles>();
        builder.Services.AddSingleton<SitemapPages>();
        builder.Services.AddSingleton<TvPages>();
        builder.Services.AddSingleton<PodcastFeed>();
        builder.Services.AddHostedService<LogoCheck>();
        builder.Services.AddSingleton<ISiteRecordListener, SiteChangeListener>();
    }

    /// <summary>Adds the service's consumers to the bus.</summary>
    public override void AddConsumers(IBusRegistrationConfigurator bus)
    {
        bus.AddConsumerPerShape<ShowArticle>(IReadModel.Shape);
        bus.AddConsumerPerShape<ShowLivePost>(IReadModel.Shape);
        bus.AddConsumerPerProcess<RebuildReadModel>();
        bus.AddConsumerPerProcess<RankReads>();
        bus.AddConsumerPerProcess<CompareBuilds>();
    }

    /// <summary>Maps the service's routes.</summary>
    public override void Map(IEndpointRouteBuilder routes)
    {
        routes.MapPages();
        AudienceRoutes.Map(routes);
        SocialBriefs.Map(routes);
    }
}
