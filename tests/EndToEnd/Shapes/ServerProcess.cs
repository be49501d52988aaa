using System.Diagnostics;
using System.Globalization;
using System.Net.Sockets;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>
/// A server process that tests start, stop, kill and start again; its output goes to a file beside its data.
/// </summary>
public sealed class ServerProcess(
    string name,
    string file,
    IReadOnlyList<string> arguments,
    IReadOnlyDictionary<string, string> environment,
    string folder,
    Func<Task<bool>> ready
) : TestServer(name, folder)
{
    private Process? process;

    /// <summary>Process id while it runs.</summary>
    public int Id => process?.Id ?? throw new InvalidOperationException($"{Name} does not run.");

    /// <inheritdoc />
    public override bool IsRunning => process is { HasExited: false };

    /// <summary>
    /// A .NET program of this repository, named by its project or file, listening on <paramref name="port"/>. For tests
    /// it is ready when <c>/health/ready</c> says so and it is connected to the broker.
    /// </summary>
    public static ServerProcess CreateProgram(
        string project,
        int port,
        string folder,
        IReadOnlyDictionary<string, string> environment,
        params string[] arguments
    ) =>
        new(
            Path.GetFileNameWithoutExtension(project).Split('.')[^1].ToLowerInvariant(),
            "dotnet",
            [
                project.EndsWith(".dll", StringComparison.Ordinal) ? project : TestEnvironment.GetProgramPath(project),
                .. arguments,
            ],
            new Dictionary<string, string>(environment) { ["ASPNETCORE_URLS"] = $"http://127.0.0.1:{port}" },
            folder,
            () => IsProgramReadyAsync(port)
        );

    /// <summary>A server of <c>tests/backing</c>, ready when its port answers.</summary>
    /// <param name="kind">As <c>tests/backing/run</c> names it.</param>
    /// <param name="port">Its first port; RabbitMQ and OpenSearch use up to four in a row.</param>
    /// <param name="folder">Holds its log, and its data in a subfolder.</param>
    /// <param name="number">Its number if it is one of several, else null.</param>
    /// <param name="cluster">Further arguments of <c>tests/backing/run</c>, for a member of a cluster.</param>
    public static ServerProcess CreateBackingServer(
        string kind,
        int port,
        string folder,
        int? number = null,
        params string[] cluster
    ) =>
        new(
            kind + number,
            Path.Combine(TestEnvironment.Root, "tests/backing/run"),
            [
                RequireBackingServers(),
                Path.Combine(folder, kind + number),
                kind,
                port.ToString(CultureInfo.InvariantCulture),
                .. cluster,
            ],
            new Dictionary<string, string>(),
            folder,
            async () =>
            {
                using var connection = new TcpClient();
                await connection.ConnectAsync("127.0.0.1", port);
                return true;
            }
        );

    /// <summary>Whether the servers of <c>tests/backing</c> are installed.</summary>
    public static bool HasBackingServers => BackingRoot.Length > 0;

    private static string BackingRoot => Environment.GetEnvironmentVariable("BROADSHEET_TEST_BACKING") ?? "";

    /// <summary>The folder with the servers of <c>tests/backing</c>. Skips the test if there is none.</summary>
    public static string RequireBackingServers()
    {
        Assert.SkipUnless(
            HasBackingServers,
            "No RabbitMQ and MongoDB to start: install micromamba and use tests/run --all."
        );
        return BackingRoot;
    }

    /// <inheritdoc />
    public override async Task StartAsync()
    {
        Launch();
        await WaitUntilReadyAsync();
    }

    /// <summary>Starts it without waiting.</summary>
    public void Launch()
    {
        var start = new ProcessStartInfo(file, arguments)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            WorkingDirectory = Folder,
        };
        foreach (var (key, value) in environment)
            start.Environment[key] = value;
        process = Process.Start(start)!;
        var output = TextWriter.Synchronized(OpenLog());
        process.OutputDataReceived += (_, line) => output.WriteLine(line.Data);
        process.ErrorDataReceived += (_, line) => output.WriteLine(line.Data);
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
    }

    /// <summary>Kills the process (SIGKILL).</summary>
    public async Task KillAsync()
    {
        if (process is null)
            return;
        if (!process.HasExited)
            process.Kill();
        await process.WaitForExitAsync();
        process.Dispose();
        process = null;
    }

    /// <summary>
    /// Stops the process with all that it has started (SIGSTOP): its connections stay open, and nothing answers.
    /// </summary>
    public Task FreezeAsync() => SignalTreeAsync("-STOP");

    /// <summary>Continues a frozen process.</summary>
    public Task ThawAsync() => SignalTreeAsync("-CONT");

    /// <summary>Resident memory in bytes and open handles of the process and all that it has started.</summary>
    public (long Memory, int Handles) ReadUsage()
    {
        var (memory, handles) = (0L, 0);
        foreach (var id in ListTree())
        {
            try
            {
                // The second field is the number of resident pages.
                var pages = long.Parse(
                    File.ReadAllText($"/proc/{id}/statm").Split(' ')[1],
                    CultureInfo.InvariantCulture
                );
                memory += pages * Environment.SystemPageSize;
                handles += Directory.GetFileSystemEntries($"/proc/{id}/fd").Length;
            }
            catch (IOException)
            {
                // The process has just ended.
            }
        }
        return (memory, handles);
    }

    private async Task SignalTreeAsync(string signal)
    {
        using var kill = SendSignal([signal, .. ListTree()]);
        await kill.WaitForExitAsync();
    }

    // The shell's own kill, because minimal systems have no such program.
    private static Process SendSignal(string[] arguments) =>
        Process.Start("sh", ["-c", "kill \"$@\"", "sh", .. arguments]);

    // Ids of the process and of all that it has started.
    private List<string> ListTree()
    {
        // The fourth field of /proc/PID/stat is the parent's id; the name before it may contain spaces.
        var parents = Directory
            .EnumerateDirectories("/proc")
            .Where(path => int.TryParse(Path.GetFileName(path), out _))
            .Select(path => (Id: Path.GetFileName(path), Stat: ReadStat(path)))
            .Where(entry => entry.Stat.Length > 0)
            .ToLookup(entry => entry.Stat[(entry.Stat.LastIndexOf(')') + 2)..].Split(' ')[1], entry => entry.Id);
        var ids = new List<string> { Id.ToString(CultureInfo.InvariantCulture) };
        for (var index = 0; index < ids.Count; index++)
            ids.AddRange(parents[ids[index]]);
        return ids;

        static string ReadStat(string path)
        {
            try
            {
                return File.ReadAllText(Path.Combine(path, "stat"));
            }
            catch (IOException)
            {
                return "";
            }
        }
    }

    /// <summary>SIGTERM, and waits until it has ended.</summary>
    public override async Task StopAsync()
    {
        if (process is null)
            return;
        using (var term = SendSignal(["-TERM", process.Id.ToString(CultureInfo.InvariantCulture)]))
            await term.WaitForExitAsync();
        await process.WaitForExitAsync().WaitAsync(StopLimit);
        process.Dispose();
        process = null;
    }

    /// <inheritdoc />
    public override async ValueTask DisposeAsync() => await KillAsync();

    /// <inheritdoc />
    protected override Task<bool> IsReadyAsync() => ready();

    /// <inheritdoc />
    protected override Task DrainOutputAsync() =>
        process?.WaitForExitAsync().WaitAsync(StopLimit) ?? Task.CompletedTask;
}
