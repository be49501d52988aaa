using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Ingestion.Intake;
using Broadsheet.Ingestion.Intake.Files;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Imports;

/// <summary>
/// Imports the exports of the drop folder, with the media beside them. An export is deleted once its job has started,
/// because it holds password hashes and commenters' data. Only its report goes to <c>done/</c>.
/// </summary>
internal sealed partial class DroppedExportImporter(
    DroppedExports exports,
    ImportWorker worker,
    ImportControl imports,
    ImportStore store,
    IOptions<IngestionOptions> options,
    TimeProvider time,
    ILogger<DroppedExportImporter> logger
) : BackgroundService, IBackgroundJob
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(30);

    public bool IsIdle => exports.IsEmpty;

    protected override async Task ExecuteAsync(CancellationToken stopping)
    {
        try
        {
            await foreach (var (file, policy) in exports.ReadAllAsync(stopping))
                try
                {
                    await ImportAsync(file, policy, stopping);
                }
                // Another process that watches the same folder was faster.
                catch (FileNotFoundException) { }
                catch (Exception exception) when (!stopping.IsCancellationRequested)
                {
                    Log.NotTaken(logger, file.Name, exception);
                    await Task.Delay(RetryInterval, time, stopping);
                }
                finally
                {
                    exports.Release(file);
                }
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested) { }
    }

    private async Task ImportAsync(FileInfo file, SourcePolicy policy, CancellationToken stopping)
    {
        var mediaFolders = DropFolderWatcher
            .ListFolders(file.DirectoryName!)
            .SelectMany(folder => new DirectoryInfo(folder).EnumerateDirectories())
            .Where(folder => folder.LinkTarget is null && DroppedExports.IsMediaFolder(folder))
            .Select(folder => folder.FullName)
            .ToList();
        var order = new ImportOrder("drop folder")
        {
            Name = file.Name,
            IsDryRun = true,
            Downloads = mediaFolders.Count == 0,
            ReviewsAll = policy.Policy == SourcePolicy.ReviewAll,
            IsArticlesOnly = policy.Policy == SourcePolicy.ReviewAll,
        };
        var read = await ReadAsync(file, order, stopping);
        if (!read.Ok)
        {
            await RejectAsync(file, read.Problem, stopping);
            return;
        }
        var id = read.Value.Id;
        try
        {
            await AddMediaAsync(id, ImportFolder.Read(mediaFolders), stopping);
        }
        catch
        {
            // The file is still there, and gets another job.
#pragma warning disable BS0001 // An import that has ended needs no cancelling.
            await imports.CancelAsync(id, CancellationToken.None);
#pragma warning restore BS0001
            throw;
        }
        if ((await imports.StartAsync(id, null, stopping)).Problem is { } refusal)
        {
            await RejectAsync(file, refusal, stopping);
            return;
        }
        var report = Path.Combine(file.Directory!.CreateSubdirectory("done").FullName, file.Name + ".reason.txt");
        var heading = $"The export was read and deleted. See /newsroom/imports/{id} or /api/imports/{id}.";
        await File.WriteAllLinesAsync(report, [heading], stopping);
        file.Delete();
        var status = await imports.WaitAsync(id, TimeSpan.MaxValue, stopping);
        await using var lines = File.AppendText(report);
        await lines.WriteLineAsync(status.Summarize());
        await foreach (var note in store.ReadNotesAsync(id, stopping))
            await lines.WriteLineAsync(note.ToLine());
    }

    private async Task<Result<ImportJob>> ReadAsync(FileInfo file, ImportOrder order, CancellationToken stopping)
    {
        if (file.Length > options.Value.LargestExport)
            return ExportFile.DescribeExcess(options.Value.LargestExport);
        await using var content = file.OpenRead();
        if (ExportFile.Detect(content) is not { } format)
            return new Problem("The file has changed while it was read. Put it here again.");
        var (job, reading) = await worker.AddAsync(content, format, order);
        if (await reading is not { } problem)
            return job;
        if ((await imports.FindAsync(job.Id, stopping)).Value?.State == ArchiveImport.Cancelled)
            return new Problem("The import was cancelled.");
        // The site is stopping, which is no fault of the file.
        return problem.Status == StatusCodes.Status503ServiceUnavailable
            ? throw new IOException(problem.Detail)
            : problem;
    }

    private async Task AddMediaAsync(string id, ImportFolder folder, CancellationToken stopping)
    {
        for (string? after = ""; after is not null; )
        {
            var page = (await imports.ListFilesAsync(id, after, stopping)).Value;
            foreach (var needed in page?.Files ?? [])
                if (folder.Find(needed) is { } path)
                {
                    await using var content = File.OpenRead(path);
#pragma warning disable BS0001 // The import's report lists each file that it lacks.
                    await imports.AddFileAsync(id, needed.Id, content, stopping);
#pragma warning restore BS0001
                }
            after = page?.Next;
        }
    }

    private async Task RejectAsync(FileInfo file, Problem problem, CancellationToken stopping)
    {
        // A program may pause while it writes a file. If it goes on, the file is taken again.
        var (length, written) = (file.Length, file.LastWriteTimeUtc);
        var rest = DropFolderReader.CompanionWait - (time.GetUtcNow() - written);
        if (rest > TimeSpan.Zero)
            await Task.Delay(
                rest < DropFolderReader.CompanionWait ? rest : DropFolderReader.CompanionWait,
                time,
                stopping
            );
        file.Refresh();
        if (!file.Exists || (file.Length, file.LastWriteTimeUtc) != (length, written))
            return;
        var target = Path.Combine(file.Directory!.CreateSubdirectory("failed").FullName, file.Name);
        await File.WriteAllLinesAsync(
            target + ".reason.txt",
            [problem.Detail, "Delete this export when you no longer need it. It may hold passwords and readers' data."],
            stopping
        );
        File.Move(file.FullName, target, overwrite: true);
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "The export {Name} could not be imported; trying again")]
        public static partial void NotTaken(ILogger logger, string name, Exception exception);
    }
}
