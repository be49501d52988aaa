using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text;

namespace Broadsheet.Commands.Backup;

/// <summary>
/// Lists the keys, sources and other removable records that restores have brought to a site, and is stored there. A
/// listed record that a later backup lacks was removed on the original site. Other records are the new site's own.
/// </summary>
internal sealed class RestoreLog(SiteClient site)
{
    private const string Endpoint = "/api/backup/restore-log";
    private const string KeysPart = "keys";

    private readonly Dictionary<string, HashSet<string>> inBackup = [];
    private LogDocument log = new();

    /// <summary>Number of records that this restore has removed.</summary>
    public int RemovedCount { get; private set; }

    /// <summary>Logs the backup's records before any is written, so that an interruption loses none.</summary>
    /// <exception cref="CommandException">The backup is another site's, or cannot follow the last one.</exception>
    public async Task BeginAsync(
        BackupFolder folder,
        BackupManifest manifest,
        ArticleInventory articles,
        ArticleInventory onSite,
        AvailableParts contents,
        CancellationToken cancellation
    )
    {
        if (contents.Removable is null)
        {
            if (!contents.Empty)
                throw new CommandException(
                    "This site's release cannot apply removals, so nothing was changed. Update the site first."
                );
            return;
        }
        log = await site.GetAsync<LogDocument>(Endpoint, cancellation);
        // An earlier restore may have brought no article: it was interrupted, or its backup had none.
        var followsLog = log.Origin.Count > 0 ? articles.HasOrigin(log.Origin) : log.Site == manifest.Site;
        if (!contents.Empty && !followsLog && !articles.SharesHistory(onSite))
            throw new CommandException(
                "The backup is from another site: none of this site's articles came from there. Nothing was changed. "
                    + "Check the folder and --to, or restore into a new site without samples."
            );
        if (!articles.HasOrigin(log.Origin))
            log = new();
        if (!contents.Empty && manifest.CreatedAt < log.CreatedAt)
            throw new CommandException(
                $"The site already has the later backup of {Output.FormatTime(log.CreatedAt)}, so nothing was changed. "
                    + "Restore an earlier generation into a new site."
            );
        log = log with { CreatedAt = manifest.CreatedAt, Site = manifest.Site, Origin = articles.GetOrigin() };
        foreach (var part in manifest.Parts.Where(part => contents.Removable.Contains(part.Name)))
        {
            inBackup[part.Name] = await ReadIdsAsync(
                part.Name,
                folder.ReadLinesAsync(part, cancellation),
                cancellation
            );
            log.Records[part.Name] = [.. log.Records.GetValueOrDefault(part.Name, []), .. inBackup[part.Name]];
        }
        var key = Encoding.UTF8.GetBytes(site.Http.DefaultRequestHeaders.Authorization?.Parameter ?? "");
        if (ListRemoved(KeysPart).Contains(Convert.ToHexStringLower(SHA256.HashData(key))))
            throw new CommandException(
                "This backup revokes the key in use, so nothing was changed. Give another one with --key KEY."
            );
        await SaveAsync(cancellation);
    }

    /// <summary>Removes the records of a part that the original site has removed.</summary>
    public async Task ApplyRemovalsAsync(string part, CancellationToken cancellation)
    {
        if (ListRemoved(part) is not { Count: > 0 } removed)
            return;
        foreach (var id in removed)
            await site.DeleteAsync($"/api/backup/{part}?id={Uri.EscapeDataString(id)}", cancellation);
        RemovedCount += removed.Count;
        log.Records[part] = inBackup[part];
        await SaveAsync(cancellation);
    }

    /// <summary>Names the records that the site has besides those of the backup; null if there are none.</summary>
    public async Task<string?> DescribeOthersAsync(CancellationToken cancellation)
    {
        var counts = new List<string>();
        foreach (var (part, ids) in inBackup)
        {
            var others = await ReadIdsAsync(part, BackupCommand.ReadLinesAsync(site, part, cancellation), cancellation);
            others.ExceptWith(ids);
            if (others.Count > 0)
                counts.Add($"{part} {others.Count}");
        }
        return counts.Count == 0
            ? null
            : $"The site keeps records that are not in the backup: {string.Join(", ", counts)}.";
    }

    private List<string> ListRemoved(string part) =>
        inBackup.TryGetValue(part, out var ids) ? [.. log.Records[part].Except(ids)] : [];

    private async Task SaveAsync(CancellationToken cancellation)
    {
        using var content = JsonContent.Create(log);
        await site.PostAsync(Endpoint, content, cancellation);
    }

    private static ValueTask<HashSet<string>> ReadIdsAsync(
        string part,
        IAsyncEnumerable<byte[]> lines,
        CancellationToken cancellation
    ) => lines.Select(line => RecordId.Read(part, line)).ToHashSetAsync(cancellationToken: cancellation);

    private sealed record LogDocument
    {
        public DateTimeOffset CreatedAt { get; init; }
        public string? Site { get; init; }
        public Dictionary<string, long> Origin { get; init; } = [];
        public Dictionary<string, HashSet<string>> Records { get; init; } = [];
    }
}
