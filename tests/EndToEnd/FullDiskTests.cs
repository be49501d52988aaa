using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Hosting.Disk;
using Broadsheet.Tests.EndToEnd.Backups;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Mail;
using Broadsheet.Tests.EndToEnd.Newsletters;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>
/// On a full disk, articles are refused with a reason and pages are served. Everything continues when there is space
/// again.
/// </summary>
[Trait("level", "all")]
public sealed class FullDiskTests
{
    [Fact]
    public async Task Articles_are_refused_while_the_disk_is_full_and_pages_are_served()
    {
        await using var site = new AllInOneProcess();
        await using var disk = await SmallDisk.MountAsync(site.Data);
        try
        {
            await site.InitializeAsync();
            var first = await site.PostArticleAsync(Article(1));
            await site.WaitForPathAsync(first);
            disk.Fill();

            await site.ExpectAsync("articles refused", async () =>
                (await SendAsync(site, 2)).StatusCode == HttpStatusCode.InsufficientStorage
            );
            using var refused = await SendAsync(site, 3);
            Assert.Equal("application/problem+json", refused.Content.Headers.ContentType?.MediaType);
            Assert.Contains(
                "disk",
                JsonNode.Parse(await refused.Content.ReadAsStringAsync())!["detail"]!.GetValue<string>()
            );
            Assert.NotNull(await site.GetArticlePageAsync(first));
            // The result of the last check is cached for a moment.
            await site.ExpectAsync("readiness with a warning", async () =>
                (await site.GetTextAsync("/health/ready")).Contains("\"degraded\"", StringComparison.Ordinal)
            );
            using var ready = await site.Reader.GetAsync("/health/ready");
            var report = JsonNode.Parse(await ready.Content.ReadAsStringAsync())!;
            Assert.Equal((HttpStatusCode.OK, "degraded"), (ready.StatusCode, report["status"]!.GetValue<string>()));
            Assert.Contains("full", report["warnings"]!["disk"]!.GetValue<string>());
            Assert.Contains("The disk is full", site.Server.Output);

            disk.Clear();
            var next = "";
            await site.ExpectAsync("articles taken in again", async () =>
            {
                using var answer = await SendAsync(site, 4);
                if (answer.StatusCode == HttpStatusCode.Accepted)
                    next = await TestSite.ReadAcceptedIdAsync(answer);
                return next.Length > 0;
            });
            await site.WaitForPathAsync(next);
            await site.ExpectAsync("healthy again", async () =>
                (await site.GetTextAsync("/health/ready")).Contains("\"healthy\"", StringComparison.Ordinal)
            );
        }
        finally
        {
            if (site.Server is not null)
                await site.Server.KillAsync();
        }
    }

    [Fact]
    public async Task Takedowns_an_opt_out_restarts_and_a_sign_in_succeed_while_a_log_takes_all_free_space()
    {
        using var relay = new ScriptedRelay();
        var site = new AllInOneProcess();
        site.Settings["ConnectionStrings__Smtp"] = relay.Connection;
        site.Settings["Disk__StopBelowMegabytes"] = "50";
        await using var disk = await SmallDisk.MountAsync(site.Data, megabytes: 200);
        await using var origin = await StoreSite.StartAsync(site, "sqlite");
        using var letter = await TestNewsletter.CreateAsync(site);
        await letter.AddReadersAsync("ada");
        var libel = await letter.PublishAsync();
        var path = await site.WaitForPathAsync(libel.Id);
        await letter.OrderAsync(libel);
        var mail = await site.ExpectValueAsync("the mail", () =>
            Task.FromResult(relay.ListTo(letter.GetAddress("ada")).SingleOrDefault())
        );
        var picture = await TestPicture.UploadAsync(site);
        await picture.PublishAsync();
        await ExpectHitsAsync(libel, 1);

        await disk.KeepFullAsync(async () =>
        {
            Assert.Equal(507, (await ApiCall.SendAsync(site, "POST /api/media", TestPicture.CreateFile("New"))).Status);
            Assert.Equal(202, (await libel.SendAsync("POST /kill", new { kind = "Legal" })).Status);
            await ExpectKilledAsync();
            using var optOut = await site.Reader.PostAsync(TestNewsletter.FindLink(mail, "unsubscribe"), null);
            Assert.Equal(HttpStatusCode.OK, optOut.StatusCode);

            await site.RestartAsync();
            await ExpectKilledAsync();
            using var editor = new NewsroomClient(site.Address);
            await editor.SubmitAsync(
                "/newsroom/sign-in",
                ("email", letter.Desk.Email),
                ("password", NewsroomClient.Password)
            );
            Assert.Equal(200, await picture.GetStatusAsync());
            await origin.RunAsync(0, "backup", Path.Combine(site.Folder, "backup"));
            await origin.SendAsync("POST", $"/api/media/{picture.Id}/kill");

            await site.Server.KillAsync();
            await site.RestartAsync();
            Assert.Equal(410, await picture.GetStatusAsync());
            Assert.NotNull(await site.GetArticlePageAsync(picture.Story.Id));
            var reader = await ApiCall.SendAsync(
                site,
                "POST /api/subscribers/search",
                new { email = letter.GetAddress("ada") }
            );
            Assert.Equal("[]", reader["newsletters"]);
        });
        TestContext.Current.TestOutputHelper?.WriteLine(
            $"Ballast left: {new FileInfo(Path.Combine(site.Data, Ballast.FileName)).Length} bytes"
        );

        disk.Clear();
        var next = new TestStory(site);
        await site.ExpectAsync("a new article", async () => (await next.PostAsync()).Status == 202);
        await ExpectHitsAsync(next, 1);
        await site.RestartAsync();
        await ExpectKilledAsync();
        await ExpectHitsAsync(next, 1);
        Assert.DoesNotContain("Unhandled exception", site.Server.Output);

        async Task ExpectKilledAsync()
        {
            await site.ExpectAsync("the kill", async () => (int)(await site.Reader.GetAsync(path)).StatusCode == 451);
            await ExpectHitsAsync(libel, 0);
        }

        Task ExpectHitsAsync(TestStory story, int count) =>
            site.ExpectAsync($"{count} hits", async () =>
                (await ApiCall.SendAsync(site, "GET /api/search?q=" + story.Marker))["total"] == $"{count}"
            );
    }

    [Fact]
    public async Task Without_any_ballast_a_backup_is_complete_and_the_doctor_names_the_disk()
    {
        var site = new AllInOneProcess();
        site.Settings["Disk__StopBelowMegabytes"] = "0";
        TestEnvironment.MarkDamaged(site.Folder);
        await using var disk = await SmallDisk.MountAsync(site.Data);
        await using var origin = await StoreSite.StartAsync(site, "sqlite");
        var folder = Path.Combine(site.Folder, "backup");
        var id = await origin.PublishAsync("rescued");
        await site.ExpectAsync("the first run of the job", async () =>
            (await origin.GetAsync("/api/status")).Contains("\"disk-reserve\",\"lastRunAt\":\"")
        );

        await disk.KeepFullAsync(async () =>
        {
            await origin.RunAsync(0, "backup", folder);
            Assert.Equal(507, (await ApiCall.SendAsync(site, "POST /api/media", TestPicture.CreateFile("New"))).Status);
            await site.Server.KillAsync();
            var environment = new Dictionary<string, string> { ["Data"] = site.Data };
            await Doctor.AssertSaysAsync(site, "The disk of the data folder is full.", "Make room", environment);
        });

        await using var larger = await StoreSite.StartAsync("sqlite");
        await larger.RunAsync(0, "restore", folder);
        await larger.Site.WaitForPathAsync(id);
    }

    private static Task<HttpResponseMessage> SendAsync(AllInOneProcess site, int number) =>
        site.Operator.PostAsJsonAsync("/api/articles", Article(number));

    private static object Article(int number) =>
        new
        {
            guid = $"disk-{number}",
            section = "Disks",
            language = "en",
            headline = $"Disk {number}",
            body = "<p>Words.</p>",
        };
}
