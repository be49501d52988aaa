using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>
/// A folder of files, some of them bad, is read by a process that is killed half-way, and then by the import command. A
/// bench does the same with more files.
/// </summary>
public abstract class FileImportTests(TestSite site)
{
    private const int FileCount = 150;
    private const int InvalidFileCount = 3;
    private readonly string run = Guid.NewGuid().ToString("N")[..8];

    /// <summary>The folder that the site watches.</summary>
    protected abstract string DropFolder { get; }

    /// <summary>Kills the process that watches it, and starts it again.</summary>
    protected abstract Task CrashAsync();

    [Fact]
    public async Task Dropped_files_are_imported_once_despite_a_crash_and_failures_have_reasons()
    {
        var made = CreateFiles(TestEnvironment.CreateFolder("dropped"), "drop");
        Directory.CreateDirectory(DropFolder);
        foreach (var file in Directory.GetFiles(made))
            File.Move(file, Path.Combine(DropFolder, Path.GetFileName(file)));
        await site.ExpectAsync("the first files to be done", () => Task.FromResult(Count("done") > 0));
        await CrashAsync();
        await site.ExpectAsync("an empty folder", () => Task.FromResult(Directory.GetFiles(DropFolder).Length == 0));
        Assert.Equal(
            FileCount - InvalidFileCount,
            Directory.GetFiles(Path.Combine(DropFolder, "done"), $"{run}-drop-*").Length
        );
        var failed = Directory
            .GetFiles(Path.Combine(DropFolder, "failed"), $"{run}-drop-*")
            .Select(Path.GetFileName)
            .ToList();
        Assert.Equal(2 * InvalidFileCount, failed.Count);
        foreach (var file in failed.Where(file => !file!.EndsWith(".reason.txt", StringComparison.Ordinal)))
            Assert.True(
                (await File.ReadAllTextAsync(Path.Combine(DropFolder, "failed", file + ".reason.txt"))).Length > 15
            );
        await WaitForEachOnceAsync("drop");
    }

    [Fact]
    public async Task The_import_command_shows_its_progress_and_skips_imported_files()
    {
        var folder = TestEnvironment.CreateFolder("imported");
        var made = CreateFiles(Path.Combine(folder, "files"), "import");
        var first = await ImportAsync(folder, made);
        Assert.Equal(1, first.Code);
        Assert.Contains($"{FileCount} of {FileCount} files, {InvalidFileCount} rejected", first.Output);
        Assert.Contains($"{FileCount - InvalidFileCount} files imported, {InvalidFileCount} rejected", first.Output);
        Assert.Equal(2 * InvalidFileCount, Directory.GetFiles(Path.Combine(folder, "failed")).Length);
        var again = await ImportAsync(folder, made);
        Assert.Equal(0, again.Code);
        Assert.Contains($"{FileCount} of {FileCount} files were done before", again.Output);
        var json = JsonNode.Parse((await ImportAsync(folder, made, "--json")).Output)!;
        Assert.Equal((0, FileCount), ((int)json["files"]!["imported"]!, (int)json["files"]!["skipped"]!));
        await WaitForEachOnceAsync("import");
    }

    private async Task WaitForEachOnceAsync(string kind) =>
        await site.ExpectAsync("each article once", async () =>
            (await site.SearchAsync($"q=file&section={kind}-{run}"))["total"]!.GetValue<int>()
            == FileCount - InvalidFileCount
        );

    private int Count(string folder) =>
        Directory.Exists(Path.Combine(DropFolder, folder))
            ? Directory.GetFiles(Path.Combine(DropFolder, folder), $"{run}-*").Length
            : 0;

    private string CreateFiles(string folder, string kind)
    {
        Directory.CreateDirectory(folder);
        for (var number = 0; number < FileCount; number++)
        {
            var content =
                number % (FileCount / InvalidFileCount) == 0
                    ? (number % 100 == 0 ? "{\"headline\": " : "{\"body\": \"<p>No headline.</p>\"}")
                    : $$"""{"guid":"{{run}}-{{kind}}-{{number}}","headline":"File {{number}}","section":"{{kind}} {{run}}","language":"en","body":"<p>Number {{number}}.</p>"}""";
            var path = Path.Combine(
                folder,
                string.Create(CultureInfo.InvariantCulture, $"{run}-{kind}-{number:0000}.json")
            );
            File.WriteAllText(path, content);
            File.SetLastWriteTimeUtc(path, DateTime.UnixEpoch.AddYears(50));
        }
        return folder;
    }

    private async Task<(int Code, string Output)> ImportAsync(string folder, string files, params string[] options)
    {
        using var process = Process.Start(
            new ProcessStartInfo(
                "dotnet",
                [
                    TestEnvironment.GetProgramPath("deploy/Tool"),
                    "import",
                    files,
                    "--to",
                    site.Address.ToString(),
                    "--key",
                    site.Key,
                    .. options,
                ]
            )
            {
                RedirectStandardOutput = true,
                WorkingDirectory = folder,
            }
        )!;
        var output = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        return (process.ExitCode, output);
    }
}
