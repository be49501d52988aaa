using System.Diagnostics;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Backups;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>The standard output of commands, as scripts read it.</summary>
[Trait("level", "all")]
public sealed class CommandOutputTests
{
    private readonly string folder = TestEnvironment.CreateFolder("command-output");

    [Theory]
    [InlineData("language new cy cy.json", "files")]
    [InlineData("language check cy", "missing")]
    [InlineData("theme new harbour", "files")]
    [InlineData("theme copy", "files")]
    public async Task A_command_without_a_site_prints_JSON(string line, string field)
    {
        var (output, _) = await RunAsync(line + " --json");
        Assert.NotEmpty(JsonNode.Parse(output)![field]!.AsArray());
    }

    [Fact]
    public async Task A_new_key_is_printed_alone_and_its_rights_beside_it()
    {
        await using var store = await StoreSite.StartAsync("sqlite");
        var site = $"--to {store.Site.Address} --key={store.Site.Key}";
        var (key, rights) = await RunAsync($"keys add --scope read partner {site}");
        Assert.Matches(@"^\S+\r?\n\z", key);
        Assert.Contains("“partner”", rights);
        Assert.Contains("Scopes: read. Sections: all.", rights);

        var (created, _) = await RunAsync($"keys add all --scope read write kill --policy review-all --json {site}");
        var (list, _) = await RunAsync($"keys list {site}");
        Assert.Contains("  review-all", list);

        var id = (string?)JsonNode.Parse(created)!["id"];
        var (removal, _) = await RunAsync($"keys remove {id} --json {site}");
        Assert.Equal(id, (string?)JsonNode.Parse(removal)!["removed"]);
        var (export, _) = await RunAsync($"export all.ndjson --json {site}");
        Assert.Equal(0, (int?)JsonNode.Parse(export)!["articles"]);
    }

    private async Task<(string Output, string Error)> RunAsync(string line)
    {
        var start = new ProcessStartInfo("dotnet", [TestEnvironment.GetProgramPath("deploy/Tool"), .. line.Split(' ')])
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using var process = Process.Start(start)!;
        try
        {
            using var timeout = new CancellationTokenSource(TestSite.DefaultTimeout);
            var error = process.StandardError.ReadToEndAsync(timeout.Token);
            var output = await process.StandardOutput.ReadToEndAsync(timeout.Token);
            await process.WaitForExitAsync(timeout.Token);
            Assert.True(process.ExitCode == 0, await error);
            return (output, await error);
        }
        finally
        {
            process.Kill();
        }
    }
}
