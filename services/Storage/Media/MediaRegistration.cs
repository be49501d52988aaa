using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Outside;
using Broadsheet.Hosting.Senders;
using Broadsheet.S3;
using Broadsheet.Site.Addresses;
using Broadsheet.Site.Pictures;
using Broadsheet.Storage.Articles;
using Broadsheet.Stores;
using Broadsheet.Stores.Documents;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.Extensions.DependencyInjection.Extensions;
using MongoDB.Driver;

namespace Broadsheet.Storage.Media;

/// <summary>
/// Registers the media store and the services for renditions. New pictures go to S3 if <c>ConnectionStrings:S3</c> is
/// set, else to the <see cref="ILocalMediaStore"/>.
/// </summary>
internal static class MediaRegistration
{
    // Ingestion waits ten seconds for Storage, the gateway thirty.
    private static readonly TimeSpan AnswerLimit = TimeSpan.FromSeconds(5);
    private const int SlowestBytesPerSecond = 200_000;

    /// <exception cref="StartException">The setting is not valid, or S3 lacks a variable.</exception>
    public static void AddMedia(this WebApplicationBuilder builder)
    {
        var services = builder.Services;
        var settings = ReadSettings(builder.Configuration);
        if (settings is not null)
        {
            AddBucket(services, settings);
            services.AddSingleton<MediaMover>();
        }
        services.AddSingleton(provider => Open(provider, S3Medium.Schema));
        services.AddSingleton(provider => new S3MediaStore(
            provider.GetRequiredService<ILocalMediaStore>(),
            provider.GetRequiredService<DocumentCollection<S3Medium>>(),
            provider.GetService<S3Bucket>(),
            provider.GetRequiredService<ILogger<S3MediaStore>>()
        ));
        services.AddSingleton<IMediaStore>(provider => provider.GetRequiredService<S3MediaStore>());
        services.AddSingleton<MediaStoreMonitor>();
        services.AddJob<MediaStoreMonitor>(
            new("media-store", TimeSpan.FromSeconds(5)) { IsMonitor = true },
            (monitor, stopping) => monitor.CheckAsync(stopping)
        );
        services.AddSingleton<IExceptionHandler>(provider => provider.GetRequiredService<MediaStoreMonitor>());
        builder.AddOutsideService(
            new(
                "media",
                provider => provider.GetRequiredService<MediaStoreMonitor>().Problem,
                "Check ConnectionStrings__S3, the bucket and its server. The log of storage has the details. "
                    + "Afterwards, run broadsheet media move."
            )
            {
                IsProblemPublic = true,
            }
        );
        services.AddSingleton<LostMediaFinder>().AddJob<LostMediaCheck>();
        builder.AddWarning("lost media", provider => provider.GetRequiredService<LostMediaCheck>().Warning);
        var localName = builder.Configuration.GetMongoConnection() is null ? "files" : "GridFS";
        services.AddSingleton(new Backend("media", settings?.Location ?? localName));

        services.AddSingleton(provider => Open(provider, PictureReservation.Schema)).AddJob<PictureReservations>();
        services.TryAddSingleton<PictureRules>();
        services.AddSingleton<ISiteRecordListener, PictureRightsListener>();
        services.AddSingleton<ISiteRecordListener, PagePictureListener>();
        services.AddSingleton<RenditionService>();
        services.AddSingleton<RenditionQueue>();
        services.AddHostedService(provider => provider.GetRequiredService<RenditionQueue>());
        services.AddSingleton(provider => Open(provider, RenditionUse.Schema));
        // Two jobs, so that uses are recorded during a long sweep.
        var minute = TimeSpan.FromMinutes(1);
        services.AddJob<RenditionExpiry>(
            new("rendition-uses", minute) { FirstPause = minute, RunsAtStop = true },
            (expiry, stopping) => expiry.RecordUsesAsync(stopping)
        );
        services.AddJob<RenditionExpiry>(new("rendition-expiry", minute) { FirstPause = minute }, (expiry, stopping) =>
            expiry.SweepAsync(stopping)
        );
    }

    // A copy of the site may have the original's bucket. New files harm nobody there, but deletions would.
    private static void AddBucket(IServiceCollection services, S3Settings settings)
    {
        const string Ban = "Nothing is deleted from the bucket, which the original site may use. " + SendingHold.Reason;
        services.AddSingleton(provider => new S3Bucket(settings, AnswerLimit, SlowestBytesPerSecond)
        {
            FindDeletionBan = () => provider.GetRequiredService<SendingHold>().IsOn ? Ban : null,
        });
        services.AddSingleton(
            new Sender("bucket", "rendition-expiry", "original-expiry", "upload-expiry", "recording-metadata")
            {
                HasRecipients = (provider, _) => Task.FromResult(!provider.GetAddresses().IsFromTrial),
            }
        );
    }

    private static S3Settings? ReadSettings(ConfigurationManager configuration)
    {
        try
        {
            return configuration.GetConnectionString("S3") is { } text && !string.IsNullOrWhiteSpace(text)
                ? S3Settings.ParseConnectionString(text)
                : null;
        }
        catch (S3Exception exception)
        {
            throw new StartException(exception.Message);
        }
    }

    public static DocumentCollection<T> Open<T>(IServiceProvider provider, DocumentSchema<T> schema)
        where T : class, IDocument =>
        provider.GetService<SqliteArticleStore>() is { } sqlite
            ? new SqliteDocumentCollection<T>(sqlite.Database, schema)
            : OpenInMongo(provider, schema);

    // A method of its own, so that a process without MongoDB does not load the driver.
    private static DocumentCollection<T> OpenInMongo<T>(IServiceProvider provider, DocumentSchema<T> schema)
        where T : class, IDocument =>
        new MongoDocumentCollection<T>(provider.GetRequiredService<Lazy<IMongoDatabase>>().Value, schema);
}
