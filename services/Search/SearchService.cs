using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Search.Indexing;
using Broadsheet.Search.Queries;
using MassTransit;

namespace Broadsheet.Search;

/// <summary>Full-text search over all articles, by the rules of each article's language.</summary>
public static class SearchService
{
    /// <summary>Name of the service in receipts.</summary>
    internal const string ServiceName = "search";

    /// <summary>The first line of <c>--help</c>.</summary>
    public const string About = "Broadsheet search: indexes all articles and serves search queries.";

    // Three runs of the export while the broker is away.
    private static readonly TimeSpan MaxLag = TimeSpan.FromSeconds(30);

    /// <summary>Registers the services of Search.</summary>
    public static void Add(WebApplicationBuilder builder)
    {
        builder.AddValidatedOptions<SearchOptions>("Search");
        builder.Services.AddSingleton<ArticleIndex>();
        // The index is opened in the background. The start check only reports early if another process uses the folder.
        builder.AddStartCheck(services => services.GetRequiredService<DataFolder>().GetFolderPath("search"));
        // Opening the index is the slowest part of the start. Services that are created earlier take the lazy index.
        builder.Services.AddSingleton(services => new Lazy<ArticleIndex>(services.GetRequiredService<ArticleIndex>));
        builder.Services.AddSingleton<LivePostIndexer>();
        builder.Services.AddHostedService<IndexRefresher>();
        builder.AddProcessReport(ServiceName, _ => MaxLag);
        builder.AddExportSync<IndexExportSync, ArticlePublished>("index");
    }

    /// <summary>Opens the index. A process can call this on another core during its start.</summary>
    public static void Open(IServiceProvider services) => _ = services.GetRequiredService<Lazy<ArticleIndex>>().Value;

    /// <summary>Adds the consumers of Search to the bus of the process.</summary>
    public static void Consumers(IBusRegistrationConfigurator bus)
    {
        bus.AddConsumerPerProcess<IndexArticle>();
        bus.AddConsumerPerProcess<IndexLivePost>();
        bus.AddConsumerPerProcess<RebuildIndex>();
    }

    /// <summary>Maps the routes.</summary>
    public static void Map(IEndpointRouteBuilder routes) =>
        SearchApi.Map(routes.MapGroup("").AddEndpointFilter(RejectIfCutOffAsync));

    private static async ValueTask<object?> RejectIfCutOffAsync(
        EndpointFilterInvocationContext context,
        EndpointFilterDelegate next
    ) =>
        context.HttpContext.RequestServices.GetRequiredService<IndexExportSync>().IsCutOff(MaxLag)
            ? TypedResults.Problem(
                "Search cannot check for withdrawn articles at the moment. Try again later.",
                statusCode: StatusCodes.Status503ServiceUnavailable
            )
            : await next(context);
}
