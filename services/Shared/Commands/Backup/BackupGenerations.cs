using System.Security.Cryptography;
using System.Text.Json;
using Broadsheet.Commands.Backup.Targets;
using Broadsheet.Contracts;

namespace Broadsheet.Commands.Backup;

/// <summary>
/// The tables of contents of a backup, in the folder <c>generations</c>. <c>backup.json</c> is a copy of the newest.
/// Tables are written last, so a backup that was interrupted leaves the earlier ones intact.
/// </summary>
internal sealed class BackupGenerations(IBackupTarget target)
{
    public const string NewestName = "backup.json";
    public const string Folder = "generations";

    /// <summary>The newest table of contents, or null if there is no backup.</summary>
    /// <exception cref="CommandException">The file is damaged or from a later release.</exception>
    public async Task<BackupManifest?> FindNewestAsync(CancellationToken cancellation) =>
        await ReadFilesAsync(await ListFilesAsync(cancellation)).FirstOrDefaultAsync(cancellation);

    /// <summary>The table of contents of a generation; of the newest if <paramref name="name"/> is null.</summary>
    public async Task<BackupManifest> ReadAsync(string? name, CancellationToken cancellation)
    {
        if (name is not null && (await ListFilesAsync(cancellation)).Contains(GetFileName(name)))
            return await ReadFilesAsync([GetFileName(name)]).SingleAsync(cancellation);
        var newest = await FindNewestAsync(cancellation) ?? throw CreateMissingError();
        return name is null || name == newest.Generation
            ? newest
            : throw new CommandException($"There is no generation {name}. See broadsheet backup list {Location}.");
    }

    /// <summary>All generations, the newest first. There is at least one.</summary>
    public async Task<List<BackupManifest>> ListAsync(CancellationToken cancellation) =>
        await ReadFilesAsync(await ListFilesAsync(cancellation))
            .DistinctBy(manifest => manifest.Generation)
            .ToListAsync(cancellation)
            is { Count: > 0 } all
            ? all
            : throw CreateMissingError();

    /// <summary>Adds a generation and makes it the newest. Returns the number of bytes written.</summary>
    public async Task<long> AddAsync(BackupManifest manifest, CancellationToken cancellation)
    {
        var bytes = 0L;
        // Format 1 has only backup.json.
        if (await FindNewestAsync(cancellation) is { Format: 1 } previous)
            await WriteAsync(GetFileName(previous.Generation), previous);
        await WriteAsync(GetFileName(manifest.Generation), manifest);
        await WriteAsync(NewestName, manifest);
        return bytes;

        Task WriteAsync(string file, BackupManifest contents)
        {
            var json = Serialize(contents with { Checksum = ComputeChecksum(contents) });
            bytes += json.Length;
            return target.WriteAsync(file, json, cancellation);
        }
    }

    public Task RemoveAsync(BackupManifest manifest, CancellationToken cancellation) =>
        target.DeleteAsync(GetFileName(manifest.Generation), cancellation);

    private string Location => target.Locate("");

    private CommandException CreateMissingError() => new($"There is no backup in {Location}.");

    private static string GetFileName(string generation) => $"{Folder}/{generation}.json";

    private async Task<List<string>> ListFilesAsync(CancellationToken cancellation) =>
        [
            NewestName,
            .. (await target.ListAsync(Folder, cancellation))
                .Select(file => file.Name)
                .Where(name => name == GetFileName(Path.GetFileNameWithoutExtension(name)))
                .OrderDescending(StringComparer.Ordinal),
        ];

    private IAsyncEnumerable<BackupManifest> ReadFilesAsync(IEnumerable<string> names) =>
        names
            .ToAsyncEnumerable()
            .Select(
                async (string name, CancellationToken cancellation) =>
                    await target.ReadAsync(name, cancellation) is { } json ? Parse(target.Locate(name), json) : null
            )
            .OfType<BackupManifest>();

    private static BackupManifest Parse(string file, byte[] json)
    {
        BackupManifest? manifest = null;
        try
        {
            manifest = JsonSerializer.Deserialize<BackupManifest>(json, JsonDefaults.Options);
        }
        catch (JsonException)
        {
            // The exception below describes the problem.
        }
        if (manifest is null || manifest.Checksum != ComputeChecksum(manifest))
            throw new CommandException($"{file} is damaged. Remove it to use the other generations, or use a copy.");
        return manifest.Format <= BackupManifest.LatestFormat
            ? manifest
            : throw new CommandException(
                $"{file} has format {manifest.Format}. Use the release that wrote it, or a later one."
            );
    }

    private static byte[] Serialize(BackupManifest manifest) =>
        JsonSerializer.SerializeToUtf8Bytes(manifest, JsonDefaults.Options);

    private static string ComputeChecksum(BackupManifest manifest) =>
        Convert.ToHexStringLower(SHA256.HashData(Serialize(manifest with { Checksum = "" })));
}
