using System.Text.RegularExpressions;
using Broadsheet.Hosting.Disk;
using Broadsheet.Tests.EndToEnd.Hosted;
using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Guarantees;

/// <summary>The last free space is kept for what matters. The site is told that its disk is filling.</summary>
public sealed class DiskReserveTests(OneProcessSite site) : IClassFixture<OneProcessSite>, IDisposable
{
    private const long Plenty = 1_000_000_000_000;
    private const long TwoReserves = 2_000_000;

    private IServiceProvider Services => ((HostedProgram)site.Server).Services;

    public void Dispose() => Leave(Plenty);

    [Fact, Trait("level", "quick")]
    public async Task Every_write_that_removes_something_may_use_the_reserve_and_no_undeclared_one_does()
    {
        const string Removals =
            "/(kill|erase|delete|remove|drop|revoke|disable|cancel|unpublish|unschedule|unsubscribe"
            + "|suppress|block|ban|reject|sign-in|sign-out)$";
        var writes = (
            from endpoint in Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            from method in endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods ?? []
            let priority = DiskReserve.FindPriority(endpoint, method)
            where
                priority is not null
                && !endpoint.RoutePattern.RawText!.StartsWith("/articles", StringComparison.Ordinal)
            select (Method: method, Path: Fill(endpoint), Priority: priority)
        ).ToList();
        var closed = writes.Where(write => write.Priority != WritePriority.Essential).ToList();
        Assert.True(closed.Count > 100);
        Assert.DoesNotContain(closed, write => Regex.IsMatch(write.Path, Removals));
        Assert.All(
            writes.Where(write =>
                Regex.IsMatch(write.Path, "^/api/(media|recordings|uploads|imports)$|/reconversion$")
            ),
            write => Assert.Equal(WritePriority.Bulk, write.Priority)
        );

        using var person = await NewsroomClient.CreateAsync(site, "administrator");
        await person.PostFormAsync("/ops/sign-in", ("key", site.Key));
        var open = new List<string>();
        foreach (var (method, path, priority) in closed)
        {
            Leave(priority == WritePriority.Bulk ? TwoReserves : 0);
            var status = path.StartsWith("/api/", StringComparison.Ordinal)
                ? (await ApiCall.SendAsync(site, $"{method} {path}")).Status
                : (int)(await person.SendAsync(new(method), path)).StatusCode;
            if (status != 507)
                open.Add($"{method} {path}: {status}");
        }
        Assert.True(open is [], string.Join('\n', open));
    }

    [Fact]
    public async Task The_desk_publishes_after_the_wire_has_stopped_and_withdraws_when_only_the_reserve_is_left()
    {
        var wire = new TestStory(site);
        var own = new TestStory(site);
        using var editor = await NewsroomClient.CreateAsync(site);
        await wire.SendWireAsync();
        await wire.WaitForPageAsync(wire.Marker);

        Leave(TwoReserves);
        Assert.Equal(507, (await new TestStory(site).SendWireAsync()).Status);
        Assert.Equal(202, (await own.PostAsync()).Status);
        await own.WaitForPageAsync(own.Marker);

        Leave(0);
        Assert.Equal(507, (await new TestStory(site).PostAsync()).Status);
        using var draft = await editor.PostFormAsync("/newsroom/drafts");
        Assert.Equal("text/html", draft.Content.Headers.ContentType?.MediaType);
        Assert.Contains("disk is too full", await draft.Content.ReadAsStringAsync());
        await editor.SubmitAsync(
            $"/newsroom/articles/{own.Id}/unpublish",
            ("seen", "1-published"),
            ("version", "1"),
            ("reason", "Wrong")
        );
        await own.WaitForPageAsync(null);
        Assert.Equal(202, (await wire.SendWireAsync(new { pubstatus = "canceled" })).Status);
        await wire.WaitForPageAsync(null);
    }

    [Fact]
    public async Task A_poll_takes_the_kill_at_once_and_the_new_item_when_there_is_room()
    {
        var entries = Entry("Otters");
        await using var agency = await LocalWebServer.StartAsync(context =>
            context.Response.WriteAsync(
                $"""
                <feed xmlns="http://www.w3.org/2005/Atom" xmlns:at="http://purl.org/atompub/tombstones/1.0">
                <title>Mill</title>{entries}</feed>
                """
            )
        );
        var source = await ApiCall.SendAsync(
            site,
            "POST /api/sources",
            new
            {
                policy = TestSite.AgencyPolicy,
                name = "Mill",
                address = $"http://127.0.0.1:{agency.Port}/feed",
                language = "en",
            }
        );
        Assert.Equal("200: 1 0", await PollAsync());

        Leave(TwoReserves);
        entries = Entry("Badgers") + """<at:deleted-entry ref="tag:mill:Otters" when="2026-05-03T10:00:00Z"/>""";
        Assert.Equal("507: 0 0", await PollAsync());

        Leave(Plenty);
        Assert.Equal("200: 0 1", await PollAsync());

        async Task<string> PollAsync()
        {
            var poll = await ApiCall.SendAsync(site, $"POST /api/sources/{source["id"]}/poll");
            await site.SettleAsync();
            var otters = await ApiCall.SendAsync(site, "GET /api/search?q=Otters");
            var badgers = await ApiCall.SendAsync(site, "GET /api/search?q=Badgers");
            return $"{poll.Status}: {otters["total"]} {badgers["total"]}";
        }

        static string Entry(string word) =>
            $"<entry><id>tag:mill:{word}</id><title>{word} are back</title><updated>2026-05-03T08:00:00Z</updated>"
            + $"<content>{word} were seen near the mill.</content></entry>";
    }

    [Fact]
    public async Task A_kill_behind_a_new_item_in_an_agencys_queue_is_taken()
    {
        object[] entries = [Entry("Herons", "usable", 1)];
        await using var agency = await LocalWebServer.StartAsync(context =>
            context.Response.WriteAsJsonAsync(new { entries })
        );
        var address = $"http://127.0.0.1:{agency.Port}/wireq/key/entries.json";
        var source =
            "/api/sources/"
            + (await ApiCall.SendAsync(site, "POST /api/sources", new { policy = TestSite.AgencyPolicy, address }))[
                "id"
            ];
        Assert.Equal("200: 1", await PollAsync());

        Leave(TwoReserves);
        entries = [Entry("Storks", "usable", 1), Entry("Herons", "canceled", 2)];

        Assert.Equal("200: 0", await PollAsync());

        async Task<string> PollAsync()
        {
            var poll = await ApiCall.SendAsync(site, $"POST {source}/poll");
            await site.SettleAsync();
            return $"{poll.Status}: {(await ApiCall.SendAsync(site, "GET /api/search?q=Herons"))["total"]}";
        }

        static object Entry(string word, string pubstatus, int version) =>
            new
            {
                urn = "urn:example:" + word,
                version,
                version_created = $"2026-05-03T0{version}:00:00Z",
                pubstatus,
                language = "en",
                headline = word + " are back",
                article_html = $"<p>{word} were seen.</p>",
                _wireq_receipt = word,
            };
    }

    [Fact]
    public async Task A_rendition_is_served_but_not_stored()
    {
        var picture = await TestPicture.UploadAsync(site);
        // Ends the work in advance.
        await site.RestartAsync();
        var file = Path.Combine(site.Data, "media", picture.Id[..2], picture.Id, "320.jpg");
        File.Delete(file);

        Leave(TwoReserves);

        Assert.Equal(200, await picture.GetStatusAsync());
        Assert.False(File.Exists(file));
    }

    // The room is checked before anything is looked up, so a value only has to fit its constraint.
    private static string Fill(RouteEndpoint endpoint) =>
        Regex.Replace(endpoint.RoutePattern.RawText!.TrimEnd('/'), @"\{[^/\d]*(\d*)[^/]*\}", match => new string(
            '1',
            int.TryParse(match.Groups[1].Value, out var length) && length > 0 ? length : 1
        ));

    private void Leave(long freeBytes)
    {
        var disk = Services.GetRequiredService<DiskSpaceMonitor>();
        disk.HasDatabaseServer = true;
        disk.ReportDatabaseSpace(freeBytes, Plenty);
    }
}
