using Broadsheet.Commands.Backup;

namespace Broadsheet.Commands.Diagnosis;

/// <summary>
/// Finds processes that lack a setting which the others have. Such a process falls back to a bus or a database of its
/// own, and reports that it is healthy.
/// </summary>
internal static class SplitSiteFinder
{
    public static IEnumerable<Trouble> FindTroubles(SiteState status, ServiceState? gateway)
    {
        foreach (var service in status.Services.Append(gateway).OfType<ServiceState>())
            if (service.Backends.GetValueOrDefault("bus") is { } bus && bus != status.Bus)
                yield return new(
                    $"The site is split: {service.Name} uses the bus {bus}, and ingestion uses {status.Bus}.",
                    "Give every process the same ConnectionStrings__RabbitMQ. Until then, changes and kills do not "
                        + "reach all of them."
                );
        foreach (var service in status.Services)
            if (service.Backends.GetValueOrDefault("database") is { } database && database != status.Database)
                yield return new(
                    $"The site is split: {service.Name} uses the database {database}, "
                        + $"and ingestion uses {status.Database}.",
                    "Give every service the same ConnectionStrings__MongoDB."
                );
        var mailers = status
            .Processes.Where(process => process.Status != "silent" && process.Backends.ContainsKey("mail"))
            .ToLookup(process => process.Backends["mail"] == "files", process => process.Name);
        if (mailers.Count > 1)
            yield return new(
                $"The site is split: {mailers[true].First()} saves mail as files, which reaches nobody, "
                    + $"and {mailers[false].First()} has a relay.",
                "Give Newsroom and Audience the same ConnectionStrings__Smtp."
            );
        foreach (var optional in OptionalService.All)
            if (
                status.Processes.Any(process => process.Name == optional.Noun && process.Status != "silent")
                && !status.Services.Any(service => service.Name == optional.Noun)
            )
                yield return new(
                    $"The {optional.Noun} runs, but ingestion does not know it, so backups and erasures leave it out.",
                    $"Set Services__{optional.Name} for every process."
                );
    }
}
