using Broadsheet.Clients.Audience;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Clients.Newsroom;
using Broadsheet.Clients.Rendering;
using Broadsheet.Clients.Search;
using Broadsheet.Clients.Storage;
using Broadsheet.Hosting;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Broadsheet.Clients;

/// <summary>Registers the typed clients. Modules of one process may each ask for the same client.</summary>
public static class ClientRegistration
{
    public static void AddStorageClient(this IHostApplicationBuilder builder)
    {
        builder.AddClient<StorageClient>("storage", TimeSpan.FromSeconds(10));
        builder.Services.TryAddSingleton<MediaClient>();
        builder.AddForwarder();
    }

    public static void AddTimelineClient(this IHostApplicationBuilder builder) =>
        builder.AddClient<TimelineClient>("storage", TimeSpan.FromSeconds(5));

    public static void AddConversionClient(this IHostApplicationBuilder builder) =>
        builder.AddClient<ConversionClient>("storage", TimeSpan.FromSeconds(10));

    public static void AddSearchClient(this IHostApplicationBuilder builder)
    {
        builder.AddClient<SearchClient>("search", TimeSpan.FromSeconds(3));
        builder.AddServiceClient("search");
    }

    /// <summary>Prepares for an <see cref="IngestionClient"/>, which is created for each person or key.</summary>
    public static void AddIngestionClient(this IHostApplicationBuilder builder)
    {
        // Below the 30 s for which the gateway waits, so that the person gets our explanation.
        builder.AddHttpClient(nameof(IngestionClient), "ingestion", TimeSpan.FromSeconds(25));
        builder.AddForwarder();
    }

    public static void AddDesignFileClient(this IHostApplicationBuilder builder) =>
        builder.AddClient<DesignFileClient>("ingestion", TimeSpan.FromSeconds(10));

    public static void AddRenderingClient(this IHostApplicationBuilder builder)
    {
        builder.AddClient<RenderingServiceClient>("rendering", TimeSpan.FromSeconds(8));
        builder.AddServiceClient("rendering");
    }

    public static void AddNewsroomClient(this IHostApplicationBuilder builder) =>
        builder.AddClient<NewsroomClient>(ServiceOptions.NewsroomName, TimeSpan.FromSeconds(15));

    public static void AddAudienceClient(this IHostApplicationBuilder builder)
    {
        builder.AddClient<AudienceClient>(ServiceOptions.AudienceName, TimeSpan.FromSeconds(25));
        builder.Services.TryAddSingleton<MemberClient>();
        builder.AddForwarder();
    }

    public static void AddModuleClient(this IHostApplicationBuilder builder)
    {
        builder.AddClient<ModuleClient>(service: null, TimeSpan.FromSeconds(15));
        builder.AddForwarder();
    }

    internal static SocketsHttpHandler CreateHandler(bool followsRedirects) =>
        new()
        {
            AllowAutoRedirect = followsRedirects,
            UseCookies = false,
            UseProxy = false,
            ConnectTimeout = TimeSpan.FromSeconds(2),
            // Reconnects now and then, so that new instances get traffic and old ones can stop.
            PooledConnectionLifetime = TimeSpan.FromMinutes(1),
        };

    // The HTTP client has the name of the type. It does not retry, because somebody waits for the answer.
    internal static void AddClient<T>(this IHostApplicationBuilder builder, string? service, TimeSpan timeout)
        where T : class
    {
        if (builder.Services.Any(known => known.ServiceType == typeof(T)))
            return;
        builder.Services.AddSingleton<T>();
        builder.AddHttpClient(typeof(T).Name, service, timeout);
    }

    private static void AddForwarder(this IHostApplicationBuilder builder)
    {
        builder.Services.AddHttpForwarder().TryAddSingleton<ServiceForwarder>();
        // YARP logs every request, and every failure with its stack trace.
        builder.Logging.AddFilter("Yarp", LogLevel.Error);
    }

    private static void AddHttpClient(
        this IHostApplicationBuilder builder,
        string name,
        string? service,
        TimeSpan timeout
    )
    {
        builder
            .Services.AddHttpClient(name, client =>
            {
                client.BaseAddress = service is null ? null : builder.Configuration.GetServiceAddress(service);
                client.SendServiceToken(builder.Configuration);
                client.Timeout = timeout;
            })
            .ConfigurePrimaryHttpMessageHandler(() => CreateHandler(followsRedirects: true));
    }
}
