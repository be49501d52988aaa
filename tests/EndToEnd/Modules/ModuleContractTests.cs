using System.Net.Http.Json;
using Broadsheet.AllInOne;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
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
        await AssertContractAsync(origin, copy, origin.Folder);
    }

    [Fact]
    [Trait("level", "all")]
    public async Task A_new_service_of_a_distributed_site_takes_part_in_the_same_way()
    {
        var added = (new NotesModule("notes").Manifest, (Func<string[], int>)RunNotesService);
        await using HostedDistributedSite origin = new() { AddedService = added },
            copy = new() { AddedService = added };
        await AssertContractAsync(origin, copy, origin.Folder);
    }

    private static int RunNotesService(string[] arguments) =>
        Startup.Run(
            () =>
                ProcessDefaults
                    .CreateBuilder(arguments)
                    .AddDefaults("notes")
                    .RequireServiceToken()
                    .AddModules(new NotesModule("notes")),
            app =>
            {
                app.UseDefaults().UseServiceToken();
                app.MapModules();
            }
        );

    private static async Task AssertContractAsync(TestSite origin, TestSite copy, string workFolder)
    {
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
        await origin.AdvanceAsync(TimeSpan.FromMinutes(1));
        Assert.Contains("note-expiry: ran at", (await CommandLine.RunAsync(origin, "status")).Output);

        var folder = Path.Combine(workFolder, "backup");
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
