using Broadsheet.Audience;
using Broadsheet.Clients;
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
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Http;
using Microsoft.Extensions.Options;
using Yarp.ReverseProxy.Configuration;

namespace Broadsheet.Tests.Unit.Deploy;

/// <summary>Finds the URLs that a program calls, in the HTTP clients and proxy routes that it registers.</summary>
internal static class RegisteredClients
{
    private static readonly Dictionary<string, Action<WebApplicationBuilder>> Programs = new()
    {
        ["Broadsheet.Audience.dll"] = new AudienceService().Add,
        ["Broadsheet.Gateway.dll"] = GatewayService.Add,
        ["Broadsheet.Ingestion.dll"] = builder => IngestionService.Modules.ToList().ForEach(builder.AddModule),
        ["Broadsheet.Newsroom.dll"] = new NewsroomService().Add,
        ["Broadsheet.Rendering.dll"] = new RenderingService().Add,
        ["Broadsheet.Search.dll"] = new SearchService().Add,
        ["Broadsheet.Storage.dll"] = new StorageService().Add,
        // Its module does not start without ffmpeg.
        ["Broadsheet.Transcoder.dll"] = builder => builder.AddConversionClient(),
    };

    /// <summary>Registers the program's services with the given variables. Nothing is started.</summary>
    public static List<Uri> ListUrls(string program, IDictionary<string, string> variables)
    {
        var builder = ProcessDefaults.CreateBuilder([]);
        builder.Configuration.AddInMemoryCollection(
            variables.Select(variable => KeyValuePair.Create(variable.Key.Replace("__", ":"), (string?)variable.Value))
        );
        Programs[program](builder.AddDefaults(program).AddSite());
        builder.AddBus();
        using var services = builder.Services.BuildServiceProvider();
        var clients = services
            .GetServices<IConfigureOptions<HttpClientFactoryOptions>>()
            .OfType<ConfigureNamedOptions<HttpClientFactoryOptions>>()
            .Select(options => options.Name)
            .OfType<string>()
            .Distinct()
            .Select(name => GetBaseAddress(services, name));
        var routes = services
            .GetServices<IProxyConfigProvider>()
            .SelectMany(proxy => proxy.GetConfig().Clusters)
            .SelectMany(cluster => cluster.Destinations!.Values)
            .Select(destination => new Uri(destination.Address));
        // The client of the module contract has no base address, because it calls every other service.
        var modules = services
            .GetRequiredService<ModuleCatalog>()
            .ListServicesExcept(ServiceOptions.IngestionName)
            .Where(_ => builder.Services.Any(service => service.ServiceType == typeof(ModuleClient)))
            .Select(module => builder.Configuration.GetServiceAddress(module.Service));
        return [.. clients.OfType<Uri>().Concat(routes).Concat(modules).Distinct()];
    }

    // A client without a base address calls the internet.
    private static Uri? GetBaseAddress(IServiceProvider services, string name)
    {
        using var client = new HttpClient();
        var options = services.GetRequiredService<IOptionsMonitor<HttpClientFactoryOptions>>().Get(name);
        foreach (var configure in options.HttpClientActions)
            configure(client);
        return client.BaseAddress;
    }
}
