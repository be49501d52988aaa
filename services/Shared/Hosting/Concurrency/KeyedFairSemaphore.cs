namespace Broadsheet.Hosting.Concurrency;

/// <summary>A <see cref="FairSemaphore"/> for each key, which exists only while somebody holds or awaits it.</summary>
/// <param name="places">Number of places for each key.</param>
public sealed class KeyedFairSemaphore(int places)
{
    private readonly Lock gate = new();
    private readonly Dictionary<string, (FairSemaphore Semaphore, int Users)> semaphores = new(StringComparer.Ordinal);

    /// <summary>Runs work in one of a key's places, when it is the party's turn.</summary>
    public async Task<T> RunAsync<T>(string key, string party, Func<Task<T>> work)
    {
        var semaphore = Join(key);
        try
        {
            using var place = await semaphore.WaitAsync(party);
            return await work();
        }
        finally
        {
            Leave(key);
        }
    }

    private FairSemaphore Join(string key)
    {
        lock (gate)
        {
            if (!semaphores.TryGetValue(key, out var entry))
                entry = (new FairSemaphore(places), 0);
            semaphores[key] = (entry.Semaphore, entry.Users + 1);
            return entry.Semaphore;
        }
    }

    private void Leave(string key)
    {
        lock (gate)
        {
            var (semaphore, users) = semaphores[key];
            if (users == 1)
                semaphores.Remove(key);
            else
                semaphores[key] = (semaphore, users - 1);
        }
    }
}
