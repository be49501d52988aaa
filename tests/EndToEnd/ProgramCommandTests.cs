using System.Diagnostics;
using Broadsheet.Tests.EndToEnd.Backups;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>Commands that are given to the servers' programs.</summary>
[Trait("level", "all")]
public sealed class ProgramCommandTests
{
    private readonly string folder = TestEnvironment.CreateFolder("program-command");

    [Theory]
    [InlineData("deploy/AllInOne")]
    [InlineData("services/Ingestion")]
    [InlineData("services/Storage")]
    [InlineData("services/Search")]
    [InlineData("services/Rendering")]
    [InlineData("gateway")]
    public async Task An_unknown_command_starts_no_server(string project)
    {
        var word = project == "deploy/AllInOne" ? "stats" : "status";
        var (exitCode, error) = await RunAsync(project, word);
        Assert.Equal(2, exitCode);
        Assert.Contains($"Unknown command “{word}”", error);
        Assert.Empty(Directory.GetFileSystemEntries(folder));
    }

    [Theory]
    [InlineData("deploy/AllInOne", "stauts", "Did you mean “status”?")]
    [InlineData("deploy/AllInOne", "--verbose status", "Unknown option “--verbose”")]
    [InlineData("deploy/AllInOne", "serve --Dta here", "Did you mean “--Data”?")]
    [InlineData("deploy/AllInOne", "serve here", "Unexpected argument “here”")]
    [InlineData("deploy/AllInOne", "backup --list", "Did you mean “list”?")]
    [InlineData("services/Audience", "--port=1", "Unknown option “--port”")]
    [InlineData("services/Transcoder", "--port 1", "Unknown option “--port”")]
    [InlineData("services/Newsroom", "people recover --all", "Unknown option “--all”")]
    [InlineData("services/Newsroom", "people recovre a@example.org", "Did you mean “recover”?")]
    public async Task A_wrong_command_line_writes_no_file(string project, string line, string expected)
    {
        var (exitCode, error) = await RunAsync(project, line.Split(' '));
        Assert.Equal(2, exitCode);
        Assert.Contains(expected, error);
        Assert.Empty(Directory.GetFileSystemEntries(folder));
    }

    [Theory]
    [InlineData("deploy/AllInOne", "help")]
    [InlineData("deploy/AllInOne", "help keys")]
    [InlineData("deploy/AllInOne", "serve help")]
    [InlineData("services/Ingestion", "help import")]
    [InlineData("services/Newsroom", "people help")]
    public async Task Help_starts_no_server(string project, string line)
    {
        Assert.Equal((0, ""), await RunAsync(project, line.Split(' ')));
        Assert.Empty(Directory.GetFileSystemEntries(folder));
    }

    [Theory]
    [InlineData("deploy/AllInOne")]
    [InlineData("services/Ingestion")]
    public async Task Import_sends_files_to_a_running_site(string project)
    {
        await using var target = await StoreSite.StartAsync("sqlite");
        await File.WriteAllTextAsync(
            Path.Combine(folder, "owls.json"),
            """{"headline": "Owls return", "section": "News", "language": "en", "body": "<p>To the tower.</p>"}"""
        );
        var (exitCode, error) = await RunAsync(
            project,
            "import",
            "owls.json",
            "--to",
            target.Site.Address.ToString(),
            "--key",
            target.Site.Key
        );
        Assert.True(exitCode == 0, error);
        await Poll.UntilAsync("the article", async () =>
            (await target.GetAsync("/")).Contains("Owls return", StringComparison.Ordinal)
        );
    }

    private async Task<(int ExitCode, string Error)> RunAsync(string project, params string[] arguments)
    {
        using var process = Process.Start(
            new ProcessStartInfo("dotnet", [TestEnvironment.GetProgramPath(project), .. arguments])
            {
                WorkingDirectory = folder,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
                Environment = { ["ASPNETCORE_URLS"] = $"http://127.0.0.1:{LoopbackPorts.Reserve()}" },
            }
        )!;
        try
        {
            using var timeout = new CancellationTokenSource(TestSite.DefaultTimeout);
            await process.StandardOutput.ReadToEndAsync(timeout.Token);
            await process.WaitForExitAsync(timeout.Token);
            return (process.ExitCode, await process.StandardError.ReadToEndAsync());
        }
        finally
        {
            process.Kill();
        }
    }
}
