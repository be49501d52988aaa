using System.Collections.Concurrent;
using Broadsheet.Contracts;

namespace Broadsheet.Clients.Storage;

/// <summary>Looks each picture up once, for the steps of one request.</summary>
public sealed class MediumLookup(MediaClient media, CancellationToken cancellation)
{
    private readonly ConcurrentDictionary<string, Task<Result<Medium>>> found = new();

    /// <inheritdoc cref="MediaClient.FindAsync"/>
    public Task<Result<Medium>> FindAsync(string id) => found.GetOrAdd(id, _ => media.FindAsync(id, cancellation));
}
