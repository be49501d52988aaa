using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Followers;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Metrics;
using Broadsheet.Hosting.Modules;
using Broadsheet.Search.Engines;
using Broadsheet.Search.Engines.Lucene;
using Broadsheet.Search.Engines.OpenSearch;
using Broadsheet.Search.Indexing;
using Broadsheet.Search.Queries;
using MassTransit;

namespace Broadsheet.Search;

/// <summary>Full-text search over all articles, by the rules of each article's language.</summary>
public sealed partial class SearchService() : SiteModule(ModuleManifest.Find("search"))
{
    /// <summary>Name of the service in receipts.</summary>
    internal const string ServiceName = "search";

    /// <summary>The first line of <c>--help</c>.</summary>
    public const string About = "Broadsheet search: indexes all articles and serves search queries.";

    private const string Unavailable = "Search is unavailable at the moment. Try again later.";

    // Three runs of the export while the broker is away.
    private static readonly TimeSpan MaxLag = TimeSpan.FromSeconds(30);

    // The time for which a search waits for the first catch-up after a start.
    private static readonly TimeSpan StartPatience = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Registers the services of Search. The engine is OpenSearch if <c>ConnectionStrings:OpenSearch</c> is set, else
    /// Lucene.
    /// </summary>
    public override void Add(WebApplicationBuilder builder)
    {
        builder.AddValidatedOptions<SearchOptions>("Search");
        if (builder.Configuration.GetConnectionString("OpenSearch") is { Length: > 0 } connection)
            builder.AddOpenSearch(new OpenSearchAddress(connection));
        else
            AddLucene(builder);
        builder.Services.AddSingleton<LivePostIndexer>().AddSingleton<RelatedQueue>();
        builder.AddProcessReport(ServiceName, _ => MaxLag);
        builder.AddMeasurement("search engine", (services, _) =>
        {
            SiteMetrics.SearchEngineUp.Record(services.GetRequiredService<IndexExportSync>().Problem is null ? 1 : 0);
            return Task.CompletedTask;
        });
    }

    /// <summary>Opens the index. A process can call this on another core during its start.</summary>
    public static void Open(IServiceProvider services) => _ = services.GetService<Lazy<ArticleIndex>>()?.Value;

    /// <summary>Adds the consumers of Search to the bus of the process, after <see cref="Add"/>.</summary>
    public override void AddConsumers(IBusRegistrationConfigurator bus)
    {
        bus.AddConsumerPerProcess<RebuildIndex>();
        if (bus.Any(service => service.ServiceType == typeof(OpenSearchAddress)))
        {
            bus.AddOpenSearchConsumers();
            return;
        }
        bus.AddConsumerPerProcess<IndexArticle>();
        bus.AddConsumerPerProcess<IndexLivePost>();
    }

    /// <summary>Maps the routes.</summary>
    public override void Map(IEndpointRouteBuilder routes) =>
        SearchApi.Map(routes.MapGroup("").AddEndpointFilter(RejectIfUnavailableAsync));

    private static void AddLucene(WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<ArticleIndex>();
        // The index is opened in the background. The start check only reports early if another process uses the folder.
        builder.AddStartCheck(services => services.GetRequiredService<DataFolder>().GetFolderPath("search"));
        // Opening the index is the slowest part of the start. Services that are created earlier take the lazy index.
        builder
            .Services.AddSingleton(services => new Lazy<ArticleIndex>(services.GetRequiredService<ArticleIndex>))
            .AddSingleton(new Backend("search", "Lucene"))
            .AddSingleton<ISearchEngine, LuceneEngine>()
            .AddSingleton(services => new MissedEvents(services.GetRequiredService<TimeProvider>(), isRemote: false))
            .AddSingleton<IndexExportSync>(services => services.GetRequiredService<LuceneExportSync>())
            .AddHostedService<IndexRefresher>();
        builder.AddExportSync<LuceneExportSync>("index");
    }

    private static async ValueTask<object?> RejectIfUnavailableAsync(
        EndpointFilterInvocationContext context,
        EndpointFilterDelegate next
    )
    {
        var services = context.HttpContext.RequestServices;
        var sync = services.GetRequiredService<IndexExportSync>();
        if (sync.Problem is not null)
            return Reject(Unavailable);
        var aborted = context.HttpContext.RequestAborted;
        if (sync.IsCutOff(MaxLag) || !await sync.WaitUntilVerifiedAsync(StartPatience, aborted))
            return Reject("Search cannot check for withdrawn articles at the moment. Try again later.");
        try
        {
            return await next(context);
        }
        catch (EngineUnavailableException exception)
        {
            var logger = services.GetRequiredService<ILogger<ISearchEngine>>();
            Log.Failed(logger, exception.Message, exception.Details);
            return Reject(Unavailable);
        }

        static IResult Reject(string detail) =>
            TypedResults.Problem(detail, statusCode: StatusCodes.Status503ServiceUnavailable);
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "A search failed: {Reason} {Details}")]
        public static partial void Failed(ILogger logger, string reason, string? details);
    }
}
