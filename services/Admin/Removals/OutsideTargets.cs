using Broadsheet.Clients.Ingestion;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;

namespace Broadsheet.Admin.Removals;

/// <summary>Asks the modules for their copies on other sites.</summary>
internal static class OutsideTargets
{
    public static async Task<List<RemovalTarget>> ListAsync(
        IServiceProvider services,
        string id,
        CancellationToken cancellation
    )
    {
        var targets = new List<RemovalTarget>();
        foreach (var module in services.GetRequiredService<ModuleCatalog>().ListHosted(ServiceOptions.IngestionName))
        foreach (var copy in await module.ListOutsideCopiesAsync(services, id, cancellation))
        {
            var target = KillTracker.CreateShared(module.Manifest.Name, copy.RemovedAt);
            targets.Add(target with { Account = copy.Account, Url = copy.Url, NeedsPerson = copy.NeedsPerson });
        }
        return targets;
    }
}
