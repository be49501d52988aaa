using System.Diagnostics;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <summary>Gives <c>openapi.json</c> to the tools that integrators use, in <c>tests/client</c>.</summary>
[Trait("level", "all")]
public sealed class GeneratedClientTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    private static readonly string Folder = Path.Combine(TestEnvironment.Root, "tests", "client");

    [Fact]
    public async Task The_description_passes_the_linter_and_names_scopes()
    {
        var article = JsonNode.Parse(await SaveDescriptionAsync())!["paths"]!["/api/articles/{id}"]!;
        await RunNodeAsync("node_modules/.bin/redocly", "lint", "obj/openapi.json", "--format=stylish");
        Assert.Equal("read", (string?)article["get"]!["security"]![0]!["key"]![0]);
        Assert.Equal("kill", (string?)article["delete"]!["security"]![0]!["key"]![0]);
    }

    [Fact]
    public async Task A_generated_client_compiles_and_runs_an_articles_life()
    {
        await SaveDescriptionAsync();
        await RunNodeAsync("node_modules/.bin/openapi-typescript", "obj/openapi.json", "-o", "obj/api.ts");
        await RunNodeAsync("node_modules/.bin/tsc");
        await RunNodeAsync("obj/js/article-life.js");
        await RunNodeAsync("node_modules/.bin/eslint", "article-life.ts");
    }

    private async Task<string> SaveDescriptionAsync()
    {
        InstalledProgram.Require("node");
        Assert.SkipUnless(
            Directory.Exists(Path.Combine(Folder, "node_modules")),
            "No npm packages: run npm ci in tests/client."
        );
        var description = await site.GetTextAsync("/api/openapi.json");
        Directory.CreateDirectory(Path.Combine(Folder, "obj"));
        await File.WriteAllTextAsync(Path.Combine(Folder, "obj", "openapi.json"), description);
        return description;
    }

    private async Task RunNodeAsync(params string[] arguments)
    {
        var start = new ProcessStartInfo("node", arguments)
        {
            WorkingDirectory = Folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment =
            {
                ["BROADSHEET_SITE"] = site.Address.ToString(),
                ["BROADSHEET_KEY"] = site.Key,
                ["REDOCLY_TELEMETRY"] = "off",
                ["REDOCLY_SUPPRESS_UPDATE_NOTICE"] = "true",
            },
        };
        using var process = Process.Start(start)!;
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(3));
        await using var stop = timeout.Token.Register(process.Kill);
        var output = await Task.WhenAll(
            process.StandardOutput.ReadToEndAsync(),
            process.StandardError.ReadToEndAsync()
        );
        await process.WaitForExitAsync();
        Assert.True(process.ExitCode == 0, $"{arguments[0]} ended with {process.ExitCode}: {string.Concat(output)}");
    }
}
