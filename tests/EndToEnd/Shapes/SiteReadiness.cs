namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>
/// Waits for a distributed site as a whole. A process that calls itself ready may not have been noticed by the others
/// yet, and they may not have found their database or broker again.
/// </summary>
public static class SiteReadiness
{
    // A request through the gateway that each service must answer. Ingestion passes on the one for Storage.
    private static readonly Dictionary<string, string> Probes = new()
    {
        ["ingestion"] = "/api/sources",
        ["storage"] = "/api/articles?limit=1",
        ["search"] = "/api/search?q={0}",
        ["rendering"] = "/search?q={0}",
        ["newsroom"] = "/newsroom/sign-in",
        ["audience"] = "/_account/sign-in",
    };

    /// <summary>Starts stopped processes or servers by name, and returns when the site serves again.</summary>
    public static Task ResumeAsync(this DistributedSite site, params string[] names) =>
        site.ResumeAsync([.. names.Select(name => site[name])]);

    /// <summary>Starts stopped processes or servers, and returns when the site serves again.</summary>
    public static async Task ResumeAsync(this DistributedSite site, params ServerProcess[] stopped)
    {
        await Task.WhenAll(stopped.Select(server => server.StartAsync()));
        await site.WaitUntilServingAsync();
    }

    /// <summary>Waits until each process of a service shows a text, such as a new setting.</summary>
    public static async Task WaitForTextAsync(this DistributedSite site, string service, string path, string text)
    {
        foreach (var process in site.GetRunning(service))
            await Poll.UntilAsync($"'{text}' at {path} of each {service}", async () =>
            {
                using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(site.GetAddress(process), path));
                request.Headers.Add("Broadsheet-Token", DistributedSite.ServiceToken);
                using var response = await site.Reader.SendAsync(request);
                return (await response.Content.ReadAsStringAsync()).Contains(text, StringComparison.Ordinal);
            });
    }

    /// <summary>Returns when all running processes are ready, and each service responds through the gateway.</summary>
    public static async Task WaitUntilServingAsync(this DistributedSite site)
    {
        var running = site.Instances.Where(process => process.IsRunning).ToList();
        await Task.WhenAll(running.Select(process => process.WaitUntilReadyAsync()));
        await site.RefreshBalancersAsync();
        var services = running.Select(process => process.Name).Concat(site.HostedServices).ToHashSet();
        // Only Ingestion can tell about Storage and the status.
        var hasIngestion = services.Contains("ingestion");
        if (!hasIngestion)
            services.Remove("storage");
        foreach (var service in Probes.Keys.Intersect(services))
            await Poll.UntilAsync($"{service} through the gateway", async () =>
            {
                // A new word each time, so that no cache responds.
                using var response = await site.Operator.GetAsync(string.Format(Probes[service], Guid.NewGuid()));
                return (int)response.StatusCode < 500;
            });
        if (!hasIngestion)
            return;
        await Poll.UntilAsync("a report of each service in the status", async () =>
        {
            var status = await site.Operator.GetStringAsync("/api/status/processes");
            return services.All(name => status.Contains($"\"name\":\"{name}\"", StringComparison.Ordinal));
        });
    }
}
