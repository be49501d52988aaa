using Broadsheet.Clients.Comments;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Ingestion.Intake.Api;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Imports;

/// <summary>Registers the import of exports of WordPress, Ghost and Disqus.</summary>
internal static class ImportRegistration
{
    public static void AddImports(this WebApplicationBuilder builder)
    {
        var services = builder.Services;
        services.AddDocuments(ServiceOptions.IngestionName, ImportJob.Schema);
        services.AddDocuments(ServiceOptions.IngestionName, ImportPart.Schema);
        services.AddDocuments(ServiceOptions.IngestionName, ImportMedium.Schema);
        services.AddDocuments(ServiceOptions.IngestionName, ImportedItem.Schema);
        services.AddSingleton<ImportStore>().AddSingleton<ImportControl>().AddJob<ImportWorker>();
        services.AddJob<ScheduledFileRedirector>();
        services
            .AddSingleton<MediaKeeper>()
            .AddSingleton<FileRedirector>()
            .AddSingleton<PostImporter>()
            .AddSingleton<ListImporter>()
            .AddSingleton<PagePlacer>()
            .AddSingleton<PageMover>()
            .AddSingleton<ThreadMatcher>()
            .AddSingleton<ThreadImporter>();
        CommentsClient.AddTo(builder);
        services.AddSingleton<IExportIntake, ExportIntake>();
        // A scope is one job.
        services
            .AddScoped<ExportSpooler>()
            .AddScoped<DryRun>()
            .AddScoped<OldUrlChecker>()
            .AddScoped<ExposureFinder>()
            .AddTransient<ClosedPostFiles>()
            .AddScoped<OmissionReporter>()
            .AddScoped<ImportRun>()
            .AddScoped<ImportPace>()
            .AddScoped<MediaDownloader>();

        services.AddHostedService<DroppedExportImporter>();
    }
}
