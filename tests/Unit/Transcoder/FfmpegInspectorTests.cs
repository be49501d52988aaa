using System.Diagnostics;
using Broadsheet.Hosting.Disk;
using Broadsheet.Transcoder.Programs;
using Xunit;

namespace Broadsheet.Tests.Unit.Transcoder;

/// <summary>A script stands in for ffmpeg, so that its runs can be counted and its abilities changed.</summary>
public sealed class FfmpegInspectorTests : IDisposable
{
    private const string Complete = "libx264 aac mjpeg h264 hevc webvtt zscale bwdif";

    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet-ffmpeg-").FullName;
    private readonly DataFolder data;

    public FfmpegInspectorTests() => data = new(Path.Combine(folder, "data"));

    private string Program => Path.Combine(folder, "ffmpeg");

    private int Runs => File.ReadAllLines(Program + ".runs").Length;

    public void Dispose()
    {
        data.Dispose();
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task A_restart_runs_nothing_but_its_next_check_does()
    {
        await InstallAsync(Complete);
        Assert.Null(await Start().FindProblemAsync(default));
        Assert.Equal(5, Runs);

        var restarted = Start();
        Assert.True((await restarted.FindAbilitiesAsync(default))?.CanConvert);
        Assert.Null(await restarted.FindProblemAsync(default));
        Assert.Equal(5, Runs);
        await restarted.FindProblemAsync(default);
        Assert.Equal(10, Runs);
    }

    [Fact]
    public async Task Another_program_is_asked_and_its_gaps_are_not_remembered()
    {
        await InstallAsync(Complete);
        await Start().FindProblemAsync(default);
        await InstallAsync(Complete.Replace(" hevc", "", StringComparison.Ordinal));
        Assert.Contains("hevc", await Start().FindProblemAsync(default));
        Assert.Contains("hevc", await Start().FindProblemAsync(default));
        Assert.Equal(15, Runs);
    }

    private FfmpegInspector Start()
    {
        var installation = new FfmpegInstallation(Program, Program);
        return new(installation, new(installation, data), TimeProvider.System);
    }

    // Another program writes it: a file that this process has open for writing cannot be run while another test forks.
    private async Task InstallAsync(string names)
    {
        var script = $"#!/bin/sh\necho >> \"$0.runs\"\nprintf 'D %s\\n' {names}\n";
        await File.WriteAllTextAsync(Program + ".txt", script);
        using var copy = Process.Start("install", [Program + ".txt", Program]);
        await copy.WaitForExitAsync().WaitAsync(TimeSpan.FromSeconds(30));
    }
}
