using System.Text.Json;

namespace Broadsheet.Commands.Backup;

/// <summary>
/// The articles of a backup or site. They identify the site: it never loses an article, and no other stored it at
/// the same moment. Unlike an id of the site, this also notices a lost database and an unfinished restore.
/// </summary>
internal sealed class ArticleInventory
{
    public const string PartName = "articles";

    private readonly Dictionary<string, (long Line, int Version, long? FirstStored, long[] Times)> articles = [];
    private long position;

    /// <summary>Positions of records that a later one replaces, since the article changed during the backup.</summary>
    public HashSet<long> OutdatedLines { get; } = [];

    public static Task<ArticleInventory> ReadAsync(
        BackupFolder folder,
        IEnumerable<PartManifest> parts,
        ProgressLine progress,
        CancellationToken cancellation
    ) => ReadAsync(folder.ReadLinesAsync(parts.Single(part => part.Name == PartName), cancellation), progress.Show);

    public static async Task<ArticleInventory> ReadAsync(IAsyncEnumerable<byte[]> lines, Action<string> showProgress)
    {
        var inventory = new ArticleInventory();
        await foreach (var line in lines)
        {
            inventory.Add(line);
            showProgress($"{Output.Count(inventory.position, "article")} compared");
        }
        return inventory;
    }

    /// <summary>Adds the next record of the part.</summary>
    public void Add(byte[] line)
    {
        using var record = JsonDocument.Parse(line);
        var versions = record.RootElement.GetProperty("versions");
        var (first, current) = (versions[0], versions[versions.GetArrayLength() - 1].GetProperty("article"));
        var id = current.GetProperty("id").GetString()!;
        if (articles.TryGetValue(id, out var earlier))
            OutdatedLines.Add(earlier.Line);
        var times = versions
            .EnumerateArray()
            .Select(version => version.GetProperty("storedAt").GetDateTimeOffset().ToUnixTimeMilliseconds())
            .ToArray();
        // The end of an embargo changes the time of storing.
        long? stored = first.GetProperty("article").TryGetProperty("embargo", out _) ? null : times[0];
        articles[id] = (position++, current.GetProperty("version").GetInt32(), stored, times);
    }

    /// <summary>The oldest articles by id, each with the Unix time in milliseconds of its first version.</summary>
    public Dictionary<string, long> GetOrigin() =>
        articles
            .Where(article => article.Value.FirstStored is not null)
            .OrderBy(article => article.Value.FirstStored)
            .Take(20)
            .ToDictionary(article => article.Key, article => article.Value.FirstStored!.Value);

    /// <summary>Whether these articles are from the site with that origin. An empty origin fits every site.</summary>
    public bool HasOrigin(Dictionary<string, long> origin) =>
        origin.Count == 0
        || origin.Any(article => articles.GetValueOrDefault(article.Key).FirstStored == article.Value);

    /// <summary>Whether both have an article that began at the same moment, as after a restore.</summary>
    public bool SharesHistory(ArticleInventory other) =>
        articles.Any(article =>
            other.articles.TryGetValue(article.Key, out var known) && known.Times[0] == article.Value.Times[0]
        );

    /// <summary>Ids of the articles of which each side has a current version that the other lacks.</summary>
    public List<string> ListChangedOnBoth(ArticleInventory other) =>
        [
            .. articles
                .Where(article =>
                    other.articles.TryGetValue(article.Key, out var known)
                    && !known.Times.Contains(article.Value.Times[^1])
                    && !article.Value.Times.Contains(known.Times[^1])
                )
                .Select(article => article.Key),
        ];

    /// <summary>Leaves out articles that were erased on purpose.</summary>
    public void Remove(List<string> ids) => ids.ForEach(id => articles.Remove(id));

    /// <summary>Number of an earlier backup's articles that are missing here, or here in an older version.</summary>
    public int CountLost(ArticleInventory earlier, bool isSameOrigin) =>
        isSameOrigin || HasOrigin(earlier.GetOrigin())
            ? earlier.articles.Count(article => articles.GetValueOrDefault(article.Key).Version < article.Value.Version)
            : earlier.articles.Count;
}
