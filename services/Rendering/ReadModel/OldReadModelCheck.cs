using System.Globalization;
using System.Text.RegularExpressions;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Stores;
using MongoDB.Driver;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>
/// Finds the read models of a lower <see cref="IReadModel.Shape"/>, which still have the articles that were erased
/// since. It deletes nothing, because processes of the earlier release may be using them.
/// </summary>
internal sealed partial class OldReadModelCheck(ObsoleteData found, DataFolder folder, IConfiguration configuration)
    : Job(new("old-read-models", TimeSpan.FromMinutes(1)))
{
    /// <summary>Whether a file or collection is a part of an earlier release's read model.</summary>
    public static bool IsOld(string name) =>
        PartName().Match(name) is { Success: true } match
        && int.Parse(match.Groups["shape"].Value, CultureInfo.InvariantCulture)
            < int.Parse(IReadModel.Shape, CultureInfo.InvariantCulture);

    public override async Task RunAsync(CancellationToken stopping)
    {
        // None appears later, so it looks again only to notice a deletion.
        if (found.Names is not [])
            found.Names = [.. (await ListNamesAsync(stopping)).Where(IsOld).Order()];
    }

    private async Task<IEnumerable<string>> ListNamesAsync(CancellationToken stopping)
    {
        if (configuration.GetMongoConnection() is not { } connection)
            return Directory.GetFiles(folder.Root, "rendering*").Select(path => Path.GetFileName(path));
        using var names = await MongoDatabase.Open(connection, "rendering").ListCollectionNamesAsync(null, stopping);
        return await names.ToListAsync(stopping);
    }

    [GeneratedRegex(
        @"^(rendering(?<shape>\d{1,4})\.db(-wal|-shm)?"
            + @"|(articles|livePosts|sections|states|checkpoint)(?<shape>\d{1,4}))$",
        RegexOptions.NonBacktracking
    )]
    private static partial Regex PartName();
}
