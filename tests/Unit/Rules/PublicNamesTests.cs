using Broadsheet.Audience;
using Broadsheet.Gateway.Routing;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Modules;
using Broadsheet.Ingestion;
using Broadsheet.Newsroom;
using Broadsheet.Rendering;
using Broadsheet.Search;
using Broadsheet.Site;
using Broadsheet.Storage;
using MassTransit;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Xunit;

namespace Broadsheet.Tests.Unit.Rules;

/// <summary>
/// Names that clients, brokers, stored data and backups of earlier releases rely on. Settings and the fields of events
/// have their own snapshots: <c>docs/settings.md</c> and <c>Contracts/Approved</c>.
/// </summary>
public sealed class PublicNamesTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet").FullName;

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Fact]
    public async Task Routes_queues_tables_and_backup_parts_are_as_approved()
    {
        await using var app = BuildServices();
        List<string> names =
        [
            .. ListRoutes(app),
            .. ApiRoutes.PublicPaths.Select(path => "public " + path),
            .. ListQueues(),
        ];
        names.AddRange(app.Services.GetServices<BackupPart>().Select(part => $"backup {part.Service} {part.Name}"));
        app.Services.GetRequiredService<IngestionDatabase>();
        app.Services.GetRequiredService<Broadsheet.Storage.Articles.IArticleStore>();
        names.AddRange(ListTables("ingestion.db").Concat(ListTables("storage.db")).Concat(ListTables("newsroom.db")));
        names.AddRange(ListTables("audience.db"));

        var approved = await File.ReadAllLinesAsync(
            Path.Combine(ProjectReferenceTests.RepositoryRoot, "tests/Unit/Rules/public-names.txt")
        );
        var differences = approved
            .Except(names)
            .Select(name => "- " + name)
            .Concat(names.Except(approved).Order(StringComparer.Ordinal).Select(name => "+ " + name))
            .ToList();
        Assert.True(
            differences.Count == 0,
            "Add new names to public-names.txt. A missing one breaks earlier releases:\n"
                + string.Join('\n', differences)
        );
    }

    private WebApplication BuildServices()
    {
        var builder = ProcessDefaults.CreateBuilder([]);
        builder.Configuration["Data"] = folder;
        builder.AddDefaults("test").AddSite().Logging.ClearProviders();
        builder.AddModules([
            .. IngestionService.Modules,
            new StorageService(),
            new SearchService(),
            new RenderingService(),
            new NewsroomService(),
            new AudienceService(),
        ]);
        var app = builder.Build();
        app.MapModules();
        return app;
    }

    private static IEnumerable<string> ListRoutes(IEndpointRouteBuilder routes) =>
        from endpoint in routes.DataSources.SelectMany(source => source.Endpoints).OfType<RouteEndpoint>()
        from method in endpoint.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods ?? ["*"]
        // Newsroom's pages are called only by its own forms and scripts, which are released with them.
        where endpoint.RoutePattern.RawText?.StartsWith("/newsroom", StringComparison.Ordinal) != true
        // Routing takes a path with and without a last slash alike.
        select $"route /{endpoint.RoutePattern.RawText!.Trim('/')} {method}";

    private static IEnumerable<string> ListQueues() =>
        from type in ProductAssemblies.All.SelectMany(assembly => assembly.GetTypes())
        where !type.IsAbstract
        from face in type.GetInterfaces()
        where face.IsGenericType && face.GetGenericTypeDefinition() == typeof(IConsumer<>)
        let queue = KebabCaseEndpointNameFormatter.Instance.SanitizeName(type.Name)
        select $"queue {queue} {MessageUrn.ForTypeString(face.GenericTypeArguments[0])}";

    private IEnumerable<string> ListTables(string file)
    {
        using var connection = new SqliteConnection($"Data Source={Path.Combine(folder, file)};Pooling=false");
        connection.Open();
        using var query = connection.CreateCommand();
        query.CommandText = """
            SELECT t.name || ': ' || group_concat(c.name || ' ' || c.type, ', ')
            FROM sqlite_schema t, pragma_table_info(t.name) c WHERE t.type = 'table' GROUP BY t.name
            """;
        using var rows = query.ExecuteReader();
        while (rows.Read())
            yield return $"table {file} {rows.GetString(0)}";
    }
}
