using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>Commands of the one program find a site on this machine whose public URL is another.</summary>
[Trait("level", "all")]
public sealed class SiteDiscoveryTests
{
    private readonly string folder = TestEnvironment.CreateFolder("discovery");
    private readonly int port = LoopbackPorts.Reserve();

    private string AccessFile => Path.Combine(folder, "data", "site-access");

    [Fact]
    public async Task Commands_reach_the_site_of_their_data_folder_and_no_other()
    {
        await using var server = ServerProcess.CreateProgram(
            "deploy/AllInOne",
            port,
            folder,
            new Dictionary<string, string>(),
            "serve",
            "--Site:Address=https://news.invalid"
        );
        await server.StartAsync();
        await Poll.UntilAsync("the file site-access", () => Task.FromResult(new FileInfo(AccessFile).Length > 0));
        var access = JsonNode.Parse(await File.ReadAllTextAsync(AccessFile))!;
        var token = (string)access["token"]!;
        if (!OperatingSystem.IsWindows())
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(AccessFile));
        Assert.False(File.Exists(Path.Combine(folder, "data", "publication.json")), "serve has loaded samples");

        Assert.StartsWith("https://news.invalid/newsroom/join", await RunAsync(0, [], "people", "first-link"));
        Assert.Contains("first key", await RunAsync(0, [], "--Data", "data", "keys", "list"));
        await Poll.UntilAsync("doctor to name what it has not checked", async () =>
            (await RunAsync(null, [], "doctor")).Contains("add --to https://news.invalid", StringComparison.Ordinal)
        );
        Assert.Contains("is inside the data folder", await RunAsync(0, [], "backup", "data/backup"));
        Assert.DoesNotContain("is inside the data folder", await RunAsync(0, [], "backup", "data-backup"));
        Assert.Contains(
            "is inside the data folder",
            await RunAsync(null, [], "backup", "data/other", "--to", (string)access["url"]!)
        );
        // As in a container.
        var secrets = Directory.CreateDirectory(Path.Combine(folder, "secrets", "site"));
        await File.WriteAllTextAsync(Path.Combine(secrets.FullName, "Services__Token"), token);
        Assert.Contains(
            "first key",
            await RunAsync(0, [("BROADSHEET_SITE", $"http://127.0.0.1:{port}"), ("Secrets", "secrets")], "keys", "list")
        );
        await AssertOnlyTheTokenPassesAsync(token);
        Assert.DoesNotContain(token, server.Output);

        // Another program takes the port that a killed site has left in its data folder.
        var headers = new ConcurrentQueue<string>();
        await using var other = await LocalWebServer.StartAsync(context =>
        {
            headers.Enqueue(string.Join('\n', context.Request.Headers));
            return context.Response.WriteAsync("{}");
        });
        var otherUrl = $"http://127.0.0.1:{other.Port}";
        await RunAsync(0, [("Services__Token", token)], "--to", otherUrl, "config");
        Assert.DoesNotContain(token, Assert.Single(headers));
        await RunAsync(0, [("BROADSHEET_SITE", otherUrl)], "config");
        Assert.All(headers, sent => Assert.DoesNotContain("Authorization", sent));
        await server.KillAsync();
        access["url"] = otherUrl;
        await File.WriteAllTextAsync(AccessFile, access.ToJsonString());
        Assert.Contains("is not running", await RunAsync(2, [], "config"));
        Assert.Contains("is not running", await RunAsync(1, [], "doctor"));
        Assert.Equal(2, headers.Count);
    }

    [Fact]
    public async Task The_help_lists_all_commands()
    {
        Assert.Contains("broadsheet backup list <TARGET> [", await RunAsync(0, [], "backup", "list", "--help"));
        Assert.Contains("broadsheet backup <TARGET> [", await RunAsync(0, [], "backup", "--help"));
        var help = await RunAsync(0, [], "--help");
        Assert.All(["serve", "status", "backup", "people"], command => Assert.Contains($"\n  {command} ", help));
        Assert.Contains("--samples", await RunAsync(0, [], "serve", "--help"));
        Assert.Contains("is not the data folder of a site", await RunAsync(2, [], "status", "--Data", "none"));
        Assert.Empty(Directory.GetFileSystemEntries(folder));
    }

    private async Task AssertOnlyTheTokenPassesAsync(string token)
    {
        Assert.Equal(HttpStatusCode.MisdirectedRequest, await GetStatusAsync(null));
        Assert.Equal(HttpStatusCode.MisdirectedRequest, await GetStatusAsync(new string('0', token.Length)));
        // The token is no API key.
        Assert.Equal(HttpStatusCode.Unauthorized, await GetStatusAsync(token));

        async Task<HttpStatusCode> GetStatusAsync(string? sent)
        {
            using var client = new HttpClient();
            if (sent is not null)
                client.DefaultRequestHeaders.Add("Broadsheet-Token", sent);
            using var response = await client.GetAsync($"http://127.0.0.1:{port}/api/status");
            return response.StatusCode;
        }
    }

    private async Task<string> RunAsync(
        int? exitCode,
        (string Name, string Value)[] variables,
        params string[] arguments
    )
    {
        var start = new ProcessStartInfo("dotnet", [TestEnvironment.GetProgramPath("deploy/AllInOne"), .. arguments])
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (var name in new[] { "BROADSHEET_SITE", "BROADSHEET_KEY", "Data" })
            start.Environment.Remove(name);
        foreach (var (name, value) in variables)
            start.Environment[name] = value;
        using var process = Process.Start(start)!;
        try
        {
            var output = string.Concat(
                await Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync())
                    .WaitAsync(TestSite.DefaultTimeout)
            );
            await process.WaitForExitAsync().WaitAsync(TestSite.DefaultTimeout);
            Assert.True(process.ExitCode == (exitCode ?? process.ExitCode), output);
            return output;
        }
        finally
        {
            process.Kill();
        }
    }
}
