using Broadsheet.Newsroom.Access;

namespace Broadsheet.Newsroom.Articles;

/// <summary>Asks Ingestion, which stores the API keys, whether the maker of a link was a key that is gone.</summary>
internal sealed class RemovedKeys(IngestionClientFactory clients)
{
    /// <summary>False for a person.</summary>
    public async Task<bool> ContainsAsync(string? actorId)
    {
        if (actorId?.StartsWith(Actor.KeyPrefix, StringComparison.Ordinal) != true)
            return false;
        var api = clients.Create(Actor.SiteReader with { Permissions = Permissions.Administer });
        return !await api.Operations.HasKeyAsync(actorId[Actor.KeyPrefix.Length..]);
    }
}
