using System.Text.Json;
using Broadsheet.Contracts;

namespace Broadsheet.Commands.Discovery;

/// <summary>A site on this machine, as its data folder shows it. Nothing in the folder is changed.</summary>
internal sealed class LocalSite(string folder)
{
    private const string PackageFolder = "/var/lib/broadsheet";
    private const string LockFile = "in-use";
    private const string KeyFile = "api-key";

    /// <summary>Absolute path of the data folder.</summary>
    public string Folder { get; } = Path.GetFullPath(folder);

    /// <summary>Whether the folder has files of a site, or is closed to this user and may have them.</summary>
    public bool Exists => !IsReadable || new[] { LockFile, KeyFile, "start-failure" }.Any(Has);

    /// <summary>Whether this user may read the folder. A missing folder counts as readable.</summary>
    public bool IsReadable
    {
        get
        {
            try
            {
                _ = Read(SiteAccess.FileName);
                return true;
            }
            catch (UnauthorizedAccessException)
            {
                // The error is the same if a folder above is closed, such as the working folder after sudo -u.
                return !Directory.Exists(Folder);
            }
        }
    }

    /// <summary>Whether an all-in-one site has run in the folder, or tried to.</summary>
    public bool HasRun => Has(SiteAccess.FileName);

    /// <summary>
    /// The data folders to try if none is named: below the working folder, the checkout's, the package's.
    /// </summary>
    public static IEnumerable<LocalSite> ListUsual()
    {
        yield return new("data");
        if (FindCheckout() is { } checkout)
            yield return new(Path.Combine(checkout, "deploy", "AllInOne", "data"));
        yield return new(PackageFolder);
    }

    /// <summary>The root of the checkout in which this program was built and runs, or null.</summary>
    public static string? FindCheckout()
    {
        for (var above = new DirectoryInfo(AppContext.BaseDirectory); above is not null; above = above.Parent)
            if (File.Exists(Path.Combine(above.FullName, "Broadsheet.slnx")))
                return above.FullName;
        return null;
    }

    /// <summary>The first key of the site, or null.</summary>
    public string? ReadKey() => Has(KeyFile) ? Read(KeyFile) : null;

    /// <summary>The key of the site if it listens at this URL, else null. No other server may get it.</summary>
    public string? FindKeyFor(string url)
    {
        if (!IsReadable || ReadAccess() is not { } access || !Uri.TryCreate(url, UriKind.Absolute, out var asked))
            return null;
        var own = new Uri(access.Url);
        var isSameHost = asked.Host == own.Host || (IsLocalhost(asked) && IsLocalhost(own));
        return isSameHost && asked.Scheme == own.Scheme && asked.Port == own.Port ? access.Key ?? ReadKey() : null;

        static bool IsLocalhost(Uri address) => address.Host is "localhost" or "127.0.0.1";
    }

    /// <summary>The way to the site if it runs, else null.</summary>
    public SiteAccess? ReadAccess()
    {
        try
        {
            return Has(SiteAccess.FileName) && IsLocked()
                ? JsonSerializer.Deserialize<SiteAccess>(Read(SiteAccess.FileName) ?? "", JsonDefaults.Options)
                : null;
        }
        catch (JsonException)
        {
            // The site is starting or stopping.
            return null;
        }
    }

    public CommandException CreateUnreadableError() =>
        new(
            $"This user cannot read the data folder {Folder}. Run the command as its owner: "
                + $"sudo -u {(Folder == PackageFolder ? "broadsheet" : "OWNER")} broadsheet COMMAND"
        );

    // A site that was killed leaves its file behind, but the system releases its lock.
    private bool IsLocked()
    {
        try
        {
            _ = Read(LockFile);
            return false;
        }
        catch (IOException)
        {
            return true;
        }
    }

    private bool Has(string name) => File.Exists(Path.Combine(Folder, name));

    private string? Read(string name)
    {
        try
        {
            return File.ReadAllText(Path.Combine(Folder, name));
        }
        catch (IOException exception) when (exception is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
    }
}
