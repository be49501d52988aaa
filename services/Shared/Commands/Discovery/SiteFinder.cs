namespace Broadsheet.Commands.Discovery;

/// <summary>Finds the site and the key for a command, from its options, the environment and the data folder.</summary>
internal static class SiteFinder
{
    private const string DefaultUrl = "http://localhost:8080";

    /// <param name="to">The option <c>--to</c>.</param>
    /// <param name="key">The option <c>--key</c>.</param>
    /// <param name="data">The option <c>--Data</c>.</param>
    /// <exception cref="CommandException">The data folder is missing or cannot be read.</exception>
    public static SiteAccess Find(string? to, string? key, string? data)
    {
        key ??= GetVariable("BROADSHEET_KEY");
        var named = data ?? GetVariable("Data");
        var nearest = new LocalSite(named ?? "data");
        // Anybody may run the site at this URL. It gets no token.
        if (to is not null)
            return new(to, key ?? nearest.FindKeyFor(to), null) { DataFolder = nearest.Folder };
        if (data is null && GetVariable("BROADSHEET_SITE") is { } url)
            return FromSettings(url, key, nearest);

        var sites = named is null ? LocalSite.ListUsual().Where(site => site.Exists).ToList() : [nearest];
        if (data is not null && !nearest.Exists)
            throw new CommandException($"{nearest.Folder} is not the data folder of a site. Check --Data FOLDER.");
        var local = sites.Find(site => site.IsReadable);
        if (local?.ReadAccess() is { } access)
            return access with
            {
                Key = key ?? access.Key ?? local.ReadKey(),
                DataFolder = local.Folder,
                IsVerified = true,
            };
        // A key without a folder may be that of a site in containers.
        if (key is not null && data is null)
            return FromSettings(DefaultUrl, key, local ?? nearest);
        if (local is null && sites.Find(site => site.Exists) is { } closed)
            throw closed.CreateUnreadableError();
        // Another site may have its port by now.
        if (local is { HasRun: true })
            return new(DefaultUrl, null, null) { DataFolder = local.Folder, IsStopped = true };
        // Single services do not say where they listen.
        return FromSettings(DefaultUrl, key, local ?? nearest);
    }

    // The containers of a site have its URL, token and key among their settings, and perhaps the key in their folder.
    private static SiteAccess FromSettings(string url, string? key, LocalSite local)
    {
        var token = GetSetting("Services__Token");
        key ??= GetSetting("Ingestion__ApiKey") ?? (token is null ? local.FindKeyFor(url) : local.ReadKey());
        return new(url, key, token) { DataFolder = local.Folder };
    }

    // As in the services, a file in the folder Secrets or one of its subfolders overrides the variable.
    private static string? GetSetting(string name)
    {
        if (GetVariable("Secrets") is not { } secrets || !Directory.Exists(secrets))
            return GetVariable(name);
        var file = Directory
            .EnumerateDirectories(secrets)
            .Where(folder => Path.GetFileName(folder)[0] != '.')
            .Prepend(secrets)
            .Select(folder => Path.Combine(folder, name))
            .LastOrDefault(File.Exists);
        return file is not null && File.ReadAllText(file).Trim() is { Length: > 0 } value ? value : GetVariable(name);
    }

    private static string? GetVariable(string name) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } value ? value : null;
}
