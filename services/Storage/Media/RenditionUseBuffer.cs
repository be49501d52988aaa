namespace Broadsheet.Storage.Media;

/// <summary>Collects the renditions that were made or read lately, so that no request waits for a write.</summary>
internal sealed class RenditionUseBuffer
{
    // About 10 MB. A use that is dropped only lets a rendition expire early.
    private const int MaxCount = 50_000;

    private readonly Lock gate = new();
    private HashSet<(string Id, string Name)> uses = [];

    public void Add(string id, string name)
    {
        lock (gate)
            if (uses.Count < MaxCount)
                uses.Add((id, name));
    }

    /// <summary>Empties the buffer, and returns the names of the renditions by the id of their medium.</summary>
    public ILookup<string, string> TakeAll()
    {
        HashSet<(string Id, string Name)> taken;
        lock (gate)
            (taken, uses) = (uses, []);
        return taken.ToLookup(use => use.Id, use => use.Name);
    }
}
