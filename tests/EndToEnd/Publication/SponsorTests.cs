using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Newsletters;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Publication;

public sealed class SponsorTests(MailSite site) : MailTestBase(site), IClassFixture<MailSite>
{
    private const string Api = "/api/site/sponsors";

    [Fact, Trait("level", "quick")]
    public async Task A_sponsor_is_part_of_cached_pages_and_of_mail_and_is_counted_without_cookies()
    {
        var picture = await TestPicture.UploadAsync(Site);
        await Letter.AddReadersAsync("ann");
        var id = await ReplaceAllAsync(new { text = "<b>Fresh</b> bread", picture = new { mediaId = picture.Id } });
        var path = await Site.WaitForPathAsync((await Letter.SendAsync()).Id);

        Assert.Matches($"(?s)Advertisement.*{picture.Id}.*/_sponsor/{id}", Mails.Single().HtmlBody);
        foreach (var page in new[] { "/", "/news", path })
            Assert.Matches(
                $"(?s)/_sponsor/{id}\" rel=\"sponsored.*{picture.Id}.*Advertisement.*&lt;b&gt;Fresh",
                await Site.GetTextAsync(page)
            );
        using var home = await Site.VisitAsync("/");
        using var again = await Site.VisitAsync(path);
        using var click = await Site.VisitAsync("/_sponsor/" + id);
        // A mail scanner follows the link too.
        Assert.Equal(302, await ApiCall.GetStatusAsync(Site, "/_sponsor/" + id));
        Assert.Equal("HIT", again.Headers.GetValues("X-Cache").Single(), ignoreCase: true);
        Assert.Equal("https://xn--bcker-gra.invalid/", click.Headers.Location!.OriginalString);
        Assert.True(click.Headers.CacheControl!.NoStore);
        Assert.DoesNotContain("Set-Cookie", $"{again.Headers}{click.Headers}");

        await Site.AdvanceAsync(TimeSpan.FromMinutes(70));
        Assert.Contains(
            "Views: 2 · Clicks: 1",
            System.Net.WebUtility.HtmlDecode(await Letter.Desk.GetPageAsync("/newsroom/sponsors"))
        );
        await ApiCall.SendAsync(Site, $"POST /api/media/{picture.Id}/kill", new { reason = "Not theirs" });
        Assert.DoesNotContain(picture.Id, await ReadAsync(path));
    }

    [Fact]
    public async Task A_sponsor_appears_and_leaves_at_midnight_and_follows_its_renamed_section()
    {
        await Letter.PublishAsync(new { section = "Sport / Rowing" });
        var day = DateOnly.FromDateTime(Site.Now.UtcDateTime).AddDays(2);
        var start = new DateTimeOffset(day, TimeOnly.MinValue, TimeSpan.Zero);
        var id = await ReplaceAllAsync(
            new
            {
                sections = "Sport".Split(),
                firstDay = day,
                lastDay = day,
            }
        );

        await Site.AdvancePastAsync(start.AddMinutes(-1));
        Assert.DoesNotContain(id, await ReadAsync("/sport"));
        await Site.AdvancePastAsync(start);
        Assert.Contains(id, await ReadAsync("/sport"));
        Assert.DoesNotContain(id, await ReadAsync("/"));

        await ApiCall.SendAsync(Site, "PATCH /api/site/sections/sport", new { name = "Games" });
        await Site.AdvancePastAsync(start.AddDays(1).AddMinutes(-1));
        Assert.Contains(id, await ReadAsync("/games/rowing"));
        await Site.AdvancePastAsync(start.AddDays(1));
        Assert.DoesNotContain(id, await ReadAsync("/games/rowing"));
        Assert.Equal(302, await ApiCall.GetStatusAsync(Site, "/_sponsor/" + id));
    }

    [Fact]
    public async Task A_sponsored_article_is_labelled_on_cards_pages_feeds_and_mail()
    {
        var other = await ReplaceAllAsync(new { });
        await Letter.AddReadersAsync("ann");
        var story = await Letter.SendAsync(
            new
            {
                sponsoredBy = "Harbour Bank",
                kind = "Opinion",
                bylines = "Ada Berg",
            }
        );
        var path = await Site.WaitForPathAsync(story.Id);

        string[] feeds = ["/feed.xml", "/feed.atom", "/feed.json", path + ".ninjs.json", path + ".newsml.xml"];
        foreach (var page in feeds.Concat(["/", "/news", "/latest", "/search?q=" + story.Marker, path]))
            Assert.True((await ReadAsync(page)).Contains("Sponsored by Harbour Bank"), page);
        Assert.StartsWith("Sponsored by Harbour Bank: First", Mails.Single().Subject);
        Assert.DoesNotContain(other, await ReadAsync(path));
    }

    [Theory]
    [InlineData("Harbour Bank", " rel=\"sponsored\"", "nofollow sponsored")]
    [InlineData(null, "", "nofollow")]
    public async Task Only_a_sponsored_article_is_marked_in_its_outside_links_and_in_search(
        string? sponsoredBy,
        string added,
        string merged
    )
    {
        var body =
            "<p><a href=\"https://bank.invalid/\">Bank</a>, <a href=\"/latest\">ours</a> and "
            + "<a rel=\"nofollow\" href=\"https://bank.invalid/loans\">loans</a></p>";
        var story = await Letter.PublishAsync(new { sponsoredBy, body });
        var page = await ReadAsync(await Site.WaitForPathAsync(story.Id));

        foreach (var html in new[] { page, System.Net.WebUtility.HtmlDecode(await ReadAsync("/feed.xml")) })
            Assert.Matches($"bank.invalid/\"{added}>Bank.*/latest\">ours.*loans\" rel=\"{merged}\">", html);
        Assert.Equal(sponsoredBy, (string?)(await Site.SearchAsync("q=" + story.Marker))["hits"]![0]!["sponsoredBy"]);
    }

    [Fact]
    public async Task A_mistyped_section_is_accepted_with_a_warning()
    {
        await Letter.PublishAsync(new { section = "Arts / Film" });
        await Site.SettleAsync();
        var url = $"{Api}/{await ReplaceAllAsync(new { sections = "Arts arts/film".Split() })}";
        Assert.Null((await ApiCall.SendAsync(Site, "GET " + url))["notice"]);

        var reply = await ApiCall.SendAsync(Site, "PUT " + url, Create(new { sections = "arts nwes".Split() }));
        Assert.Equal(200, reply.Status);
        Assert.Contains("has no nwes.", reply["notice"]);
        Assert.Matches("does not have: .*nwes", await Letter.Desk.GetPageAsync("/newsroom/sponsors"));
    }

    [Fact]
    public async Task Only_administrators_manage_sponsors_and_a_mistake_loses_no_typed_text()
    {
        using var editor = await NewsroomClient.CreateAsync(Site, "editor");
        (string, string)[] form = [("name", "Ferry Café"), ("text", "Open all year"), ("url", "https://cafe.invalid")];
        Assert.Equal(403, (await editor.SendFormAsync("/newsroom/sponsors/new", form)).Status);
        using var list = await editor.Http.GetAsync("/newsroom/sponsors");
        Assert.Equal(403, (int)list.StatusCode);

        using var wrong = await Letter.Desk.PostFormAsync("/newsroom/sponsors/new", [.. form, ("lastDay", "soon")]);
        Assert.Matches(
            "(?s)Open all year.*Write days like[^>]*><input[^>]*lastDay",
            await wrong.Content.ReadAsStringAsync()
        );
        Assert.Equal(302, (await Letter.Desk.SendFormAsync("/newsroom/sponsors/new", form)).Status);
        Assert.Contains("Open all year", (await ApiCall.SendAsync(Site, "GET " + Api)).Text);
    }

    [Fact]
    public async Task A_faulty_sponsor_is_rejected_by_the_name_of_its_field()
    {
        (string Field, object Fields)[] faults =
        [
            ("name", new { name = " " }),
            ("url", new { url = "javascript:alert(1)" }),
            ("slots", new { slots = "Sky".Split() }),
            ("sections", new { sections = new string?[1] }),
            ("picture", new { picture = new { mediaId = new string('0', 32) } }),
            ("lastDay", new { firstDay = "2026-05-03", lastDay = "2026-05-02" }),
        ];
        foreach (var (field, fields) in faults)
        {
            var reply = await ApiCall.SendAsync(Site, "POST " + Api, Create(fields));
            Assert.True(reply.Status == 400 && reply["detail"]!.Contains(field), reply.Text);
        }
        Assert.Equal(404, (await ApiCall.SendAsync(Site, $"PUT {Api}/unknown", Create(new { }))).Status);
        Assert.Equal(404, await ApiCall.GetStatusAsync(Site, "/_sponsor/unknown"));
    }

    private static JsonObject Create(object fields)
    {
        var sponsor = JsonSerializer.SerializeToNode(fields)!.AsObject();
        sponsor.TryAdd("name", "Quay Bakery");
        sponsor.TryAdd("url", "https://bäcker.invalid");
        sponsor.TryAdd("slots", new JsonArray("Front", "Article", "Mail"));
        return sponsor;
    }

    private async Task<string> ReplaceAllAsync(object fields)
    {
        while ((await ApiCall.SendAsync(Site, "GET " + Api))["0.sponsor.id"] is { } earlier)
            Assert.Equal(204, (await ApiCall.SendAsync(Site, $"DELETE {Api}/{earlier}")).Status);
        var reply = await ApiCall.SendAsync(Site, "POST " + Api, Create(fields));
        Assert.True(reply.Status == 201, reply.Text);
        return reply["sponsor.id"]!;
    }

    private async Task<string> ReadAsync(string path)
    {
        await Site.SettleAsync();
        return await Site.Reader.GetStringAsync(path);
    }
}
