using Broadsheet.Hosting.Jobs;

namespace Broadsheet.Admin.Access;

/// <summary>Stores once a minute which keys were used, so that no request waits for it.</summary>
internal sealed class ApiKeyUsageWriter(ApiKeyVerifier keys, IApiKeyStore store)
    : Job(new("key-usage", WriteInterval) { FirstPause = WriteInterval, RunsAtStop = true })
{
    private static readonly TimeSpan WriteInterval = TimeSpan.FromMinutes(1);

    /// <summary>Stores the times of the keys that were used since the last call.</summary>
    public override async Task RunAsync(CancellationToken stopping)
    {
        foreach (var (hash, at) in keys.DrainUsage())
            await store.SetLastUsedAsync(hash, at, stopping);
    }
}
