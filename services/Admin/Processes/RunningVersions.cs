using Broadsheet.Clients;
using Broadsheet.Contracts;
using Broadsheet.Hosting;

namespace Broadsheet.Admin.Processes;

/// <summary>Tells whether a rolling upgrade has reached every process.</summary>
public sealed class RunningVersions(IServiceProvider services)
{
    /// <summary>
    /// Null if all processes have at least this version. Status 409: one is older. Status 503: not known.
    /// </summary>
    public async Task<Problem?> RequireAsync(Version needed)
    {
        var registry = services.GetRequiredService<ProcessRegistry>();
        var processes = await registry.ListAsync(services.GetRequiredService<ProcessStateReader>());
        var problem = Check(processes, needed);
        if (problem?.Status != StatusCodes.Status503ServiceUnavailable)
            return problem;
        if (registry.LastWithStorage.Count > 0)
            return Check(registry.LastWithStorage, needed);
        return await AskStorageAsync() >= needed ? null : problem;
    }

    internal static Problem? Check(IReadOnlyList<ProcessStatus> processes, Version needed)
    {
        if (processes.FirstOrDefault(IsOlder) is { } old)
            return new(
                $"every process needs version {needed}, and {old.Name} on {old.Process} has {old.Version}. "
                    + "Finish the upgrade first.",
                StatusCodes.Status409Conflict
            );
        // Reports come every ten seconds, and not at all without the broker.
        return processes.Any(process => process.Name is "storage" or "all-in-one")
            ? null
            : new(
                "Storage has not reported its version yet. Try again shortly.",
                StatusCodes.Status503ServiceUnavailable
            );

        bool IsOlder(ProcessStatus process) =>
            !Version.TryParse(process.Version.Split('-')[0], out var version) || version < needed;
    }

    // For a process that has started during an outage of the broker. Null if Storage does not respond.
    private async Task<Version?> AskStorageAsync()
    {
        var client = services.GetRequiredService<ModuleClient>();
        var health = await client.ReadVersionAsync(ModuleManifest.Find("storage")).OrNullIfUnavailableAsync();
        return Version.TryParse(health?.Split('-')[0], out var version) ? version : null;
    }
}
