using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;

namespace Broadsheet.Commands.Backup;

/// <summary>Keeps a site and its copies apart in backups and restores.</summary>
internal static class BackupOrigin
{
    /// <summary>The name of the site in a new generation.</summary>
    /// <exception cref="CommandException">The site is a copy, and the target has another site's backup.</exception>
    public static async Task<string> NameSiteAsync(SiteClient site, string target, CancellationToken cancellation)
    {
        var contents = await site.GetAsync<AvailableParts>("/api/backup", cancellation);
        if (contents.Address is not { Role: not SiteRole.Original } report)
            return site.Address.ToString();

        var name = report.Address + "/#copy";
        var previous = await new BackupFolder(target).ReadManifestAsync(cancellation);
        if (previous is not null && previous.Site != name)
            throw new CommandException(
                $"The backup belongs to the original site, and is unchanged. Give a new folder. {report.Describe()}"
            );
        return name;
    }

    /// <summary>Tells the site where a backup comes from, before it gets anything that it could send.</summary>
    public static async Task SendAsync(
        SiteClient site,
        BackupFolder folder,
        BackupManifest manifest,
        CancellationToken cancellation
    )
    {
        var record = await FindRecordAsync(folder, manifest, cancellation)
            ?? await InferRecordAsync(site, folder, manifest, cancellation);
        if (record is null)
            return;
        using var content = JsonContent.Create(record, options: JsonDefaults.Options);
        await site.PostAsync(AddressCommand.Endpoint + "/restore", content, cancellation);
    }

    /// <summary>Lets a restored site decide its role. Returns a note if it sends nothing.</summary>
    public static async Task<string?> CompleteAsync(SiteClient site, CancellationToken cancellation)
    {
        var response = await site.PostAsync(AddressCommand.Endpoint + "/check", null, cancellation);
        var report = response.Deserialize<AddressReport>(JsonDefaults.Options)!;
        return report.Role == SiteRole.Original ? null : report.Describe();
    }

    private static async Task<AddressRecord?> FindRecordAsync(
        BackupFolder folder,
        BackupManifest manifest,
        CancellationToken cancellation
    )
    {
        if (manifest.Parts.FirstOrDefault(part => part.Name == "siteRecords") is not { } records)
            return null;
        var latest = await folder
            .ReadLinesAsync(records, cancellation)
            .Select(line => JsonNode.Parse(line)!)
            .LastOrDefaultAsync(row => (string?)row["kind"] == SiteRecordKinds.Address, cancellation);
        return latest is null
            ? null
            : JsonSerializer.Deserialize<AddressRecord>((string)latest["value"]!, JsonDefaults.Options);
    }

    // Before release 0.6, a backup named only the URL at which the command reached the site. That may be internal, so
    // the address that a partner was last told is better evidence.
    private static async Task<AddressRecord?> InferRecordAsync(
        SiteClient site,
        BackupFolder folder,
        BackupManifest manifest,
        CancellationToken cancellation
    )
    {
        var deliveries = folder.ReadLinesAsync(BackupFolder.ListSegments([manifest], "deliveries"), [], cancellation);
        var bodies = deliveries.Select(line => (string?)JsonNode.Parse(line)!["body"]);
        if (await AddressEvidence.FindAnnouncedUrlAsync(bodies) is { } announced)
            return AddressEvidence.CreateRecord(announced, isConfigured: true);
        var present = new Uri((await site.GetAsync<AddressReport>(AddressCommand.Endpoint, cancellation)).Address);
        AddressRecord? record = null;
        // A site whose own address has this host had it under the other port too.
        if (Uri.TryCreate(manifest.Site, UriKind.Absolute, out var url) && url != site.Address)
            record = AddressEvidence.CreateRecord(url, isConfigured: url.Host == present.Host);
        if (record?.IdBase is null && !present.IsLoopback && url != present)
            Console.Error.WriteLine(
                $"The backup does not name its site's public address. If that was not {present}, links keep the "
                    + "old one and feed readers see each article again. To avoid that, name it in "
                    + "Site__FormerAddresses__0, and restore into an empty site."
            );
        return record;
    }
}
