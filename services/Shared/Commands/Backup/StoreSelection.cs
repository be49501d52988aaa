using Broadsheet.Contracts;

namespace Broadsheet.Commands.Backup;

/// <summary>Limits a restore to lost stores, so that the records in all others keep their present state.</summary>
internal static class StoreSelection
{
    private static readonly string[] Stores = ["storage", "ingestion", "newsroom", "audience", "media", "recordings"];

    // These parts are Storage's too, because their records are in its database.
    private static readonly Dictionary<string, string> Folders = new()
    {
        [BackupPartNames.Pictures] = "media",
        [BackupPartNames.KilledPictures] = "media",
        ["recordings"] = "recordings",
        ["recordingOriginals"] = "recordings",
    };

    /// <exception cref="CommandException">A name is not that of a store.</exception>
    public static string[] ParseStores(string list)
    {
        var names = list.Split(',', StringSplitOptions.TrimEntries);
        if (names.Except(Stores).Any())
            throw new CommandException($"--only takes some of {string.Join(',', Stores)}.");
        return names;
    }

    /// <summary>The manifest with the parts of some stores.</summary>
    /// <exception cref="CommandException">The site or the backup does not have one of them.</exception>
    public static BackupManifest Select(BackupManifest manifest, string[] stores, AvailableParts contents)
    {
        if (contents.Services is not { } services)
            throw new CommandException("This site's release cannot restore single stores. Update the site first.");
        if (stores.Except(manifest.Parts.SelectMany(ListStores)).FirstOrDefault() is { } absent)
            throw new CommandException($"The site or the backup has no store {absent}, so nothing was changed.");
        return manifest with { Parts = [.. manifest.Parts.Where(part => ListStores(part).Intersect(stores).Any())] };

        string?[] ListStores(PartManifest part) =>
            [services.GetValueOrDefault(part.Name), Folders.GetValueOrDefault(part.Name)];
    }
}
