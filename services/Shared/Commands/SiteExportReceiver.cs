using System.Formats.Tar;
using System.Text.Json;
using Broadsheet.Commands.Backup;
using Broadsheet.Contracts;

namespace Broadsheet.Commands;

/// <summary><c>broadsheet export --format wxr</c>: receives the site's export, and shows its progress.</summary>
/// <param name="site">The site.</param>
/// <param name="folder">A new or empty folder; null to send the tar file to the standard output.</param>
/// <param name="partSize">Largest size of a WXR file in MB; null for the site's default.</param>
internal sealed class SiteExportReceiver(SiteClient site, string? folder, int? partSize)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    private readonly ProgressLine progress = new();

    public async Task<int> RunAsync(bool isJson, CancellationToken cancellation)
    {
        CheckTarget(isJson);
        using var response = await RequestAsync(cancellation);
        var receiving = ReceiveAsync(await response.Content.ReadAsStreamAsync(cancellation), cancellation);
        while (await Task.WhenAny(receiving, Task.Delay(PollInterval, CancellationToken.None)) != receiving)
            if (await FindStatusAsync() is { Total: > 0 } now)
                progress.Show($"{now.CountArticles():N0} of {now.Total:N0} articles, {now.MediaFiles:N0} media files");
        progress.Clear();
        try
        {
            await receiving;
        }
        catch (Exception exception)
            when (exception is IOException or InvalidDataException or UnauthorizedAccessException)
        {
            var status = await FindStatusAsync();
            var reason = exception is HttpIOException or EndOfStreamException ? status?.Error : null;
            throw new CommandException($"The export failed. {reason ?? exception.Message} Run the command again.");
        }
        var result = await site.GetAsync<SiteExportStatus>(SiteExportStatus.Path, cancellation);
        await ReportAsync(result, isJson);
        if (result.Overtaken == 0)
            return 0;
        Console.Error.WriteLine(
            "Articles that are not public changed during the export, so it may have one as a public post. "
                + "Check those that the report names, or export again."
        );
        return 1;
    }

    private void CheckTarget(bool isJson)
    {
        if (folder is null && (isJson || !Console.IsOutputRedirected))
            throw new CommandException("Name a new folder for the export: broadsheet export --format wxr FOLDER.");
        if (File.Exists(folder) || (Directory.Exists(folder) && Directory.EnumerateFileSystemEntries(folder).Any()))
            throw new CommandException($"{folder} is not an empty folder. Name a new one.");
        if (folder is not null)
            PrivateFiles.CreateFolder(Path.GetFullPath(folder));
    }

    private async Task<HttpResponseMessage> RequestAsync(CancellationToken cancellation)
    {
        try
        {
            var path = $"{SiteExportStatus.DownloadPath}?partSize={partSize}";
            return await site.SendAsync(HttpMethod.Get, path, null, cancellation);
        }
        catch (CommandException exception) when (exception.Status == 404)
        {
            throw new CommandException("--format wxr: upgrade the site first.");
        }
    }

    private async Task ReceiveAsync(Stream tar, CancellationToken cancellation)
    {
        if (folder is null)
        {
            await using var output = Console.OpenStandardOutput();
            await tar.CopyToAsync(output, cancellation);
            return;
        }
        try
        {
            await UnpackAsync(tar, Path.GetFullPath(folder), cancellation);
        }
        catch
        {
            // The folder was empty, and half an export must not pass for a whole one.
            foreach (var entry in new DirectoryInfo(folder).GetFileSystemInfos())
                if (entry is DirectoryInfo inner)
                    inner.Delete(recursive: true);
                else
                    entry.Delete();
            throw;
        }
    }

    private static async Task UnpackAsync(Stream tar, string root, CancellationToken cancellation)
    {
        root = Path.TrimEndingDirectorySeparator(root) + Path.DirectorySeparatorChar;
        PrivateFiles.Restrict([root]);
        await using var reader = new TarReader(tar);
        while (await reader.GetNextEntryAsync(copyData: false, cancellation) is { } entry)
        {
            if (entry.EntryType != TarEntryType.RegularFile)
                continue;
            var path = Path.GetFullPath(entry.Name.Split('/', 2)[^1], root);
            if (!path.StartsWith(root, StringComparison.Ordinal))
                throw new InvalidDataException($"The site sent the file {entry.Name}, which is outside the folder.");
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            await entry.ExtractToFileAsync(path, overwrite: false, cancellation);
        }
        if (!File.Exists(root + SiteExportStatus.ReportName))
            throw new EndOfStreamException("The download ended early.");
    }

    // The export goes on, even if its progress cannot be read.
    private async Task<SiteExportStatus?> FindStatusAsync()
    {
        using var timeout = new CancellationTokenSource(5 * PollInterval);
        try
        {
            return await site.GetAsync<SiteExportStatus>(SiteExportStatus.Path, timeout.Token);
        }
        catch (Exception exception) when (exception is CommandException or OperationCanceledException or IOException)
        {
            return null;
        }
    }

    private async Task ReportAsync(SiteExportStatus status, bool isJson)
    {
        if (isJson)
        {
            Console.WriteLine(JsonSerializer.Serialize(status, JsonDefaults.Options));
            return;
        }
        await Console.Error.WriteLineAsync(
            $"Exported {Output.Count(status.Published, "public post")}, {status.Unpublished:N0} not public, "
                + $"{Output.Count(status.Pages, "page")}, {Output.Count(status.Comments, "comment")} and "
                + $"{Output.Count(status.MediaFiles, "media file")}; "
                + $"{Output.Count(status.LeftOut, "article")} left out."
        );
        var report = Path.Combine(folder ?? "", SiteExportStatus.ReportName);
        await Console.Error.WriteLineAsync($"Read {report} for what WXR cannot carry.");
    }
}
