using Broadsheet.Hosting.Disk;

namespace Broadsheet.Stores.Inventory;

/// <summary>
/// Remembers the primary stores of the data folder in its file <c>stores</c>. They get their paths here, so that none
/// is created anew before all were looked for.
/// </summary>
public sealed class FileInventory
{
    private const string FileName = "stores";

    private readonly DataFolder data;
    private readonly IReadOnlyList<PrimaryStore> stores;
    private string[] known;

    /// <exception cref="Hosting.StartException">A store that existed is gone.</exception>
    internal FileInventory(DataFolder data, IEnumerable<PrimaryStore> stores, LostStores losses)
    {
        this.data = data;
        this.stores = [.. stores];
        var path = data.GetFilePath(FileName);
        known = File.Exists(path) ? File.ReadAllLines(path) : [];
        losses.RequireConsent(ListLost(), store => Describe(data.GetFilePath(store.FileName)));

        static string Describe(string lost) => File.Exists(lost) ? $"{lost} is empty" : $"{lost} is missing";
    }

    /// <summary>The path of a declared store. A folder is created if it is new.</summary>
    public string GetPath(string name)
    {
        var store = stores.Single(store => store.Name == name);
        return store.Open is null ? data.GetFolderPath(name) : data.GetFilePath(store.FileName);
    }

    internal List<PrimaryStore> ListLost() => [.. stores.Where(store => known.Contains(store.Name) && !Exists(store))];

    /// <summary>Adds the stores that exist now. Those of other programs and releases stay listed.</summary>
    internal void Record()
    {
        var all = known.Union(stores.Where(Exists).Select(store => store.Name)).ToArray();
        if (all.Length == known.Length)
            return;
        var path = data.GetFilePath(FileName);
        try
        {
            File.WriteAllLines(path + ".new", all);
            File.Move(path + ".new", path, overwrite: true);
        }
        catch (IOException exception) when (DiskFullException.IsReason(exception))
        {
            // Readers need their pages. The next start writes the list.
        }
        known = all;
    }

    // SQLite takes a file without bytes for a new database.
    private bool Exists(PrimaryStore store) =>
        store.Open is null
            ? data.HasFolder(store.Name)
            : new FileInfo(data.GetFilePath(store.FileName)) is { Exists: true, Length: > 0 };
}
