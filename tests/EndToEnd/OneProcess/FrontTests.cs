using System.Net;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <summary>Fronts, from the API and the newsroom's forms to the cached page.</summary>
public sealed class FrontTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    private readonly TestFront front = new(site);

    private string Editor => "/newsroom/fronts/" + front.Id;

    [Fact, Trait("level", "quick")]
    public async Task A_draft_is_previewed_as_the_page_then_launched_and_undone()
    {
        var ids = await front.PublishAsync(9);
        await front.WaitForOrderAsync(ids);
        var draft = await front.SetDraftAsync(
            new { articleId = ids[8], headline = " Own <b>words</b> &\nmore " },
            new { },
            new { articleId = ids[0] },
            new { }
        );
        Assert.Equal(("false", null), (draft["isDraftLive"], draft["draft.3"]));
        Assert.Equal(("automatic", ids[1]), (draft["places.1.origin"], draft["places.1.articleId"]));
        var preview = (await front.SendAsync("GET /preview"))["html"]!;
        Assert.Equal(ids, TestFront.ReadOrder(await front.GetPageAsync()));

        var first = (await front.SendAsync("POST /launches"))["live.number"];
        var page = await front.WaitForOrderAsync([ids[8], ids[1], ids[0], .. ids[2..8]]);
        Assert.Equal(ids.Length, TestFront.ReadOrder(page).Count);
        Assert.Contains(">Own &lt;b&gt;words&lt;/b&gt; &amp; more</a>", page);
        Assert.Equal(GetMain(page), GetMain(preview));
        Assert.DoesNotContain("Own &lt;b", await site.GetTextAsync($"/{front.Section}/feed.xml"));

        await front.LaunchAsync([.. ids.Reverse().Select(articleId => new { articleId })]);
        await front.WaitForOrderAsync([.. ids.Reverse()]);
        Assert.Equal(409, (await front.TryAsync($"POST /launches/{first}/undo")).Status);
        await front.SendAsync($"POST /launches/{front.State["live.number"]}/undo");
        await front.WaitForOrderAsync(ids[8], ids[1]);
        Assert.Equal("true", (await front.SendAsync("POST /draft/undo"))["isDraftLive"]);
        await front.SendAsync($"POST /launches/{first}/undo");
        await front.WaitForOrderAsync(ids);

        static string GetMain(string html) => html.Split("<main")[1].Split("</main>")[0];
    }

    [Fact]
    public async Task Launches_and_pins_follow_the_clock_and_a_cancelled_launch_never_shows()
    {
        var ids = await front.PublishAsync(3);
        await front.SetDraftAsync(new { articleId = ids[1] });
        var (at, end) = (site.Now.AddMinutes(3), site.Now.AddMinutes(7));
        var cancelled = (await front.SendAsync("POST /launches", new { at = at.AddSeconds(1) }))["planned.0.number"];
        await front.SendAsync("DELETE /launches/" + cancelled);
        await front.SetDraftAsync(new { articleId = ids[2], until = end });
        var number = (await front.SendAsync("POST /launches", new { at }))["planned.0.number"];
        await front.SetDraftAsync(new { articleId = ids[1] });

        await front.WaitForOrderAsync(ids);
        await site.AdvancePastAsync(at);
        await front.WaitForOrderAsync(ids[2], ids[0], ids[1]);
        await site.AdvanceAsync(TimeSpan.FromMinutes(1));
        await front.WaitForOrderAsync(ids[2], ids[0], ids[1]);
        await site.AdvancePastAsync(end);
        await front.WaitForOrderAsync(ids);
        Assert.Equal(409, (await front.TryAsync("DELETE /launches/" + number)).Status);
    }

    [Fact]
    public async Task An_article_that_is_not_public_never_shows_and_its_erasure_takes_its_own_headline()
    {
        var ids = await front.PublishAsync(4);
        var held = await front.PostAsync(new { embargo = site.Now.AddDays(1) });
        var secret = "secret" + front.Section;
        await front.SetDraftAsync([
            .. new[] { held, ids[3], ids[2] }.Select(articleId => new { articleId, headline = secret + articleId }),
        ]);
        await front.SendAsync("POST /launches", new { at = "2099-01-01T06:00" });
        await front.SendAsync("POST /launches");
        Assert.DoesNotContain(held, await front.WaitForOrderAsync(ids[3], ids[2]));
        Assert.DoesNotContain(held, (await front.SendAsync("GET /preview"))["html"]);

        await ChangeAsync(HttpMethod.Post, $"/api/articles/{ids[3]}/kill", new { reason = "Wrong" });
        await ChangeAsync(HttpMethod.Patch, $"/api/articles/{ids[2]}", new { status = "Withdrawn" });
        Assert.DoesNotContain(secret, await front.WaitForOrderAsync(ids[0], ids[1]));
        await ChangeAsync(HttpMethod.Patch, $"/api/articles/{held}", """{"embargo":null}""");
        Assert.Contains(secret + held, await front.WaitForOrderAsync(held, ids[0]));

        await front.SetDraftAsync(new { articleId = ids[3], headline = secret + ids[3] + " again" });
        await ChangeAsync(HttpMethod.Post, $"/api/articles/{ids[3]}/erase", new { });
        Assert.DoesNotContain(secret + ids[3], (await front.SendAsync("GET")).Text);
        Assert.Contains(secret + ids[2], (await front.SendAsync("POST /draft/undo")).Text);
        // The live launch is in the draft's history, in the site record and in Rendering's and Storage's copies.
        await site.ExpectAsync("no database with the headline", () =>
            Task.FromResult(!Directory.EnumerateFiles(site.Data, "*.db*").Any(file => Has(file, secret + ids[3])))
        );
        Assert.Contains(Directory.EnumerateFiles(site.Data, "*.db*"), file => Has(file, secret + ids[2]));
        var again = await front.TryAsync("PUT /draft", new { slots = new[] { new { articleId = ids[3] } } });
        Assert.InRange(again.Status, 400, 409);

        static bool Has(string path, string words)
        {
            using var file = new StreamReader(
                new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite)
            );
            return file.ReadToEnd().Contains(words, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_slots_picture_leaves_with_its_rights_its_kill_or_its_article()
    {
        var ids = await front.PublishAsync(3);
        var pictures = await Task.WhenAll(
            ids.Select(
                (_, index) => front.UploadAsync(SamplePictures.Jpeg(Random.Shared.Next(700, 1_400), 501 + index))
            )
        );
        var lender = await front.PostAsync(new { pictures = new[] { new { mediaId = pictures[2] } } });
        await site.WaitForPathAsync(lender);
        await front.LaunchAsync([
            .. ids.Zip(pictures, (articleId, mediaId) => new { articleId, picture = new { mediaId } }),
        ]);
        var page = await front.WaitForOrderAsync(ids);
        Assert.All(pictures, picture => Assert.Contains(picture, page));

        await ChangeAsync(HttpMethod.Patch, "/api/media/" + pictures[0], new { rightsEnd = site.Now.AddMinutes(3) });
        await site.AdvanceAsync(TimeSpan.FromMinutes(3));
        await ChangeAsync(HttpMethod.Post, $"/api/media/{pictures[1]}/kill", new { reason = "No licence" });
        await ChangeAsync(HttpMethod.Post, $"/api/articles/{lender}/kill", new { reason = "Wrong" });
        foreach (var picture in pictures)
            await site.ExpectAsync("a page without " + picture, async () =>
                !(await front.GetPageAsync()).Contains(picture, StringComparison.Ordinal)
            );
        await front.WaitForOrderAsync(ids);
        await front.SendAsync("GET");
        foreach (var mediaId in pictures[1..])
        {
            var slots = new[] { new { articleId = ids[0], picture = new { mediaId } } };
            Assert.Equal(400, (await front.TryAsync("PUT /draft", new { slots })).Status);
        }
    }

    [Fact]
    public async Task The_pin_of_an_article_stays_above_the_slots_of_the_home_page()
    {
        var home = new TestFront(site, "home");
        var ids = await home.PublishAsync(3);
        try
        {
            await home.LaunchAsync(new { articleId = ids[2] }, new { articleId = ids[1] });
            await ChangeAsync(HttpMethod.Put, $"/api/articles/{ids[0]}/pin", new { place = 1 });
            var order = TestFront.ReadOrder(await home.WaitForOrderAsync(ids[0]));
            Assert.Equal([ids[0], ids[2], ids[1]], order.Where(ids.Contains));
            Assert.Equal("pin", (await home.SendAsync("GET"))["places.0.origin"]);
            using var editor = await NewsroomClient.CreateAsync(site);
            await editor.SubmitAsync("/newsroom/fronts/home", ("action", "unpin"), ("article", ids[0]));
            await site.ExpectAsync("the end of the pin", async () =>
                TestFront.ReadOrder(await home.GetPageAsync()).First(ids.Contains) == ids[2]
            );
        }
        finally
        {
            await site.Operator.DeleteAsync($"/api/articles/{ids[0]}/pin");
            await home.LaunchAsync();
        }
    }

    [Fact]
    public async Task A_renamed_section_keeps_its_front()
    {
        var ids = await front.PublishAsync(3);
        await front.LaunchAsync(new { articleId = ids[2] });
        var name = "new" + front.Section;
        await ChangeAsync(HttpMethod.Patch, "/api/site/sections/" + front.Section, new { name });
        var renamed = new TestFront(site, "section." + name);
        Assert.Equal(ids[2], (await renamed.SendAsync("GET"))["live.slots.0.articleId"]);
        await renamed.WaitForOrderAsync(ids[2], ids[0], ids[1]);
    }

    [Fact]
    public async Task Of_concurrent_changes_one_is_made_and_bad_input_changes_nothing()
    {
        var ids = await front.PublishAsync(4);
        var replies = await Task.WhenAll(
            ids.Select(articleId => front.TryAsync("PUT /draft", new { slots = new[] { new { articleId } } }, "1"))
        );
        Assert.Equal([200, 412, 412, 412], replies.Select(reply => reply.Status).Order());
        Assert.Equal(412, (await front.TryAsync("POST /launches", null, "1")).Status);
        Assert.Equal(428, (await front.TryAsync("POST /launches", null, "")).Status);
        var one = $$"""{"articleId":"{{ids[0]}}" """;
        foreach (
            var slots in new[]
            {
                "null",
                $"[{one}}},{one}}}]",
                """[{"articleId":"0123456789abcdef"}]""",
                """[{"article":"0123456789abcdef"}]""",
                """[{"headline":"Alone"}]""",
                $$"""[{{one}},"headline":"{{new string('x', 301)}}"}]""",
                $$"""[{{one}},"until":"2020-01-01T00:00:00Z"}]""",
                $$$"""[{{{one}}},"picture":{"mediaId":"../x"}}]""",
                $"[{string.Concat(Enumerable.Repeat("{},", 40))}{one}}}]",
            }
        )
            Assert.True((await front.TryAsync("PUT /draft", $$"""{"slots":{{slots}}}""")).Status == 400, slots);
        foreach (var order in new object[] { new { at = "2020-01-01T00:00Z" }, new { time = "2099-01-01T00:00Z" } })
            Assert.Equal(400, (await front.TryAsync("POST /launches", order)).Status);
        Assert.Equal(("2", null), ((await front.SendAsync("GET"))["version"], front.State["live"]));
        await front.SetDraftAsync(new { articleId = ids[0], headline = new string('x', 300) });
        foreach (var id in new[] { "section.nothing-here", "home.xx", "section.latest", "other" })
            Assert.Equal(404, (await new TestFront(site, id).TryAsync("POST /launches", null, "1")).Status);
    }

    [Fact]
    public async Task The_second_editor_gets_412_and_a_page_that_keeps_the_change()
    {
        var ids = await front.PublishAsync(3);
        using var first = await NewsroomClient.CreateAsync(site);
        using var second = await NewsroomClient.CreateAsync(site, sections: front.Section);
        await first.SubmitAsync(Editor, ("version", "1"), ("action", "add"), ("article", ids[2]));
        (string, string)[] edit =
        [
            ("action", "edit"),
            ("article", ids[2]),
            ("headline", "Mine <i>"),
            ("time", "2099-01-01T06:00"),
        ];
        foreach (
            var (fields, kept) in new ((string, string)[], string)[]
            {
                (edit, "value=\"Mine &lt;i&gt;\""),
                ([("action", "add"), ("article", ids[1])], $"name=\"article\" value=\"{ids[1]}\""),
                ([("action", "schedule"), ("time", "2099-02-03T04:05")], "value=\"2099-02-03T04:05\""),
                ([("action", "launch")], "Nothing was launched"),
            }
        )
        {
            using var late = await second.PostFormAsync(Editor, [("version", "1"), .. fields]);
            var page = await late.Content.ReadAsStringAsync();
            Assert.Equal(HttpStatusCode.PreconditionFailed, late.StatusCode);
            Assert.All([first.Name, kept], part => Assert.Contains(part, page));
        }
        await second.SubmitAsync(Editor, [("version", "2"), .. edit]);
        var state = await front.SendAsync("GET");
        Assert.Equal(("Mine <i>", null, null), (state["draft.0.headline"], state["draft.1"], state["live"]));
        Assert.Contains("Mine &lt;i&gt;", await second.GetPageAsync(Editor + "/preview"));
        Assert.Contains("front.changed", await site.Operator.GetStringAsync("/api/audit"));

        Assert.DoesNotContain("/newsroom/fronts/home", await second.GetPageAsync("/newsroom/fronts"));
        Assert.Contains(Editor, await second.GetPageAsync("/newsroom/fronts"));
        using var writer = await NewsroomClient.CreateAsync(site, "writer");
        using var stranger = await NewsroomClient.CreateAsync(site, sections: "sport");
        foreach (var (person, url) in new[] { (writer, Editor), (stranger, Editor), (second, "/newsroom/fronts/home") })
        {
            using var post = await person.PostFormAsync(url, ("version", "3"), ("action", "launch"));
            using var preview = await person.Http.GetAsync(url + "/preview");
            Assert.Equal((HttpStatusCode.Forbidden, HttpStatusCode.Forbidden), (post.StatusCode, preview.StatusCode));
        }
    }

    private async Task ChangeAsync(HttpMethod method, string url, object body)
    {
        var reply = await new TestStory(site).SendAsync($"{method} {url}", body);
        Assert.True(reply.Status < 300, $"{url}: {reply.Text}");
    }
}
