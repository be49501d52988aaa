using System.Net;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;

namespace Broadsheet.Commands;

/// <summary>Uploads an export and its media, follows the job and prints the report.</summary>
internal sealed class ExportSender(SiteClient site, ExportOptions.Choices choices, ImportOutput output)
{
    private const int FilesAtOnce = 2;
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    // Longer than a restart, after which the job goes on by itself.
    private static readonly TimeSpan MaxOutage = TimeSpan.FromMinutes(2);

    private readonly ProgressLine progress = new();

    public static bool IsExport(string path) => DetectFormat(path) is not null;

    private static ArchiveFormat? DetectFormat(string path)
    {
        if (Path.GetExtension(path).ToLowerInvariant() is ".ndjson" or ".jsonl" or ".html" or ".htm")
            return null;
        using var file = File.OpenRead(path);
        if (!file.CanSeek)
            throw new CommandException($"{path} is a pipe. Save its content as a file, and import that.");
        var start = new byte[Math.Min(file.Length, Archive.DetectionBytes)];
        return ExportDetector.Detect(start.AsSpan(0, file.ReadAtLeast(start, start.Length, false)));
    }

    public static async Task<bool> MayImportAsync(SiteClient site, CancellationToken cancellation) =>
        await site.GetAsync<ApiCaller>("/api/me", cancellation) is { Sections: null } key
        && key.Scopes.Contains("operate");

    /// <summary>Imports a file, or makes its dry run. False if it was rejected or cancelled.</summary>
    public async Task<bool> SendAsync(string path, CancellationToken cancellation)
    {
        var job = await FollowAsync(await UploadAsync(path, cancellation), "Reading", cancellation);
        var url = $"/api/imports/{job.Id}";
        if (job.State == ArchiveImport.Ready)
        {
            // An earlier release ignores the parameter, and would import the posts instead.
            if (choices.Comments is not null && job.Counts.Comments is null)
            {
                await site.PostAsync($"{url}/cancel", null, cancellation);
                throw new CommandException("--comments: upgrade the site first. Nothing was imported.");
            }
            await SendMediaAsync(job, cancellation);
            var downloads = choices.Downloads ?? choices.Media is null;
            await site.PostAsync(
                choices.IsDryRun ? $"{url}/cancel" : $"{url}/start?download={downloads}",
                null,
                cancellation
            );
            if (!choices.IsDryRun)
                job = await FollowAsync(
                    await site.GetAsync<ArchiveImport>(url, cancellation),
                    "Importing",
                    cancellation
                );
        }
        output.Exports.Add(job);
        if (job.State == ArchiveImport.Failed)
        {
            Console.Error.WriteLine($"{path}: {job.Error}");
            return false;
        }
        for (string? after = ""; after is not null; )
        {
            (var notes, after) = await site.GetAsync<ImportNotePage>($"{url}/report?after={after}", cancellation);
            foreach (var note in notes)
                output.Text.WriteLine(note.ToLine());
        }
        foreach (var doubt in job.Doubts)
            output.Text.WriteLine(
                $"If {doubt.Name} hides nothing, add it to --harmless. "
                    + $"It holds {Output.Count(doubt.Posts, "post")}. {doubt.Sample}".TrimEnd()
            );
        output.Text.WriteLine(job.Summarize());
        if (job.HoldsPaidPosts == true)
            output.Text.WriteLine("The posts stay private until an editor decides on them at /newsroom/held-posts.");
        if (choices.IsDryRun)
            output.Text.WriteLine("This was a dry run. Nothing was changed.");
        return job.State != ArchiveImport.Cancelled;
    }

    private async Task<ArchiveImport> UploadAsync(string path, CancellationToken cancellation)
    {
        // The gateway's response to a large body can be lost.
        var limit = (await site.GetAsync<ArchiveImportList>("/api/imports", cancellation)).LargestExport;
        await using var file = File.OpenRead(path);
        var length = file.Length;
        if (length > limit)
            throw new CommandException(
                $"{path} has {length:N0} bytes, and the site takes {limit:N0}. Nothing was imported. "
                    + "Export it in parts, or raise the setting Ingestion:LargestExport."
            );
        var hasPaidPosts = choices.HasPaidPosts ?? AskForPaidPosts(path);
        var upload =
            length > Upload.PartBytes ? await new PartSender(site, progress).SendAsync(file, cancellation) : null;
        var sending = site.PostAsync(
            $"/api/imports?dryRun=true&name={Uri.EscapeDataString(Path.GetFileName(path))}"
                + $"&siteUrl={Uri.EscapeDataString(choices.OldSite ?? "")}"
                + $"&restrictTo={Uri.EscapeDataString(choices.RestrictTo ?? "")}"
                + $"&harmless={Uri.EscapeDataString(choices.Harmless ?? "")}"
                + (choices.Routes is null ? "" : $"&routes={Uri.EscapeDataString(choices.Routes)}")
                + (choices.Comments is null ? "" : $"&comments={choices.Comments}")
                + (hasPaidPosts is null ? "" : $"&paidPosts={hasPaidPosts}")
                + (upload is null ? "" : $"&upload={upload}"),
            upload is null ? new StreamContent(file) : null,
            cancellation
        );
        while (await Task.WhenAny(sending, Task.Delay(PollInterval, CancellationToken.None)) != sending)
            progress.Show($"Uploading: {(file.CanSeek ? file.Position : length) * 100 / length} %");
        return (await sending).Deserialize<ArchiveImport>(JsonDefaults.Options)!;
    }

    // Null if the question does not apply, or nobody is there to answer it.
    private bool? AskForPaidPosts(string path)
    {
        var importsPosts = !choices.IsDryRun && choices.Comments != "only";
        if (!importsPosts || DetectFormat(path) != ArchiveFormat.WordPress)
            return null;
        if (Console.IsInputRedirected)
        {
            Console.Error.WriteLine("Posts without a mark of a paywall count as free. To hold them: --paid-posts true");
            return null;
        }
        Console.Error.Write("Some paywalls leave no trace in an export. Did this site have paid posts? (yes/no) ");
        return Console.ReadLine()?.Trim().ToLowerInvariant() switch
        {
            "yes" or "y" => true,
            "no" or "n" => false,
            _ => throw new CommandException("Nothing was imported. Answer yes or no, or give --paid-posts true|false."),
        };
    }

    private async Task<ArchiveImport> FollowAsync(ArchiveImport job, string step, CancellationToken cancellation)
    {
        for (
            var answered = TimeProvider.System.GetTimestamp();
            job.State is ArchiveImport.Reading or ArchiveImport.Running;

        )
        {
            progress.Show(
                $"{step}: {job.Progress:N0} of {job.Total:N0}{(job.Error is null ? "" : $"; waiting: {job.Error}")}"
            );
            await Task.Delay(PollInterval, cancellation);
            try
            {
                job = await site.GetAsync<ArchiveImport>($"/api/imports/{job.Id}", cancellation);
                answered = TimeProvider.System.GetTimestamp();
            }
            catch (CommandException) when (TimeProvider.System.GetElapsedTime(answered) < MaxOutage) { }
        }
        progress.Clear();
        return job;
    }

    private async Task SendMediaAsync(ArchiveImport job, CancellationToken cancellation)
    {
        if (choices.Media is null)
            return;
        var (folder, url, done) = (ImportFolder.Read(choices.Media), $"/api/imports/{job.Id}/media", 0);
        var parallel = new ParallelOptions { MaxDegreeOfParallelism = FilesAtOnce, CancellationToken = cancellation };
        for (string? after = ""; after is not null; )
        {
            (var files, after) = await site.GetAsync<ImportFilePage>($"{url}?after={after}", cancellation);
            await Parallel.ForEachAsync(files, parallel, async (file, stopping) =>
            {
                var path = folder.Find(file);
                if (choices.IsDryRun && path is null)
                    output.Text.WriteLine($"{ImportNote.Missing}: {file.Url} is not in {choices.Media}.");
                else if (!choices.IsDryRun && path is not null)
                    await SendFileAsync($"{url}/{file.Id}", path, stopping);
                progress.Show($"Media: {Interlocked.Increment(ref done):N0} of {job.Counts.Media:N0}");
            });
        }
        progress.Clear();
    }

    private async Task SendFileAsync(string url, string path, CancellationToken cancellation)
    {
        using var content = new StreamContent(File.OpenRead(path));
        try
        {
            using var _ = await site.SendAsync(HttpMethod.Put, url, content, cancellation);
        }
        catch (CommandException exception) when (exception.Status is { } status)
        {
            // The report names a file that is no picture.
            if (status != (int)HttpStatusCode.UnprocessableEntity)
                throw new CommandException($"{path} was not stored. {exception.Message} Run the command again.");
        }
    }
}
