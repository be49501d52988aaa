using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>
/// The first start of the one process without settings, and <c>--help</c> and <c>--version</c> of every program.
/// </summary>
[System.Runtime.Versioning.SupportedOSPlatform("linux")]
[Trait("level", "all")]
public sealed partial class FirstStartTests(ITestOutputHelper output)
{
    [Fact]
    public async Task The_first_start_creates_a_secret_key_and_loads_the_samples_once()
    {
        var folder = TestEnvironment.CreateFolder("first-start");
        var port = LoopbackPorts.Reserve();
        await using var server = CreateServer(TestEnvironment.GetBuiltProgramPath("deploy/AllInOne"), folder, port);
        using var client = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{port}") };
        await server.StartAsync();
        var samples = Directory.GetFiles(Path.Combine(TestEnvironment.Root, "deploy/samples"), "*.json").Length;
        Assert.True(samples >= 12);
        await Poll.UntilAsync("all samples", async () => await CountArticlesAsync(client) == samples);
        Assert.Contains("dir=\"rtl\"", await client.GetStringAsync("/"));

        var keyFile = Path.Combine(folder, "data", "api-key");
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(keyFile));
        var key = (await File.ReadAllTextAsync(keyFile)).Trim();
        Assert.Contains(keyFile, server.Output);
        client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", key);
        using (
            var posted = await client.PostAsJsonAsync(
                "/api/articles",
                new
                {
                    section = "News",
                    language = "en",
                    headline = "Hello, readers",
                    body = "<p>Our first article.</p>",
                }
            )
        )
            Assert.Equal(HttpStatusCode.Accepted, posted.StatusCode);
        await Poll.UntilAsync("the first article", async () => await CountArticlesAsync(client) == samples + 1);
        // The samples must not hide it.
        await Poll.UntilAsync("the first article on the home page", async () =>
            (await client.GetStringAsync("/")).Contains("Hello, readers", StringComparison.Ordinal)
        );

        await server.StopAsync();
        var started = Stopwatch.GetTimestamp();
        server.Launch();
        await Poll.UntilAsync("the first page after a restart", async () =>
            (await client.GetAsync("/")).IsSuccessStatusCode
        );
        output.WriteLine($"first page {Stopwatch.GetElapsedTime(started).TotalSeconds:0.00} s after the start");
        await server.WaitUntilReadyAsync();
        Assert.Equal(samples + 1, await CountArticlesAsync(client));
        Assert.Equal(key, (await File.ReadAllTextAsync(keyFile)).Trim());
        Assert.DoesNotContain(key, server.Output);

        await Parallel.ForAsync(
            0,
            1_000,
            new ParallelOptions { MaxDegreeOfParallelism = 8 },
            async (number, cancellation) =>
            {
                using var answer = await client.PostAsJsonAsync(
                    "/api/articles",
                    new
                    {
                        guid = $"many-{number}",
                        section = "Many",
                        language = "en",
                        headline = $"One of many: {number}",
                        body = "<p>" + string.Join(' ', CreateNumbers(number)) + "</p>",
                    },
                    cancellation
                );
                Assert.Equal(HttpStatusCode.Accepted, answer.StatusCode);
            }
        );
        await Poll.UntilAsync("a thousand articles", async () => await CountArticlesAsync(client) == samples + 1_001);
        output.WriteLine($"{ResidentMegabytes(server.Id)} MB resident with {samples + 1_001} articles, just posted");
        // This checks the forced collections of MemoryTrimmer at its default, not what the runtime would keep.
        // Code is left out, since it grows with each feature and no collection frees it.
        output.WriteLine($"{ResidentMegabytes(server.Id, "RssAnon")} MB of that is data");
        await Poll.UntilAsync("data trimmed to under 105 MB", () =>
            Task.FromResult(ResidentMegabytes(server.Id, "RssAnon") < 105)
        );
        output.WriteLine($"{ResidentMegabytes(server.Id, "RssAnon")} MB of data a moment later");
        output.WriteLine(
            $"{ResidentMegabytes(server.Id)} MB a moment later, {ResidentMegabytes(server.Id, "VmHWM")} MB at the highest since the start"
        );
    }

    [Fact]
    public async Task A_first_start_that_is_interrupted_leaves_no_sample_out()
    {
        var folder = TestEnvironment.CreateFolder("interrupted-first-start");
        var port = LoopbackPorts.Reserve();
        await using var server = CreateServer("deploy/AllInOne", folder, port);
        using var client = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{port}") };
        var samples = Directory.GetFiles(Path.Combine(TestEnvironment.Root, "deploy/samples"), "*.json").Length;
        await server.StartAsync();
        await Poll.UntilAsync("the first sample", async () => await CountArticlesAsync(client) > 0);
        await server.KillAsync();
        await server.StartAsync();
        await Poll.UntilAsync("all samples", async () => await CountArticlesAsync(client) == samples);

        var found = JsonNode.Parse(await client.GetStringAsync("/api/search?q=Edda"))!;
        var liveBlog = found["hits"]![0]!["path"]!.GetValue<string>();
        await Poll.UntilAsync("the posts of the live blog", async () =>
            (await client.GetStringAsync(liveBlog)).Contains("What is known so far", StringComparison.Ordinal)
        );
        await server.StopAsync();
    }

    [Fact]
    public async Task The_first_start_on_a_terminal_ends_with_a_link_that_creates_the_administrator()
    {
        var folder = TestEnvironment.CreateFolder("first-start-on-a-terminal");
        var address = new Uri($"http://127.0.0.1:{LoopbackPorts.Reserve()}");
        var settings = new Dictionary<string, string>
        {
            ["Data"] = Path.Combine(folder, "data"),
            ["Site__Address"] = address.ToString(),
            ["ASPNETCORE_URLS"] = address.ToString(),
            ["DOTNET_RUNNING_IN_CONTAINER"] = "false",
        };
        using var client = new HttpClient { BaseAddress = address };
        InstalledProgram.Require("script");
        // It gives the program a terminal of its own.
        await using var server = new ServerProcess(
            "terminal",
            "script",
            ["-qefc", $"dotnet {TestEnvironment.GetProgramPath("deploy/AllInOne")}", "/dev/null"],
            settings,
            folder,
            async () => (await client.GetAsync("/health/ready")).IsSuccessStatusCode
        );
        await server.StartAsync();
        var token = await Poll.ForAsync("the link", () =>
            Task.FromResult(LinkAtEnd().Match(server.Output) is { Success: true } link ? link.Groups[1].Value : null)
        );
        var keyFile = Path.Combine(folder, "data", "api-key");
        Assert.Contains($"API key     in {keyFile}", server.Output);
        Assert.DoesNotContain((await File.ReadAllTextAsync(keyFile)).Trim(), server.Output);
        using var person = new NewsroomClient(address);
        (string, string)[] form =
        [
            ("name", "Ada"),
            ("email", "ada@example.org"),
            ("password", NewsroomClient.Password),
        ];
        Assert.Equal("/newsroom", await person.SubmitAsync("/newsroom/join", [("token", token), .. form]));
        Assert.Contains("ada@example.org", await person.GetPageAsync("/newsroom/people"));
        Assert.Matches(LinkAtEnd(), server.Output);
        await server.StopAsync();
    }

    [Theory]
    [InlineData("deploy/AllInOne")]
    [InlineData("services/Ingestion")]
    [InlineData("services/Storage")]
    [InlineData("services/Search")]
    [InlineData("services/Rendering")]
    [InlineData("gateway")]
    public async Task Every_program_prints_its_help_and_the_version(string project)
    {
        var help = await RunAsync("--help");
        Assert.StartsWith("Broadsheet", help);
        Assert.Contains("ConnectionStrings__MongoDB", help);
        Assert.Matches(@"^Broadsheet \d+\.\d+\.\d+\s*$", await RunAsync("--version"));

        async Task<string> RunAsync(string option)
        {
            using var program = Process.Start(
                new ProcessStartInfo("dotnet", [TestEnvironment.GetProgramPath(project), option])
                {
                    RedirectStandardOutput = true,
                }
            )!;
            var text = await program.StandardOutput.ReadToEndAsync();
            await program.WaitForExitAsync();
            Assert.Equal(0, program.ExitCode);
            return text;
        }
    }

    // Three hundred numbers that no other article has in this order. Otherwise all articles would be copies of one
    // story, and Storage would compare each with the others.
    private static IEnumerable<int> CreateNumbers(int seed)
    {
        var random = new Random(seed);
        return Enumerable.Range(0, 300).Select(_ => random.Next(100_000));
    }

    private static ServerProcess CreateServer(string program, string folder, int port) =>
        ServerProcess.CreateProgram(
            program,
            port,
            folder,
            new Dictionary<string, string>
            {
                ["Data"] = Path.Combine(folder, "data"),
                ["Site__Address"] = $"http://127.0.0.1:{port}",
                // The default of the runtime, with which the kernel counts compiled code apart from data.
                ["DOTNET_EnableWriteXorExecute"] = "1",
            }
        );

    private static async Task<int> CountArticlesAsync(HttpClient client) =>
        JsonNode.Parse(await client.GetStringAsync("/api/search?q="))!["total"]!.GetValue<int>();

    private static long ResidentMegabytes(int process, string which = "VmRSS") =>
        long.Parse(
            File.ReadLines($"/proc/{process}/status")
                .Single(line => line.StartsWith(which, StringComparison.Ordinal))
                .Split(' ', StringSplitOptions.RemoveEmptyEntries)[1],
            CultureInfo.InvariantCulture
        ) / 1024;

    [GeneratedRegex(@"/newsroom/join\?token=([\w-]{32})\s*\z")]
    private static partial Regex LinkAtEnd();
}
