using System.CommandLine;
using System.Globalization;
using Broadsheet.Formats;
using Broadsheet.Formats.Agency;

namespace Broadsheet.Commands;

/// <summary>
/// <c>broadsheet import PATH…</c>: sends files and folders of articles to a site by its API, and shows the progress.
/// </summary>
internal static class ImportCommand
{
    private const int AtOnce = 2;
    private const int Batch = 100;

    public static Command Create()
    {
        var paths = new Argument<string[]>("PATH")
        {
            Description =
                "Files and folders. Articles as for POST /api/articles and ninjs (.json .ndjson .jsonl), "
                + "NewsML-G2 and NITF (.xml .nitf), saved pages (.html .htm .txt), "
                + "exports of WordPress, Ghost and Disqus",
            Arity = ArgumentArity.OneOrMore,
        };
        var failed = new Option<string>("--failed")
        {
            Description = "Folder for copies of rejected files, each with its reason as NAME.reason.txt",
            HelpName = "FOLDER",
            DefaultValueFactory = _ => "failed",
        };
        var journal = new Option<string>("--journal")
        {
            Description = "Progress file, so that the same command resumes where it stopped",
            HelpName = "FILE",
            DefaultValueFactory = _ => "broadsheet-import.journal",
        };
        var export = new ExportOptions();
        var command = new Command(
            "import",
            "Import files and folders of articles into a site; exit code 1 if any file was rejected"
        )
        {
            paths,
            failed,
            journal,
        };
        export.AddTo(command);
        return command.WithAction(
            (site, parsed, cancellation) =>
                ImportAsync(
                    site,
                    new Arguments(parsed.GetValue(paths)!, parsed.GetValue(failed)!, parsed.GetValue(journal)!),
                    export.Read(parsed),
                    new ImportOutput(parsed.GetValue(GlobalOptions.Json)),
                    cancellation
                )
        );
    }

    private static async Task<int> ImportAsync(
        SiteClient site,
        Arguments arguments,
        ExportOptions.Choices choices,
        ImportOutput output,
        CancellationToken cancellation
    )
    {
        var files = arguments.Paths.SelectMany(path => FindFiles(path, arguments.Failed)).ToList();
        foreach (var (path, _) in files)
            await OwnExportGuard.CheckAsync(site, path, cancellation);
        var exports = files.Select(file => file.Path).Where(ExportSender.IsExport).ToList();
        // A key without the scope operate can still send a small export as a document.
        if (exports.Count > 0 && !choices.IsAnyGiven && !await ExportSender.MayImportAsync(site, cancellation))
            exports.Clear();
        if (exports.Count == 0 && choices.IsAnyGiven || exports.Count < files.Count && choices.IsDryRun)
            throw new CommandException(
                "--dry-run, --media, --download, --old-site, --restrict-to, --comments and --harmless are for "
                    + "exports of WordPress, Ghost and Disqus only. Nothing was imported."
            );
        // Exports need no journal: the site remembers what it has imported.
        var isComplete = true;
        foreach (var path in exports)
            isComplete &= await new ExportSender(site, choices, output).SendAsync(path, cancellation);
        files.RemoveAll(file => exports.Contains(file.Path));
        var code =
            exports.Count > 0 && files.Count == 0
                ? 0
                : await ImportFilesAsync(site, arguments, files, output, cancellation);
        output.WriteResult();
        return isComplete ? code : 1;
    }

    private static async Task<int> ImportFilesAsync(
        SiteClient site,
        Arguments arguments,
        List<(string Path, string Name)> files,
        ImportOutput output,
        CancellationToken cancellation
    )
    {
        // A notice is printed at once, because a later run skips its file. It starts below the progress bar.
        var sender = new ImportSender(site.Http, TimeProvider.System, notice =>
            output.Text.WriteLine(output.IsTerminal ? Environment.NewLine + notice : notice)
        );

        var done = File.Exists(arguments.Journal)
            ? new HashSet<string>(await File.ReadAllLinesAsync(arguments.Journal, cancellation))
            : [];
        var left = files.Where(file => !done.Contains(GetJournalEntry(file.Path))).ToList();
        if (left.Count < files.Count)
            output.Text.WriteLine($"{files.Count - left.Count:N0} of {files.Count:N0} files were done before.");
        var progress = new ImportProgress(left.Count, output, TimeProvider.System);
        using var turn = new SemaphoreSlim(1);
        await using var journal = new StreamWriter(arguments.Journal, append: true) { AutoFlush = false };
        await Parallel.ForEachAsync(
            ApMediaPairs.SplitIntoBatches(left, file => file.Path, Batch),
            new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancellation },
            async (batch, stopping) =>
            {
                var results = await sender.SendAsync([.. batch.Select(file => file.Path)], stopping);
                foreach (var (path, name) in batch)
                    if (results[path] is { } reason)
                        await SaveRefusedAsync(path, Path.Combine(arguments.Failed, name), reason, stopping);
                await turn.WaitAsync(stopping);
                try
                {
                    foreach (var (path, _) in batch)
                        await journal.WriteLineAsync(GetJournalEntry(path).AsMemory(), stopping);
                    await journal.FlushAsync(stopping);
                    progress.Add(batch.Length, results.Values.Count(reason => reason is not null));
                }
                finally
                {
                    turn.Release();
                }
            }
        );
        progress.End();
        output.Files = new(left.Count - progress.Refused, progress.Refused, files.Count - left.Count);
        output.Text.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{output.Files.Imported:N0} files imported, {progress.Refused:N0} rejected"
            ) + (progress.Refused > 0 ? $": see {arguments.Failed}." : ".")
        );
        foreach (var line in sender.DescribeUnpublished())
            output.Text.WriteLine(line);
        return progress.Refused > 0 ? 1 : 0;
    }

    // A file that has changed counts as a new one.
    private static string GetJournalEntry(string path)
    {
        var file = new FileInfo(path);
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{file.FullName}\t{file.Length}\t{file.LastWriteTimeUtc.Ticks}"
        );
    }

    private static async Task SaveRefusedAsync(
        string path,
        string target,
        string reason,
        CancellationToken cancellation
    )
    {
        Directory.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(target))!);
        await File.WriteAllTextAsync(target + ".reason.txt", reason + "\n", cancellation);
        File.Copy(path, target, overwrite: true);
    }

    private static IEnumerable<(string Path, string Name)> FindFiles(string path, string failed)
    {
        if (File.Exists(path))
            return [(path, Path.GetFileName(path))];
        if (!Directory.Exists(path))
            throw new CommandException($"There is no {path}.");
        var refused = Path.GetFullPath(failed) + Path.DirectorySeparatorChar;
        return Directory
            .EnumerateFiles(
                path,
                "*",
                new EnumerationOptions
                {
                    RecurseSubdirectories = true,
                    AttributesToSkip = FileAttributes.Hidden | FileAttributes.ReparsePoint,
                }
            )
            .Where(file =>
                ArticleFile.Extensions.Contains(Path.GetExtension(file))
                && !Path.GetFullPath(file).StartsWith(refused, StringComparison.Ordinal)
                && !file.EndsWith(".reason.txt", StringComparison.Ordinal)
            )
            .Order(StringComparer.Ordinal)
            .Select(file => (file, Path.GetRelativePath(path, file)));
    }

    private sealed record Arguments(IReadOnlyList<string> Paths, string Failed, string Journal);
}
