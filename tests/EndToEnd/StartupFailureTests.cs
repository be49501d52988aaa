using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>
/// A process that cannot start prints the reason in one sentence, without a stack trace, before it creates or prints
/// anything else.
/// </summary>
[Trait("level", "all")]
public sealed class StartupFailureTests
{
    [Fact]
    public async Task An_occupied_port_is_reported_before_any_data_is_created()
    {
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();
        var data = Path.Combine(TestEnvironment.CreateFolder("taken-port"), "data");
        var said = await StartAndReadErrorAsync("deploy/AllInOne", data, ((IPEndPoint)other.LocalEndpoint).Port);
        Assert.Contains($"Another program listens on http://127.0.0.1:{((IPEndPoint)other.LocalEndpoint).Port}", said);
        Assert.DoesNotContain("curl", said);
        Assert.False(File.Exists(Path.Combine(data, "ingestion.db")));
        Assert.False(File.Exists(Path.Combine(data, "api-key")));
    }

    [Fact]
    public async Task Every_invalid_setting_is_reported()
    {
        var said = await StartAndReadErrorAsync(
            "deploy/AllInOne",
            Path.Combine(TestEnvironment.CreateFolder("wrong-settings"), "data"),
            LoopbackPorts.Reserve(),
            ("Ingestion__PollEvery", "soon"),
            ("Gateway__RenderConcurrency", "0"),
            ("Memory__CollectAboveMegabytes", "-1"),
            ("Site__Address", "news")
        );
        Assert.Equal(
            ["Gateway__RenderConcurrency", "Ingestion__PollEvery", "Memory__CollectAboveMegabytes", "Site__Address"],
            said.Trim().Split('\n').Select(line => line.Split(' ')[0]).Order()
        );
    }

    [Theory]
    [InlineData("services/Ingestion")]
    [InlineData("services/Storage")]
    [InlineData("services/Search")]
    [InlineData("services/Rendering")]
    [InlineData("gateway")]
    public async Task Each_service_requires_the_service_token(string program) =>
        Assert.StartsWith(
            "Services__Token is not set",
            await StartAndReadErrorAsync(
                program,
                Path.Combine(TestEnvironment.CreateFolder("no-token"), "data"),
                LoopbackPorts.Reserve()
            )
        );

    [Theory]
    [InlineData("gateway", "https://127.0.0.1:PORT", "Gateway__CertificateFile", "none.pem", "No certificate with its")]
    [InlineData("gateway", "https://127.0.0.1:PORT", "HOME", "/nonexistent", "An https listener needs a certificate")]
    [InlineData("gateway", "ftp://127.0.0.1:PORT", "", "", "is not an address to listen on")]
    [InlineData("gateway", "http://127.0.0.1:PORT/news", "", "", "is not an address to listen on")]
    [InlineData("services/Storage", "http://localhost:0", "", "", "Broadsheet cannot start: Dynamic port")]
    [InlineData("services/Search", "http://127.0.0.1:PORT", "DOTNET_SYSTEM_GLOBALIZATION_INVARIANT", "1", "needs ICU")]
    public async Task A_start_that_fails_ends_with_one_line(
        string program,
        string urls,
        string setting,
        string value,
        string reason
    )
    {
        (string, string)[] settings =
        [
            ("Services__Token", DistributedSite.ServiceToken),
            .. new[] { "ingestion", "storage", "search", "rendering" }.Select(service =>
                ($"Services__{service}", "http://127.0.0.1:9")
            ),
            // Other parts start before the listener, and report that they are alone.
            ("Logging__LogLevel__Broadsheet", "Error"),
            .. value.Length > 0 ? new[] { (setting, value) } : [],
        ];
        var said = await StartAndReadErrorAsync(
            program,
            Path.Combine(TestEnvironment.CreateFolder("failed-start"), "data"),
            urls.Replace("PORT", $"{LoopbackPorts.Reserve()}", StringComparison.Ordinal),
            settings
        );
        Assert.Contains(reason, Assert.Single(said.Trim().Split('\n')));
    }

    [Fact]
    public async Task A_damaged_article_store_is_refused_and_a_damaged_read_model_is_rebuilt()
    {
        await using var site = new AllInOneProcess();
        await site.InitializeAsync();
        var id = await site.PostArticleAsync(
            new
            {
                guid = "kept",
                section = "Kept",
                language = "en",
                headline = "Kept in the store",
                body = "<p>Words.</p>",
            }
        );
        await site.WaitForPathAsync(id);
        await site.Server.StopAsync();
        var store = Path.Combine(site.Data, "storage.db");
        var model = Path.Combine(site.Data, "rendering7.db");
        var whole = await File.ReadAllBytesAsync(store);

        foreach (var (content, sentence) in new[] { (new byte[whole.Length], "is damaged"), ([], "is empty") })
        {
            await File.WriteAllBytesAsync(store, content);
            var said = await StartAndReadErrorAsync("deploy/AllInOne", site.Data, LoopbackPorts.Reserve());
            Assert.Contains($"{store} {sentence}", said);
            Assert.Contains("backup", said);
        }
        await File.WriteAllBytesAsync(store, whole);
        await File.WriteAllTextAsync(model, string.Concat(Enumerable.Repeat("rubbish ", 2_000)));
        await site.Server.StartAsync();
        await site.ExpectAsync("the page from the new read model", async () =>
            await site.GetArticlePageAsync(id) is not null
        );
        Assert.NotEmpty(Directory.GetFiles(site.Data, "rendering7.db.damaged-*"));
        Assert.Contains("rendering7.db is damaged", site.Server.Output);
    }

    private static Task<string> StartAndReadErrorAsync(
        string program,
        string data,
        int port,
        params (string Name, string Value)[] settings
    ) => StartAndReadErrorAsync(program, data, $"http://127.0.0.1:{port}", settings);

    // The program's output. Each line is a sentence.
    private static async Task<string> StartAndReadErrorAsync(
        string program,
        string data,
        string urls,
        params (string Name, string Value)[] settings
    )
    {
        var start = new ProcessStartInfo(
            "dotnet",
            [TestEnvironment.GetProgramPath(program), "--Data", data, "--urls", urls]
        )
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment.Remove("Services__Token");
        foreach (var (name, value) in settings)
            start.Environment[name] = value;
        using var process = Process.Start(start)!;
        try
        {
            var said = Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
            await process.WaitForExitAsync().WaitAsync(TimeSpan.FromSeconds(60));
            var all = string.Concat(await said);
            Assert.Equal(1, process.ExitCode);
            Assert.DoesNotContain("   at ", all);
            Assert.True(all.Trim().Split('\n').Length <= Math.Max(1, settings.Length), all);
            return all;
        }
        finally
        {
            process.Kill();
        }
    }
}
