using System.Diagnostics;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>A small disk at a folder, which tests fill and clear.</summary>
public sealed class SmallDisk : IAsyncDisposable
{
    private readonly string folder;
    private readonly string filler;

    private SmallDisk(string folder) => (this.folder, filler) = (folder, Path.Combine(folder, "filler"));

    /// <summary>Mounts it. Skips the test where that is not possible.</summary>
    public static async Task<SmallDisk> MountAsync(string folder, int megabytes = 24)
    {
        Assert.SkipUnless(
            OperatingSystem.IsLinux() && Environment.UserName == "root",
            "Cannot mount a tmpfs: run as root, on Linux."
        );
        Directory.CreateDirectory(folder);
        Assert.SkipUnless(
            await RunAsync("mount", "-t", "tmpfs", "-o", $"size={megabytes}m", "tmpfs", folder) == 0,
            "Cannot mount a tmpfs: run with the capability SYS_ADMIN."
        );
        return new SmallDisk(folder);
    }

    /// <summary>Fills the disk.</summary>
    public void Fill()
    {
        var block = new byte[64 * 1024];
        using var file = new FileStream(filler, FileMode.Append, FileAccess.Write, FileShare.None, bufferSize: 0);
        try
        {
            while (true)
                file.Write(block);
        }
        catch (IOException)
        {
            // The disk is full.
        }
    }

    /// <summary>Runs some steps while any space that becomes free is taken again, as by a runaway log.</summary>
    public async Task KeepFullAsync(Func<Task> steps)
    {
        Fill();
        var running = Task.Run(steps);
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(5));
        while (!running.IsCompleted && await timer.WaitForNextTickAsync())
            Fill();
        await running;
    }

    /// <summary>Removes what <see cref="Fill"/> wrote.</summary>
    public void Clear() => File.Delete(filler);

    /// <summary>Unmounts it. No process may use it any more.</summary>
    public async ValueTask DisposeAsync() => await RunAsync("umount", folder);

    private static async Task<int> RunAsync(string program, params string[] arguments)
    {
        using var process = Process.Start(program, arguments);
        await process.WaitForExitAsync();
        return process.ExitCode;
    }
}
