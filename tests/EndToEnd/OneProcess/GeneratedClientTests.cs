using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <summary>Gives <c>openapi.json</c> to the tools that integrators use, in <c>tests/client</c>.</summary>
[Trait("level", "all")]
public sealed class GeneratedClientTests(FilledListSite filled, ITestOutputHelper output)
    : IClassFixture<FilledListSite>
{
    // The description's server is relative, so a program sets the site's URL itself.
    private const string HarmlessWarning = "The root URL will need to be set manually";

    private static readonly string NodeFolder = Path.Combine(TestEnvironment.Root, "tests", "client");
    private static readonly string KiotaFolder = Path.Combine(NodeFolder, "csharp");

    [Fact]
    public async Task The_description_passes_the_linter_and_names_scopes()
    {
        RequireNode();
        var article = (await SaveDescriptionAsync(NodeFolder))["paths"]!["/api/articles/{id}"]!;
        await RunNodeAsync("node_modules/.bin/redocly lint obj/openapi.json --format=stylish");
        Assert.Equal("read", (string?)article["get"]!["security"]![0]!["key"]![0]);
        Assert.Equal("kill", (string?)article["delete"]!["security"]![0]!["key"]![0]);
    }

    [Fact]
    public async Task A_TypeScript_client_pages_through_every_list_and_takes_a_story_from_draft_to_kill()
    {
        RequireNode();
        var description = await SaveDescriptionAsync(NodeFolder);
        await RunNodeAsync("node_modules/.bin/openapi-typescript obj/openapi.json -o obj/api.ts");
        await RunNodeAsync("node_modules/.bin/tsc");
        await RunNodeAsync("node_modules/.bin/eslint *.ts");

        await filled.Site.SettleAsync();
        AssertEveryListWasPaged(description, await RunNodeAsync("obj/js/lists.js"));
        await RunNodeAsync("obj/js/story.js");
        await RunNodeAsync("obj/js/article-life.js");
    }

    [Fact]
    public async Task A_Kiota_client_pages_through_every_list_and_takes_a_story_from_draft_to_kill()
    {
        await RequireKiotaAsync();
        var description = await SaveDescriptionAsync(KiotaFolder);
        // Without AdditionalData, the program cannot reach a field that the description lacks.
        await RunDotnetAsync(
            "kiota generate --language CSharp --openapi obj/openapi.json --output obj/api --clean-output "
                + "--class-name BroadsheetClient --namespace-name Broadsheet.Client "
                + "--exclude-backward-compatible --additional-data false"
        );
        var warnings = await File.ReadAllLinesAsync(Path.Combine(KiotaFolder, "obj", "api", ".kiota.log"));
        Assert.All(warnings, warning => Assert.Contains(HarmlessWarning, warning));
        await RunDotnetAsync("build --no-restore --disable-build-servers -c Release -v quiet");

        const string Program = "bin/Release/net11.0/Broadsheet.Tests.KiotaClient.dll";
        await filled.Site.SettleAsync();
        AssertEveryListWasPaged(description, await RunDotnetAsync($"{Program} lists"));
        await RunDotnetAsync($"{Program} story");
    }

    /// <summary>Checks a client's report, which has a line for each list: its path and its number of entries.</summary>
    private void AssertEveryListWasPaged(JsonNode description, string report)
    {
        output.WriteLine(report);
        var lists = (
            from path in description["paths"]!.AsObject()
            from operation in path.Value!.AsObject()
            where operation.Value!["responses"]!["200"]?["headers"]?["Link"] is not null
            select path.Key
        ).ToList();
        Assert.Empty(FilledListSite.ShortLists.Keys.Except(lists));
        Assert.All(lists, list =>
        {
            var pattern = list.Replace("{id}", "[^/ ]+", StringComparison.Ordinal);
            var line = Regex.Match(report, $@"^{pattern} (\d+)$", RegexOptions.Multiline);
            Assert.True(line.Success, $"Page through {list} in lists.ts and in ListTour.cs.");
            var hasTwoPages = int.Parse(line.Groups[1].Value, CultureInfo.InvariantCulture) >= 2;
            Assert.True(
                hasTwoPages || FilledListSite.ShortLists.ContainsKey(list),
                $"Give {list} at least two entries in {nameof(FilledListSite)}."
            );
        });
    }

    private static void RequireNode()
    {
        InstalledProgram.Require("node");
        Assert.SkipUnless(
            Directory.Exists(Path.Combine(NodeFolder, "node_modules")),
            "No npm packages: run npm ci in tests/client."
        );
    }

    private async Task RequireKiotaAsync()
    {
        InstalledProgram.Require("dotnet");
        var (exitCode, _) = await TryRunAsync(KiotaFolder, "dotnet", "kiota --version");
        Assert.SkipUnless(
            exitCode == 0 && File.Exists(Path.Combine(KiotaFolder, "obj", "project.assets.json")),
            "No Kiota: run dotnet tool restore and dotnet restore in tests/client/csharp."
        );
    }

    private async Task<JsonNode> SaveDescriptionAsync(string folder)
    {
        var description = await filled.Site.GetTextAsync("/api/openapi.json");
        Directory.CreateDirectory(Path.Combine(folder, "obj"));
        await File.WriteAllTextAsync(Path.Combine(folder, "obj", "openapi.json"), description);
        return JsonNode.Parse(description)!;
    }

    private Task<string> RunNodeAsync(string arguments) => RunAsync(NodeFolder, "node", arguments);

    private Task<string> RunDotnetAsync(string arguments) => RunAsync(KiotaFolder, "dotnet", arguments);

    private async Task<string> RunAsync(string folder, string program, string arguments)
    {
        var (exitCode, text) = await TryRunAsync(folder, program, arguments);
        Assert.True(exitCode == 0, $"{program} {arguments} ended with {exitCode}: {text}");
        return text;
    }

    private async Task<(int ExitCode, string Text)> TryRunAsync(string folder, string program, string arguments)
    {
        var start = new ProcessStartInfo(program, arguments)
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            // Tests talk only to loopback.
            Environment =
            {
                ["DOTNET_CLI_TELEMETRY_OPTOUT"] = "true",
                ["DOTNET_CLI_WORKLOAD_UPDATE_NOTIFY_DISABLE"] = "true",
                ["KIOTA_CLI_TELEMETRY_OPTOUT"] = "true",
                ["KIOTA_OFFLINE_ENABLED"] = "true",
                ["REDOCLY_TELEMETRY"] = "off",
                ["REDOCLY_SUPPRESS_UPDATE_NOTICE"] = "true",
            },
        };
        foreach (var (name, value) in filled.Variables)
            start.Environment[name] = value;
        using var process = Process.Start(start)!;
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(5));
        await using var stop = timeout.Token.Register(() => process.Kill(entireProcessTree: true));
        var texts = await Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.WaitForExitAsync();
        return (process.ExitCode, string.Concat(texts));
    }
}
