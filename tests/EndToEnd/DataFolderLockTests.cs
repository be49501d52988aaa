using System.Diagnostics;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>A second process with the same data folder ends with an error and does not disturb the first one.</summary>
[Trait("level", "all")]
public sealed class DataFolderLockTests
{
    [Fact]
    public async Task A_second_process_on_a_data_folder_is_refused()
    {
        var folder = TestEnvironment.CreateFolder("two-processes");
        var data = Path.Combine(folder, "data");
        var port = LoopbackPorts.Reserve();
        await using var server = ServerProcess.CreateProgram(
            "deploy/AllInOne",
            port,
            folder,
            new Dictionary<string, string> { ["Data"] = data },
            "--no-samples"
        );
        using var client = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{port}") };
        await server.StartAsync();
        // The same program, and one whose only file is opened in the background.
        await Task.WhenAll(AssertRefusedAsync("deploy/AllInOne", data), AssertRefusedAsync("services/Search", data));
        using var page = await client.GetAsync("/");
        Assert.True(page.IsSuccessStatusCode);
    }

    private static async Task AssertRefusedAsync(string program, string data)
    {
        var start = new ProcessStartInfo(
            "dotnet",
            [
                TestEnvironment.GetProgramPath(program),
                "--Data",
                data,
                "--urls",
                $"http://127.0.0.1:{LoopbackPorts.Reserve()}",
            ]
        )
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment["Services__Token"] = DistributedSite.ServiceToken;
        using var process = Process.Start(start)!;
        try
        {
            var said = Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
            await process.WaitForExitAsync().WaitAsync(TimeSpan.FromSeconds(60));
            Assert.NotEqual(0, process.ExitCode);
            Assert.Contains($"Another process uses the data folder {data}", string.Concat(await said));
        }
        finally
        {
            process.Kill();
        }
    }
}
