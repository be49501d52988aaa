using System.Net.Http.Json;
using Broadsheet.AllInOne;
using Broadsheet.Api;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Broadsheet.Hosting.People;
using Broadsheet.Site;
using Broadsheet.Stores.Documents;
using Broadsheet.Tests.EndToEnd.Description;
using Broadsheet.Tests.EndToEnd.Hosted;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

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

        // An erasure waits for a service that is down.
        var member = await AddMemberNoteAsync(origin);
        var data = origin.GetProgram("audience").Services.GetRequiredService<PersonalData>();
        var subject = new DataSubject(PersonKind.Reader, "", member);
        Assert.Equal("Dear editor", $"{(await data.ExportAsync(subject, default)).Value!["notes-notes"].Single()}");
        await origin.GetProgram("notes").StopAsync();
        await Assert.ThrowsAsync<OutageException>(() => data.ExportAsync(subject, default));
        Assert.Equal(503, (await SendAsync(origin, "GET /api/notes/letter")).Status);
        Assert.Equal(204, (await SendAsync(origin, $"DELETE /api/members/{member}")).Status);
        await Doctor.AssertSaysAsync(origin, "A person's erasure waits", "audience");
        await origin.GetProgram("notes").StartAsync();
        origin.SkipTime(TimeSpan.FromMinutes(1));
        await Poll.UntilAsync("the end of the erasure", async () =>
            (await SendAsync(origin, "GET /api/notes/letter")).Text == "none"
        );
    }

    [Fact]
    public void A_collection_with_personal_data_needs_a_rule_or_a_reason()
    {
        var undeclared = NotesModule.Schema with { People = [] };

        var refusal = Assert.Throws<StartException>(() => new ServiceCollection().AddDocuments("notes", undeclared));

        Assert.Contains("notes holds personal data", refusal.Message);
        new ServiceCollection().AddDocuments("notes", undeclared with { RetentionReason = "The law says so." });
    }

    private static async Task AssertApiAsync(TestSite site, string note)
    {
        var body = new { text = "checked" };
        var forged =
            "Broadsheet-Caller: "
            + Uri.EscapeDataString("""{"key":{"hash":"0123456789ab","madeAt":"2026-01-01T00:00:00Z"}}""");
        Assert.Equal(401, (await SendAsync(site, "PUT " + note, body, "Authorization: Bearer wrong", forged)).Status);
        object[] limits =
        [
            new { scopes = "read".Split() },
            new { sections = "Sport".Split() },
            new { policy = "review-all" },
        ];
        foreach (var limit in limits)
            Assert.Equal(
                403,
                (await SendAsync(site, "PUT " + note, body, await CreateKeyAsync(site, limit), forged)).Status
            );

        var written = await SendAsync(
            site,
            "PUT " + note,
            body,
            await CreateKeyAsync(site, new { label = "چاپ", scopes = "read write kill operate".Split() }),
            "On-Behalf-Of: Ann"
        );

        Assert.Equal("چاپ for Ann", written["by"]);
        Assert.Equal("colour", (await SendAsync(site, "PUT " + note, new { text = "red", colour = "red" }))["field"]);
        Assert.Equal(404, (await SendAsync(site, "GET /api/notes/no/such")).Status);
        var description = await GenerateDescriptionAsync(site);
        Assert.Equal("write", description["paths./api/notes/{id}.put.security.0.key.0"]);
        Assert.Equal("putNotesById", description["paths./api/notes/{id}.put.operationId"]);
        Assert.NotNull(description["components.schemas.NoteSettings"]);
        if (site is OneProcessSite)
            await site.ExpectAsync("the act in the log", async () =>
                (await SendAsync(site, "GET /api/audit")).Text.Contains("notes.written")
            );
    }

    // As docs/update would, once the module is a part of the product.
    private static async Task<TestStory.Reply> GenerateDescriptionAsync(TestSite site)
    {
        var program = site is HostedDistributedSite distributed
            ? distributed.GetProgram("notes")
            : (HostedProgram)((OneProcessSite)site).Server;
        var endpoints = ApiDocument.ListEndpoints(program.Services);
        return new(200, (await ApiDocument.DescribeAsync(endpoints)).ToJsonString(), "");
    }

    private static async Task AssertSettingsAsync(TestSite site)
    {
        const string Patch = "PATCH /api/notes/settings";
        foreach (var wrong in new object[] { new { paper = 501 }, new { paper = "much" }, new { pepper = 1 } })
            Assert.Equal(400, (await SendAsync(site, Patch, wrong)).Status);
        Assert.Equal(
            200,
            (await SendAsync(site, Patch, new { paper = 0, title = "Margins" }, "If-Match: \"1\"")).Status
        );
        Assert.Equal(412, (await SendAsync(site, Patch, new { paper = 1 }, "If-Match: \"1\"")).Status);
        await Doctor.AssertSaysAsync(site, "The printer is empty", "Add paper.");

        var reset = await SendAsync(site, Patch, new { paper = (int?)null });

        Assert.Equal(("100", "Margins"), (reset["paper"], reset["title"]));
    }

    private static async Task<string> AddMemberNoteAsync(TestSite site)
    {
        await SendAsync(site, "PATCH /api/site/settings", new { accounts = true });
        var memberId = await site.ExpectValueAsync("an account", async () =>
            (await SendAsync(site, "POST /api/members", new { email = "ada@notes.example" }))["id"]
        );
        await SendAsync(site, "PUT /api/notes/letter", new { text = "Dear editor", memberId });
        return memberId;
    }

    internal static int RunNotesService(string[] arguments) =>
        Startup.Run(
            () =>
                ProcessDefaults
                    .CreateBuilder(arguments)
                    .AddDefaults("notes")
                    .AddSite()
                    .RequireServiceToken()
                    .AddModules(new NotesModule("notes")),
            app =>
            {
                app.UseDefaults().UseServiceToken().UseApi();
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
        await AssertApiAsync(origin, note);
        await AssertSettingsAsync(origin);
        var member = await AddMemberNoteAsync(origin);
        Assert.Equal("checked", await origin.Operator.GetStringAsync(note));
        await origin.AdvanceAsync(TimeSpan.FromMinutes(1));
        Assert.Contains("note-expiry: ran at", (await CommandLine.RunAsync(origin, "status")).Output);

        var folder = Path.Combine(workFolder, "backup");
        await RunAsync(origin, "backup", folder);
        Assert.Equal("none", await copy.Operator.GetStringAsync(note));
        await RunAsync(copy, "restore", folder);
        Assert.Equal("checked", await copy.Operator.GetStringAsync(note));

        Assert.Equal("Margins", (await SendAsync(copy, "GET /api/notes/settings"))["title"]);

        await SendAsync(copy, $"DELETE /api/members/{member}");
        Assert.Equal("none", await copy.Operator.GetStringAsync("/api/notes/letter"));
        await RunAsync(copy, "restore", folder, "--continue");
        Assert.Equal("none", await copy.Operator.GetStringAsync("/api/notes/letter"));

        using var killed = await origin.Operator.PostAsJsonAsync($"/api/articles/{id}/kill", new { reason = "Wrong" });
        killed.EnsureSuccessStatusCode();
        await origin.SettleAsync();
        using var erased = await origin.Operator.PostAsync($"/api/articles/{id}/erase", null);
        erased.EnsureSuccessStatusCode();
        Assert.Equal("none", await origin.Operator.GetStringAsync(note));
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
