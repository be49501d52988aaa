using System.Net.Http.Json;
using Broadsheet.AllInOne;
using Broadsheet.Tests.EndToEnd.Hosted;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Modules;

/// <summary>A new module needs its own folder and its registration, and no other edit.</summary>
public sealed class ModuleContractTests
{
    [Theory]
    [InlineData("notes")]
    [InlineData("ingestion")]
    public async Task A_new_module_is_routed_backed_up_restored_erased_and_shown_in_the_status(string service)
    {
        await using SiteWithNotes origin = new(service),
            copy = new(service);
        await origin.InitializeAsync();
        await copy.InitializeAsync();
        var id = await origin.PostArticleAsync(
            new
            {
                guid = "bridge",
                headline = "The bridge is closed",
                section = "News",
                language = "en",
                body = "<p>The northern pier is cracked.</p>",
            }
        );
        await origin.WaitForPathAsync(id);
        var note = $"/api/notes/{id}";
        using var written = await origin.Reader.PostAsync(note + "?text=checked", null);
        Assert.Equal("checked", await origin.GetTextAsync(note));
        Assert.Contains("note-expiry: ran at", (await CommandLine.RunAsync(origin, "status")).Output);

        var folder = Path.Combine(origin.Folder, "backup");
        await RunAsync(origin, "backup", folder);
        Assert.Equal("none", await copy.GetTextAsync(note));
        await RunAsync(copy, "restore", folder);
        Assert.Equal("checked", await copy.GetTextAsync(note));

        using var killed = await origin.Operator.PostAsJsonAsync($"/api/articles/{id}/kill", new { reason = "Wrong" });
        killed.EnsureSuccessStatusCode();
        await origin.SettleAsync();
        using var erased = await origin.Operator.PostAsync($"/api/articles/{id}/erase", null);
        erased.EnsureSuccessStatusCode();
        Assert.Equal("none", await origin.GetTextAsync(note));
    }

    private static async Task RunAsync(TestSite site, params string[] arguments)
    {
        var (exitCode, output) = await CommandLine.RunAsync(site, arguments);
        Assert.True(exitCode == 0, output);
    }

    private sealed class SiteWithNotes(string service) : OneProcessSite
    {
        protected override TestServer CreateServer(Dictionary<string, string> settings, string[] arguments) =>
            new HostedProgram("AllInOne", Address.Port, Folder, settings, Activity!)
            {
                EntryPoint = all =>
                    SiteProcess.Run(all, hasSamples: false, [.. SiteProcess.Modules, new NotesModule(service)]),
            };
    }
}
