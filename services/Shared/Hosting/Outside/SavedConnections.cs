using System.Collections.Concurrent;

namespace Broadsheet.Hosting.Outside;

/// <summary>The connections that the services of this process have read from their databases.</summary>
public sealed class SavedConnections
{
    private readonly ConcurrentDictionary<string, IReadOnlyList<SavedConnection>> byService = new();

    /// <summary>Handlers must return at once.</summary>
    public event Action? Changed;

    /// <summary>False while no database has answered, so that there may be connections that are not known.</summary>
    public bool IsLoaded => !byService.IsEmpty;

    public SavedConnection? Find(string name)
    {
        var latest = byService
            .SelectMany(service => service.Value)
            .Where(connection => connection.Name == name)
            .MaxBy(connection => connection.Changed);
        return latest?.Values.Count > 0 ? latest : null;
    }

    /// <summary>Whether a connection whose name begins with a prefix is connected.</summary>
    public bool HasAny(string prefix) =>
        byService
            .SelectMany(service => service.Value)
            .Any(saved => saved.Values.Count > 0 && saved.Name.StartsWith(prefix, StringComparison.Ordinal));

    public void Replace(string service, IReadOnlyList<SavedConnection> connections)
    {
        byService[service] = connections;
        Changed?.Invoke();
    }
}
