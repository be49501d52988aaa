using System.Text.Json;
using Broadsheet.Commands.Discovery;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;

namespace Broadsheet.AllInOne;

/// <summary>Tells commands on this machine where the site listens, by a file in the data folder.</summary>
internal sealed class SiteAccessFile(DataFolder data, IServer server, IConfiguration configuration, int[] innerPorts)
    : IHostedLifecycleService
{
    /// <summary>
    /// Locks the data folder and empties the file. Commands trust the file while the folder is locked, and a process
    /// that was killed has left its port in it.
    /// </summary>
    public void Clear() => Write("");

    // Runs before systemd is told that the site is up, so a command right after systemctl start finds it.
    public Task StartedAsync(CancellationToken cancellationToken)
    {
        var url = server
            .Features.Get<IServerAddressesFeature>()!
            .Addresses.Select(BindingAddress.Parse)
            .Where(address => !address.IsUnixPipe && !address.IsNamedPipe && !innerPorts.Contains(address.Port))
            .OrderBy(address => address.Scheme != Uri.UriSchemeHttp)
            .Select(address => $"{address.Scheme}://{GetLocalHost(address.Host)}:{address.Port}")
            .FirstOrDefault();
        if (url is not null)
            Write(
                JsonSerializer.Serialize(
                    new SiteAccess(
                        url,
                        configuration["Ingestion:ApiKey"] is { Length: > 0 } key ? key : null,
                        ServiceToken.FromConfiguration(configuration)
                    ),
                    JsonDefaults.Options
                )
            );
        return Task.CompletedTask;
    }

    public Task StoppingAsync(CancellationToken cancellationToken)
    {
        Clear();
        return Task.CompletedTask;
    }

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    // Not localhost, which may mean ::1, where another program can have the same port.
    private static string GetLocalHost(string host) => host is "0.0.0.0" or "[::]" ? "127.0.0.1" : host;

    private void Write(string text)
    {
        var path = data.GetFilePath(SiteAccess.FileName);
        var options = new FileStreamOptions
        {
            Mode = FileMode.CreateNew,
            Access = FileAccess.Write,
            Share = FileShare.ReadWrite,
        };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        try
        {
            Ballast.Write(data.Root, () =>
            {
                // An existing file may be readable for other users.
                File.Delete(path);
                using var file = new StreamWriter(path, options);
                file.Write(text);
            });
        }
        catch (IOException)
        {
            // A site on a full disk still serves its readers. Commands then need --to.
        }
    }
}
