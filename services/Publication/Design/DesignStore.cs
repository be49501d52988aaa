using Broadsheet.Contracts;
using Broadsheet.Site.Design;
using Broadsheet.Themes;

namespace Broadsheet.Publication.Design;

/// <summary>
/// Keeps uploaded themes and fonts as site records. A file that several versions share is stored once. Files are
/// written before the record that names them.
/// </summary>
internal sealed class DesignStore(SiteRecordStore records, TimeProvider time)
{
    // Every process has their manifests in memory.
    private const int MaxThemes = 200;

    /// <summary>The shipped themes, and then the uploaded versions, the newest first.</summary>
    public async Task<List<ThemeVersion>> ListThemesAsync(CancellationToken cancellation) =>
        [.. ShippedThemes.Ids.Select(id => ShippedThemes.FindVersion(id)!), .. await ListUploadsAsync(cancellation)];

    public async Task<ThemeVersion?> FindThemeAsync(string id, CancellationToken cancellation) =>
        ShippedThemes.FindVersion(id)
        ?? (await records.FindAsync(SiteRecordKinds.Theme, id, cancellation))?.Read<ThemeVersion>();

    /// <summary>Stores a checked theme. The same files again give the same version.</summary>
    public async Task<Result<ThemeVersion>> AddThemeAsync(
        ThemePackage package,
        ThemeReport report,
        CancellationToken cancellation
    )
    {
        var version = package.Version with
        {
            UploadedAt = time.Now(),
            Warnings = report.Warnings,
            Effects = report.Effects,
        };
        if ((await ListUploadsAsync(cancellation)).Count(other => other.Id != version.Id) >= MaxThemes)
            return new Problem(
                $"A site keeps {MaxThemes} versions of themes. Delete some earlier ones first.",
                409
            ).WithCode("limitReached", ("count", MaxThemes));
        await Parallel.ForEachAsync(package.Files, cancellation, async (file, stopping) =>
            await AddFileAsync(version.Files[file.Key], file.Value, stopping)
        );
        var stored = await AddAsync(SiteRecordKinds.Theme, version.Id, version, cancellation);
        return stored.Then<ThemeVersion>(record =>
            record.Read<ThemeVersion>()! with
            {
                Warnings = report.Warnings,
                Effects = report.Effects,
            }
        );
    }

    public async Task<Result<byte[]>> ZipThemeAsync(ThemeVersion version, CancellationToken cancellation)
    {
        if (ShippedThemes.Find(version.Id) is { } shipped)
            return ThemeZip.Write(shipped.Files);
        var files = await ReadFilesAsync(version, _ => true, cancellation);
        return files.Then<byte[]>(all => ThemeZip.Write(all));
    }

    /// <summary>Some files of an uploaded version, by path.</summary>
    public async Task<Result<Dictionary<string, byte[]>>> ReadFilesAsync(
        ThemeVersion version,
        Func<string, bool> isWanted,
        CancellationToken cancellation
    )
    {
        var files = new Dictionary<string, byte[]>();
        foreach (var (path, hash) in version.Files.Where(entry => isWanted(entry.Key)))
        {
            if (await FindFileAsync(hash, cancellation) is not { } file)
                return new Problem($"{path} is no longer stored. Upload the theme again.", 409);
            files[path] = file.Read<byte[]>()!;
        }
        return files;
    }

    public async Task DeleteThemeAsync(ThemeVersion version)
    {
        await records.UpdateAsync<ThemeVersion>(SiteRecordKinds.Theme, version.Id, _ => null, default);
        var needed = (await ListUploadsAsync(default)).SelectMany(other => other.Files.Values);
        foreach (var hash in version.Files.Values.Except(needed))
            await records.UpdateAsync<byte[]>(SiteRecordKinds.File, hash, _ => null, default);
    }

    public async Task<Result<UploadedFont>> AddFontAsync(byte[] content, CancellationToken cancellation)
    {
        if (FontFormat.FindExtension(content) is not { } extension)
            return new Problem(
                "This is not a complete WOFF2, WOFF, TTF or OTF font. Unpack a zip or a collection first.",
                415
            ).WithCode("font.format");
        var font = new UploadedFont($"{ThemePackage.Hash(content)}.{extension}", content.Length);
        await AddFileAsync(font.Id, content, cancellation);
        return (await AddAsync(SiteRecordKinds.Font, font.Id, font, cancellation)).Then<UploadedFont>(_ => font);
    }

    public async Task<bool> HasFontAsync(string id, CancellationToken cancellation) =>
        await records.FindAsync(SiteRecordKinds.Font, id, cancellation) is not null;

    public Task<SiteRecord?> FindFileAsync(string key, CancellationToken cancellation) =>
        records.FindAsync(SiteRecordKinds.File, key, cancellation);

    private async Task<IEnumerable<ThemeVersion>> ListUploadsAsync(CancellationToken cancellation) =>
        (await records.ListAsync(SiteRecordKinds.Theme, "", int.MaxValue, cancellation))
            .Select(record => record.Read<ThemeVersion>()!)
            .OrderByDescending(version => version.UploadedAt);

    private Task AddFileAsync(string key, byte[] content, CancellationToken cancellation) =>
        records.UpdateAsync<byte[]>(SiteRecordKinds.File, key, known => known ?? content, cancellation);

    private Task<Result<SiteRecord>> AddAsync<T>(string kind, string key, T value, CancellationToken cancellation)
        where T : class => records.ChangeAsync<T>(kind, key, known => known ?? value, null, cancellation);
}
