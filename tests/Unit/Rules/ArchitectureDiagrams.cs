using System.Reflection;
using System.Text;
using Broadsheet.Audience;
using Broadsheet.Contracts;
using Broadsheet.Gateway;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Modules;
using Broadsheet.Ingestion;
using Broadsheet.Newsroom;
using Broadsheet.Rendering;
using Broadsheet.Search;
using Broadsheet.Site;
using Broadsheet.Storage;
using Broadsheet.Transcoder;
using MassTransit;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Http;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Broadsheet.Tests.Unit.Rules;

/// <summary>Draws the events and HTTP calls between the parts of the product, from what these declare.</summary>
internal static class ArchitectureDiagrams
{
    private const string Gateway = "Gateway";
    private const string Everyone = "every[[every process]]";

    private static readonly Dictionary<string, IReadOnlyList<SiteModule>> Services = new()
    {
        ["Ingestion"] = IngestionService.Modules,
        ["Storage"] = [new StorageService()],
        ["Search"] = [new SearchService()],
        ["Rendering"] = [new RenderingService()],
        ["Newsroom"] = [new NewsroomService()],
        ["Audience"] = [new AudienceService()],
        ["Transcoder"] = [new TranscoderService()],
    };

    /// <summary>Each event with the modules of its <see cref="SentByAttribute"/> and those of its consumers.</summary>
    public static string DrawEvents()
    {
        var subscriptions =
            from assembly in ProductAssemblies.All
            from type in assembly.GetTypes()
            where !type.IsAbstract
            from face in type.GetInterfaces()
            where face.IsGenericType && face.GetGenericTypeDefinition() == typeof(IConsumer<>)
            where !face.GenericTypeArguments[0].IsGenericType
            group GetModule(assembly) by face.GenericTypeArguments[0];
        var routes = subscriptions
            .OrderBy(subscription => subscription.Key.Name, StringComparer.Ordinal)
            .GroupBy(
                subscription => (From: Join(ListSenders(subscription.Key)), To: Join(subscription)),
                subscription => subscription.Key.Name
            );
        var diagram = new StringBuilder("flowchart TB\n");
        foreach (var route in routes)
        {
            var box = $"{route.First()}([\"{string.Join("<br>", route)}\"])";
            diagram.Append($"    {route.Key.From} --> {box} --> {route.Key.To}\n");
        }
        return diagram.ToString();
    }

    /// <summary>The HTTP clients that each program registers, and the requests that follow from manifests.</summary>
    public static string DrawCalls()
    {
        var diagram = new StringBuilder("flowchart LR\n");
        var forwarded = Services.Keys.Where(name =>
            Services[name].Any(module => module.Manifest.PublicPaths.Count > 0)
        );
        var byGateway = ListCallees(builder =>
        {
            GatewayService.Add(builder);
            builder.AddBus(GatewayService.Consumers);
        });
        diagram.Append($"    {Gateway} ==> {Join(forwarded.Concat(byGateway))}\n");
        foreach (var (name, modules) in Services)
        {
            var callees = ListCallees(builder => builder.AddModules(modules));
            // Admin asks the service of every manifest for its state.
            if (modules == IngestionService.Modules)
                callees.AddRange(Services.Keys);
            diagram.Append($"    {name} --> {Join(callees.Where(callee => callee != name))}\n");
        }
        return diagram.ToString();
    }

    private static IEnumerable<string> ListSenders(Type type)
    {
        var modules = type.GetCustomAttribute<SentByAttribute>()?.Modules
            ?? throw new InvalidOperationException($"Declare the senders of {type.Name} with [SentBy].");
        var unknown = modules.Except(ProductAssemblies.All.Select(GetModule)).FirstOrDefault();
        if (unknown is not null)
            throw new InvalidOperationException($"{type.Name} names {unknown} as its sender, which is no module.");
        return modules.DefaultIfEmpty(Everyone);
    }

    private static string GetModule(Assembly assembly) =>
        assembly == typeof(SiteModule).Assembly ? Everyone : assembly.GetName().Name!.Split('.')[1];

    private static string Join(IEnumerable<string> nodes) =>
        string.Join(" & ", nodes.Distinct().Order(StringComparer.Ordinal));

    private static List<string> ListCallees(Action<WebApplicationBuilder> add)
    {
        var folder = Directory.CreateTempSubdirectory("broadsheet");
        try
        {
            var builder = ProcessDefaults.CreateBuilder([]);
            builder.Configuration["Data"] = folder.FullName;
            // The Transcoder looks for its programs when it is registered. Nothing is started here, so they are empty.
            File.WriteAllBytes(Path.Combine(folder.FullName, "ffmpeg"), []);
            File.WriteAllBytes(Path.Combine(folder.FullName, "ffprobe"), []);
            builder.Configuration["Transcoder:Ffmpeg"] = Path.Combine(folder.FullName, "ffmpeg");
            foreach (var (index, name) in Services.Keys.Index())
                builder.Configuration[$"Services:{name}"] = $"http://127.0.0.1:{index + 1}";
            builder.AddDefaults("test").AddSite().Logging.ClearProviders();
            add(builder);
            using var app = builder.Build();
            var options = app.Services.GetRequiredService<IOptionsMonitor<HttpClientFactoryOptions>>();
            var names = app
                .Services.GetServices<IConfigureOptions<HttpClientFactoryOptions>>()
                .OfType<ConfigureNamedOptions<HttpClientFactoryOptions>>()
                .Select(configuration => configuration.Name);
            var ports = names.OfType<string>().Select(name => FindPort(options.Get(name))).OfType<int>();
            return [.. ports.Select(port => Services.Keys.ElementAt(port - 1))];
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static int? FindPort(HttpClientFactoryOptions options)
    {
        using var client = new HttpClient();
        foreach (var configure in options.HttpClientActions)
            configure(client);
        return client.BaseAddress is { IsLoopback: true } address ? address.Port : null;
    }
}
