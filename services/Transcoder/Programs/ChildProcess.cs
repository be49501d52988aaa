using System.Diagnostics;

namespace Broadsheet.Transcoder.Programs;

/// <summary>
/// Runs a program at the lowest priority, without this process's secrets, and not longer than this process.
/// </summary>
internal static class ChildProcess
{
    // On macOS, .NET cannot tie a child to its parent. The shell kills the program when its input closes, which the
    // system does even after kill -9. The arguments pass through "$@", so the shell never interprets them. Each line of
    // the input names a signal for the program.
    private const string Supervisor = """
        exec 3<&0
        nice -n 19 "$@" </dev/null 3<&- &
        program=$!
        { while read -r signal <&3; do kill -s "$signal" "$program"; done; kill -9 "$program"; } >/dev/null 2>&1 &
        watcher=$!
        wait "$program"
        status=$?
        kill "$watcher" 2>/dev/null
        wait "$watcher" 2>/dev/null
        exit "$status"
        """;

    private const int KeptErrorLines = 10;

    private static readonly string[] KeptVariables = ["PATH", "LD_LIBRARY_PATH", "SystemRoot"];
    private static readonly TimeSpan ExitTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Returns the exit code and the last lines of the error output. Cancellation kills the program.</summary>
    public static async Task<(int ExitCode, string Errors)> RunAsync(
        string program,
        IEnumerable<string> arguments,
        string folder,
        Action<string> readLine,
        PauseSwitch? pause,
        CancellationToken cancellation
    )
    {
        using var process = Process.Start(Describe(program, arguments, folder))!;
        var errors = new Queue<string>();
        try
        {
            // Windows has no such signals, so two conversions share its processors.
            if (OperatingSystem.IsWindows())
                process.PriorityClass = ProcessPriorityClass.Idle;
            else
                pause?.Connect(process.StandardInput);
            await Task.WhenAll(
                ReadLinesAsync(process.StandardOutput, readLine, cancellation),
                ReadLinesAsync(process.StandardError, KeepError, cancellation)
            );
            await process.WaitForExitAsync(cancellation);
            return (process.ExitCode, string.Join(' ', errors));
        }
        finally
        {
            pause?.Connect(null);
            // Not the writer, which would flush, and fail if a signal has found the pipe broken.
            process.StandardInput.BaseStream.Close();
            if (OperatingSystem.IsWindows())
                process.Kill();
            await process.WaitForExitAsync(CancellationToken.None).WaitAsync(ExitTimeout, CancellationToken.None);
        }

        void KeepError(string line)
        {
            errors.Enqueue(line);
            if (errors.Count > KeptErrorLines)
                errors.Dequeue();
        }
    }

    private static ProcessStartInfo Describe(string program, IEnumerable<string> arguments, string folder)
    {
        var start = OperatingSystem.IsWindows()
            ? new ProcessStartInfo(program, arguments)
            : new ProcessStartInfo("/bin/sh", ["-c", Supervisor, "sh", program, .. arguments]);
        start.WorkingDirectory = folder;
        start.RedirectStandardInput = true;
        start.RedirectStandardOutput = true;
        start.RedirectStandardError = true;
        foreach (var name in start.Environment.Keys.Except(KeptVariables, StringComparer.OrdinalIgnoreCase).ToList())
            start.Environment.Remove(name);
        return start;
    }

    private static async Task ReadLinesAsync(
        StreamReader reader,
        Action<string> readLine,
        CancellationToken cancellation
    )
    {
        while (await reader.ReadLineAsync(cancellation) is { } line)
            readLine(line);
    }
}
