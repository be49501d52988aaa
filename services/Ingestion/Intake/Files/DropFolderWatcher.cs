using Broadsheet.Contracts;
using Broadsheet.Formats.Agency;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Api;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Ingestion.Intake.Review;
using Broadsheet.Ingestion.Policy;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Intake.Files;

/// <summary>
/// Watches a folder for articles. An accepted file is moved to <c>done/</c>, a refused one to <c>failed/</c>. The file
/// <c>name.reason.txt</c> next to it has the reason, also if only parts of a file were refused. A file is moved only
/// after its articles are stored, and repeated articles are recognised, so a crash loses and doubles nothing. The
/// folder is polled, because network folders send no events.
/// </summary>
internal sealed partial class DropFolderWatcher(
    ArticleIntake intake,
    DataFolder data,
    AttachedPictures attachedPictures,
    DeliveryNotices deliveries,
    DroppedExports exports,
    IOptions<IngestionOptions> options,
    IOptions<SiteOptions> site,
    TimeProvider time,
    ILogger<DropFolderWatcher> logger
)
    : Job(
        new("drop-folder", CheckInterval)
        {
            IsPolling = true,
            IsEnabled = !string.IsNullOrWhiteSpace(options.Value.DropFolder),
        }
    )
{
    // A picture that no document has named for this long is moved to <c>failed/</c>.
    private static readonly TimeSpan PictureWait = TimeSpan.FromMinutes(2);

    // Number of files whose articles are stored together.
    private const int BatchSize = 100;
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan FullDiskInterval = TimeSpan.FromMinutes(1);

    // A file that was changed just now may still be growing.
    private static readonly TimeSpan SettleTime = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan LogInterval = TimeSpan.FromSeconds(5);

    private (int Done, int Failed, int Found, DateTimeOffset Told) progress;

    public override async Task RunAsync(CancellationToken stopping)
    {
        // If several processes share a data folder, one of them watches. When it ends, another takes over.
        if (!Path.IsPathRooted(options.Value.DropFolder) && !data.TryLock())
            return;
        var folder = FindRoot();
        Directory.CreateDirectory(folder);
        foreach (var part in ListFolders(folder))
            while (await ProcessFilesAsync(part, stopping) > 0)
                LogProgress(last: false);
        LogProgress(last: true);
    }

    private string FindRoot() =>
        Path.IsPathRooted(options.Value.DropFolder)
            ? options.Value.DropFolder
            : data.GetFolderPath(options.Value.DropFolder);

    /// <summary>
    /// Lists the drop folder and its subfolders, since agencies deliver each service into a folder of its own. Each has
    /// its own <c>done/</c> and <c>failed/</c>.
    /// </summary>
    internal static IEnumerable<string> ListFolders(string folder) =>
        new DirectoryInfo(folder)
            .EnumerateDirectories()
            .Where(part =>
                part.Name is not ("done" or "failed")
                && part.Name[0] != '.'
                && !DroppedExports.IsMediaFolder(part)
                && (part.Attributes & FileAttributes.ReparsePoint) == 0
            )
            .SelectMany(part => ListFolders(part.FullName))
            .Prepend(folder);

    /// <summary>Processes the files of the folder once, and returns the number of those that were moved.</summary>
    internal async Task<int> ProcessFilesAsync(string folder, CancellationToken stopping)
    {
        Directory.CreateDirectory(folder);
        var policy = options.Value.FindDropPolicy(Path.GetRelativePath(FindRoot(), folder));
        var files = new DirectoryInfo(folder).EnumerateFiles().Where(IsWhole).ToList();
        files.RemoveAll(file => exports.TryTake(file, policy));
        if (files.Count == 0)
            return 0;
        progress.Found = Math.Max(progress.Found, progress.Done + progress.Failed + files.Count);
        var pictures = files.Where(DropFolderReader.IsPicture).ToDictionary(file => file.Name);
        var taken = 0;
        var documents = files
            .Where(file => !pictures.ContainsKey(file.Name))
            .OrderBy(file => file.Name, StringComparer.Ordinal);
        foreach (var batch in ApMediaPairs.SplitIntoBatches(documents, file => file.Name, BatchSize))
        {
            taken += await ProcessBatchAsync(folder, batch, pictures, stopping);
            LogProgress(last: false);
        }
        foreach (var picture in pictures.Values)
            if (time.GetUtcNow() - picture.LastWriteTimeUtc > PictureWait && File.Exists(picture.FullName))
            {
                await RejectFileAsync(
                    folder,
                    picture,
                    "No article in this folder names the picture. Put it here together with the XML file that does, "
                        + "or send it to /api/media.",
                    stopping
                );
                taken++;
            }
        return taken;
    }

    private async Task<int> ProcessBatchAsync(
        string folder,
        FileInfo[] files,
        IReadOnlyDictionary<string, FileInfo> pictures,
        CancellationToken stopping
    )
    {
        var (good, fresh) = (new List<FileInfo>(), new Dictionary<string, PendingArticle>());
        var accepted = new List<(string Name, PendingDocument Content)>();
        var (moved, policy) = (0, options.Value.FindDropPolicy(Path.GetRelativePath(FindRoot(), folder)));
        var done = Directory.CreateDirectory(Path.Combine(folder, "done")).FullName;
        var reader = new DropFolderReader(options.Value.ReadingBudget, site.Value.TimeZone, time, logger);
        foreach (var document in await reader.ReadAsync(files, pictures, stopping))
        {
            var articles = await ToPendingDocumentAsync(document, policy, stopping);
            if (articles.Ok)
            {
                good.AddRange(document.Files);
                accepted.Add((document.Files[0].Name, articles.Value));
            }
            else if (articles.Problem.Status != StatusCodes.Status423Locked)
                foreach (
                    var file in document.Files.Where(file =>
                        !DropFolderReader.IsPicture(file) && File.Exists(file.FullName)
                    )
                )
                {
                    await RejectFileAsync(folder, file, articles.Problem.Detail, stopping);
                    moved++;
                }
        }
        // If two files have the same article, the file with the later name counts. A repeated order acts again.
        var versions = EarlierHold.KeepAll(accepted.SelectMany(file => file.Content.Articles), time.Now());
        foreach (var incoming in PendingDocument.ApplyOrders(versions))
            if (
                incoming.Article.Status == ArticleStatus.Withdrawn
                || incoming.Doubts.Count > 0
                || await intake.IsRepeatAsync(incoming, stopping) != true
                // Its sender is told again that it waits.
                || await intake.IsWaitingAsync(incoming.Article.Id, stopping)
            )
                fresh[incoming.Article.Id] = incoming;
        try
        {
            await ReportAsync(done, accepted, await intake.AcceptAsync(fresh.Values, stopping), stopping);
        }
        catch (DiskFullException)
        {
            // These files stay. Later ones may have kills, so each run reads them all.
            NextPause = FullDiskInterval;
            return moved;
        }
        foreach (var file in good.DistinctBy(file => file.Name))
            MoveFile(file, Path.Combine(done, file.Name));
        progress.Done += good.Count;
        return moved + good.Count;
    }

    private async Task ReportAsync(
        string done,
        List<(string Name, PendingDocument Content)> files,
        IReadOnlyDictionary<string, ReviewItem> reviews,
        CancellationToken stopping
    )
    {
        var byId = await deliveries.CheckAsync(files.ConvertAll(file => file.Content), reviews, stopping);
        foreach (var (name, content) in files)
        {
            var notices = content
                .Articles.Select(pending => byId.GetValueOrDefault(pending.Article.Id))
                .OfType<string>()
                .Distinct()
                .ToList();
            notices.ForEach(notice => Log.Notice(logger, name, notice));
            List<string> dropped = [.. content.Dropped, .. content.Articles.SelectMany(pending => pending.Changes)];
            var path = Path.Combine(done, name + ".reason.txt");
            if (dropped.Count + notices.Count > 0)
                await File.WriteAllLinesAsync(path, dropped.Concat(notices), stopping);
            else if (File.Exists(path))
                // Agencies use a name again, and this report is that of an earlier file.
                File.Delete(path);
        }
    }

    private async Task<Result<PendingDocument>> ToPendingDocumentAsync(
        DroppedDocument document,
        SourcePolicy policy,
        CancellationToken stopping
    )
    {
        if (!document.Content.Ok)
            return document.Content.Problem;
        AgencyDocument content;
        try
        {
            content = await attachedPictures.StoreAsync(document.Content.Value, stopping);
        }
        catch (Exception exception)
            when (exception is HttpRequestException or TaskCanceledException && !stopping.IsCancellationRequested)
        {
            Log.PicturesNotStored(logger, document.Files[0].Name, exception.Message);
            return new Problem(exception.Message, StatusCodes.Status423Locked);
        }
        return PendingDocument.Create(content, site.Value, options.Value, time.Now(), policy);
    }

    private async Task RejectFileAsync(string folder, FileInfo file, string reason, CancellationToken stopping)
    {
        var failed = Directory.CreateDirectory(Path.Combine(folder, "failed")).FullName;
        var target = ChooseName(file, failed);
        // The reason comes first, so that no rejected file is without one.
        await File.WriteAllLinesAsync(target + ".reason.txt", [reason], stopping);
        MoveFile(file, target);
        progress.Failed++;
    }

    /// <summary>
    /// The path for a file in another folder. Agencies use a name again, so a number keeps it apart from an earlier
    /// file with other content.
    /// </summary>
    internal static string ChooseName(FileInfo file, string folder)
    {
        var path = Path.Combine(folder, file.Name);
        for (var number = 2; File.Exists(path) && !HasSameContent(file, new FileInfo(path)); number++)
            path = Path.Combine(
                folder,
                $"{Path.GetFileNameWithoutExtension(file.Name)}.{number}{Path.GetExtension(file.Name)}"
            );
        return path;
    }

    private static bool HasSameContent(FileInfo file, FileInfo other) =>
        file.Length == other.Length
        && File.ReadAllBytes(file.FullName).AsSpan().SequenceEqual(File.ReadAllBytes(other.FullName));

    private static void MoveFile(FileInfo file, string path)
    {
        try
        {
            File.Move(file.FullName, path, overwrite: true);
        }
        catch (FileNotFoundException)
        {
            // Another process that watches the same folder was faster.
        }
    }

    // Programs write unfinished files under names that begin with a dot or have one of these endings.
    private bool IsWhole(FileInfo file) =>
        file.Name[0] != '.'
        && file.Extension.ToLowerInvariant() is not (".tmp" or ".part" or ".partial")
        && (file.Attributes & FileAttributes.ReparsePoint) == 0
        && time.GetUtcNow() - file.LastWriteTimeUtc >= SettleTime;

    private void LogProgress(bool last)
    {
        var taken = progress.Done + progress.Failed;
        if (taken == 0 || (!last && time.GetUtcNow() - progress.Told < LogInterval))
            return;
        Log.Progress(logger, progress.Done, progress.Failed, Math.Max(progress.Found, taken));
        progress = last ? default : progress with { Told = time.GetUtcNow() };
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Drop folder: {Name}: {Notice}")]
        public static partial void Notice(ILogger logger, string name, string notice);

        [LoggerMessage(
            Level = LogLevel.Information,
            Message = "Drop folder: accepted {Done} and refused {Failed} of {Found} files"
        )]
        public static partial void Progress(ILogger logger, int done, int failed, int found);

        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "The pictures of {Name} could not be stored ({Reason}); trying again"
        )]
        public static partial void PicturesNotStored(ILogger logger, string name, string reason);
    }
}
