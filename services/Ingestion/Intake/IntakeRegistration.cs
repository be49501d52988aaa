using Broadsheet.Api;
using Broadsheet.Clients;
using Broadsheet.Content.Pictures;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Metrics;
using Broadsheet.Hosting.Modules;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Api;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Ingestion.Intake.Files;
using Broadsheet.Ingestion.Intake.LivePosts;
using Broadsheet.Ingestion.Intake.Review;
using Broadsheet.Site.Pictures;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Broadsheet.Ingestion.Intake;

/// <summary>Registers the components and endpoints that accept articles and deliver them to Storage.</summary>
internal static class IntakeRegistration
{
    /// <summary>
    /// Registers the components. The caller registers an <see cref="IAcceptanceStore"/>, the
    /// <see cref="IFailedAcceptances"/> and the <see cref="ISourceNotes"/>.
    /// </summary>
    public static void AddIntake(this WebApplicationBuilder builder)
    {
        builder.AddReadiness("acceptances", (services, cancellation) =>
            services.GetRequiredService<IAcceptanceStore>().GetMissingAsync(cancellation)
        );
        builder.AddMeasurement("acceptances", async (services, cancellation) =>
            SiteMetrics.RecordBacklog(
                "waiting",
                await AcceptanceBacklog.ReadAsync(
                    services.GetRequiredService<IAcceptanceStore>(),
                    services.GetRequiredService<IFailedAcceptances>(),
                    cancellation
                ),
                services.GetRequiredService<TimeProvider>().GetUtcNow()
            )
        );
        builder.Services.AddSingleton<Outbox>();
        builder.Services.AddHostedService(services => services.GetRequiredService<Outbox>());
        builder
            .Services.AddSingleton<ArticleIntake>()
            .AddSingleton<RestrictionCheck>()
            .AddSingleton<TranslationReview>()
            .AddSingleton<ChangeLog>()
            .AddSingleton<ReviewDesk>();
        builder.Services.AddSingleton<EmbargoHold>().AddSingleton<ReviewEditor>().AddJob<ReviewRetention>();
        builder.AddMeasurement("review queue", (services, cancellation) =>
            services.GetRequiredService<ReviewRetention>().RecordMetricsAsync(cancellation)
        );
        builder.Services.AddJob<ReceiptRetention>();
        builder.Services.AddJob<OverdueHolds>();
        builder.Services.AddSingleton<ReceiptRecorder>().AddJob<DirectTakedowns>();
        builder.Services.AddDocuments(ServiceOptions.IngestionName, LatePictures.Schema);
        builder.Services.AddJob<LatePictureSender>();
        builder.Services.AddHostedService<SampleLoader>();
        builder.Services.AddHostedService<IntakeWarmUp>();
        builder.Services.AddSingleton<DroppedExports>().AddJob<DropFolderWatcher>();
        builder.AddStorageClient();
        builder.AddSearchClient();
        builder.AddPictureImport();
        builder.Services.AddSingleton<KilledArticleFinder>();
        builder.Services.AddSingleton<DeliveryNotices>();
        builder.Services.AddSingleton<PendingWrites>();
        builder.Services.TryAddSingleton<PictureRules>();
        builder.Services.AddSingleton<IIntake, IntakeProgress>();
        builder.Services.AddSingleton<ArticlePreviewer>().AddSingleton<PreviewApi>();
        builder.Services.AddSingleton<ArticleEditSender>();
        builder.Services.AddSingleton<LivePostSender>();
        builder.Services.AddSingleton<AttachedPictures>().AddSingleton<ReviewPhotos>();
    }

    /// <summary>Maps the endpoints for articles, live posts, saved pages and pictures.</summary>
    public static void MapIntake(this IEndpointRouteBuilder routes)
    {
        routes.MapWaitingWrites();
        routes.GetApi().ExplainItemsInReview();
        var articles = routes.GetApi(SectionReach.Article);
        articles.MapReview();
        articles.MapArticles();
        articles.MapArticleReads();
        var submissions = routes.GetApi(SectionReach.Handler, EndpointEffect.Private);
        PreviewApi.Map(submissions);
        submissions.MapDocuments();
        var changes = articles.MapGroup("").WithMetadata(ApiParameter.IfMatch);
        changes.MapArticleOrders();
        changes.MapArticleEdits();
        changes.MapLivePosts();
    }
}
