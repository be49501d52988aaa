using Broadsheet.Contracts;
using Broadsheet.Hosting;

namespace Broadsheet.Admin.Processes;

/// <summary>Tells whether a rolling upgrade has reached every process.</summary>
public sealed class RunningVersions(IServiceProvider services)
{
    /// <summary>
    /// Null if all processes have at least this version. Status 409: one is older. Status 503: not known.
    /// </summary>
    public async Task<Problem?> RequireAsync(Version needed) =>
        Check(
            await services
                .GetRequiredService<ProcessRegistry>()
                .ListAsync(services.GetRequiredService<ProcessStateReader>()),
            needed
        );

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
}
