using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site.Design;
using Broadsheet.Themes;

namespace Broadsheet.Rendering.Themes;

/// <summary>
/// Finds versions of themes, and the content of their files and of fonts. A fetched file is kept in Rendering's own
/// database, so that readers do not depend on Ingestion.
/// </summary>
internal sealed class DesignFiles(
    SiteRecords records,
    SiteRecordCopy copy,
    DesignFileClient client,
    ThemeWorkspace workspace
)
{
    public ThemeVersion? FindVersion(string id) =>
        ShippedThemes.FindVersion(id)
        ?? workspace.Find(id)?.Version
        ?? records.Find<ThemeVersion>(SiteRecordKinds.Theme, id);

    public bool HasFont(string id) => records.Find<UploadedFont>(SiteRecordKinds.Font, id) is not null;

    public async Task<Result<byte[]>> ReadAsync(ThemeVersion version, string path, CancellationToken cancellation)
    {
        var package = ShippedThemes.Find(version.Id) ?? workspace.Find(version.Id);
        return package is null ? await ReadAsync(version.Files[path], cancellation) : package.Files[path];
    }

    /// <summary>The content of a file. Status 503: it has no copy here yet, and Ingestion is down.</summary>
    public async Task<Result<byte[]>> ReadAsync(string key, CancellationToken cancellation)
    {
        if (await records.FindStoredAsync<byte[]>(SiteRecordKinds.File, key, cancellation) is { } known)
            return known;
        var fetched = await client.ReadAsync(key, cancellation).CatchOutageAsync();
        if (!fetched.Ok)
            return fetched.Problem;
        await copy.SaveAsync([fetched.Value], cancellation);
        return fetched.Value.Read<byte[]>()!;
    }
}
