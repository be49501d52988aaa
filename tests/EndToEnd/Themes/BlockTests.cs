using AngleSharp.Html.Parser;
using Broadsheet.Localization;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Urls;
using Broadsheet.Themes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Themes;

/// <summary>Blocks and a theme's lists, on cached pages that only their own tags can evict.</summary>
public abstract class BlockTests(TestSite site) : IAsyncLifetime
{
    private readonly TestFront front = new(site);
    private readonly TestFront town = new(site);

    private string Name => town.Section;

    public async ValueTask InitializeAsync()
    {
        await CallAsync("POST /api/site/themes/broadsheet/activate");
        await CallAsync("PATCH /api/site/settings", new { accounts = true });
        await front.PublishAsync(3);
    }

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return ValueTask.CompletedTask;
    }

    [Theory]
    [InlineData("section")]
    [InlineData("topic")]
    [InlineData("author")]
    [InlineData("kind")]
    [InlineData("chosen")]
    public async Task A_block_follows_a_correction_a_restriction_an_embargo_and_a_kill(string source)
    {
        var kind = source == "kind" ? "Analysis" : null;
        var first = await PostAsync("First", 2, kind);
        var held = await PostAsync("Held", 1, kind, site.Now.AddDays(1));
        object block = source switch
        {
            "chosen" => new { source, articleIds = new[] { held, first } },
            "kind" => new { source, name = "analysis" },
            _ => new { source, name = Name },
        };
        await LaunchAsync(block);
        await ExpectAsync(".block h3", "First");

        await CallAsync($"PATCH /api/articles/{first}", new { headline = "Corrected" });
        await ExpectAsync(".block h3", "Corrected");
        await CallAsync($"PATCH /api/articles/{first}", new { restrictedTo = "members" });
        await site.ExpectTextAsync(front.State["path"]!, TextLibrary.BuiltIn.Open(TextSet.Readers)["membersOnly"]);
        await CallAsync($"PATCH /api/articles/{held}", new { embargo = (string?)null });
        await ExpectAsync(".block h3", "Held|Corrected");
        await CallAsync($"POST /api/articles/{first}/kill", new { reason = "Wrong" });
        await ExpectAsync(".block h3", "Held");
        await CallAsync($"POST /api/articles/{held}/kill", new { reason = "Wrong" });
        await ExpectAsync(".block", "");

        await CallAsync($"POST /api/articles/{held}/erase", new { });
        Assert.DoesNotContain(held, (await front.SendAsync("GET")).Text);
    }

    [Fact]
    public async Task A_block_follows_its_section_through_a_rename_and_a_merge()
    {
        var other = new TestFront(site);
        await other.PublishAsync(1);
        await PostAsync("First", 5);
        await LaunchAsync(new { source = "section", name = Name });
        await ExpectAsync(".block :is(h2, h3)", $"{Name}|First");

        await CallAsync($"PATCH /api/site/sections/{Name}", new { name = Name + "x" });
        await ExpectAsync(".block :is(h2, h3)", $"{Name}x|First");
        await site.SettleAsync();
        await CallAsync($"POST /api/site/sections/{Name}x/merge", new { into = other.Section });
        await ExpectAsync(".block :is(h2, h3)", $"{other.Section}|Story 0|First");
        Assert.Equal(other.Section, (await front.SendAsync("GET"))["live.blocks.0.name"]);
    }

    [Fact]
    public async Task Blocks_skip_what_stands_above_and_survive_a_program_that_knows_only_slots()
    {
        var ids = await town.PublishAsync(10);
        var block = new
        {
            source = "section",
            name = Name,
            title = "<b>",
        };
        await LaunchAsync(block, block, block, block);

        await front.LaunchAsync(new { articleId = ids[1] });

        await ExpectAsync(
            ".block :is(h2, h3)",
            "<b>|Story 0|Story 2|Story 3|Story 4|<b>|Story 5|Story 6|Story 7|Story 8|<b>|Story 9"
        );
        Assert.Equal("0", front.State["shownBlocks.3.count"]);
        Assert.NotNull((await front.SendAsync("POST /draft/undo"))["blocks.3"]);
        Assert.Null((await front.SendAsync("POST /draft/undo"))["blocks.0"]);
    }

    [Fact]
    public async Task A_home_page_stays_automatic_while_all_its_blocks_are_empty()
    {
        await town.PublishAsync(20);
        await site.SettleAsync();
        var automatic = TestFront.ReadOrder(await site.GetTextAsync("/"));
        var home = new TestFront(site, "home");
        await home.SendAsync("GET");

        await home.SendAsync("PUT /draft", """{"blocks":[{"source":"topic","name":"Nothing yet"}]}""");

        Assert.Equal(automatic, TestFront.ReadOrder((await home.SendAsync("GET /preview"))["html"]!));
    }

    [Fact]
    public async Task A_hidden_topic_fills_a_block_without_its_name()
    {
        await PostAsync("First", 1);
        await LaunchAsync(new { source = "topic", name = Name });
        await ExpectAsync(".block :is(h2, h3)", $"{Name}|First");

        await CallAsync($"PATCH /api/site/topics/{Name}", new { isHidden = true });

        await ExpectAsync(".block :is(h2, h3)", "First");
    }

    [Fact]
    public async Task The_form_a_channel_and_the_sponsor_stand_once_in_their_blocks()
    {
        var channel = new
        {
            id = "tv",
            name = "TV",
            streams = new[] { "https://tv.example/live.m3u8" },
        };
        await CallAsync("PATCH /api/site/settings", new { notifications = true, channels = new[] { channel } });
        await CallAsync(
            "POST /api/site/sponsors",
            new
            {
                name = "Dairy",
                url = "https://dairy.example/",
                slots = new[] { "Front" },
                sections = new[] { front.Section },
            }
        );

        await LaunchAsync(
            new { source = "signup", title = "A" },
            new
            {
                source = "channel",
                name = "tv",
                title = "B",
            },
            new { source = "sponsor", title = "C" }
        );

        await ExpectAsync(".widget > h2", "A|B|C");
        await ExpectAsync(":is(.signup, .sponsor):not(.widget *)", "");
    }

    [Fact]
    public async Task A_wrong_block_is_rejected_with_its_field()
    {
        var cases = new Dictionary<string, string>
        {
            ["{}"] = "source",
            ["""{"source":"next"}"""] = "source",
            ["""{"source":"signup"},{"source":"signup"}"""] = "source",
            ["""{"source":"section"}"""] = "name",
            ["""{"source":"kind","name":"poem"}"""] = "name",
            ["""{"source":"channel","name":"none"}"""] = "name",
            ["""{"source":"latest","count":13}"""] = "count",
            ["""{"source":"latest","layout":"spiral"}"""] = "layout",
            ["""{"source":"chosen","articleIds":[null]}"""] = "articleIds",
            ["""{"source":"chosen","table":1}"""] = "table",
            ["""{"source":"latest","table":1}"""] = "table",
        };
        foreach (var (block, field) in cases)
        {
            var reply = await front.TryAsync("PUT /draft", $$"""{"blocks":[{{block}}]}""");
            Assert.Equal(400, reply.Status);
            Assert.Contains("]." + field, reply["detail"]);
        }
    }

    [Fact]
    public async Task A_themes_lists_follow_their_stories_and_a_new_one_leaves_older_pages_cached()
    {
        var files = new Dictionary<string, byte[]>
        {
            ["theme.json"] =
                """
                {"name":"Lists","version":"1","contract":1,"lists":{"more":{"source":"author","count":2},
                 "previous":{"source":"previous"},"next":{"source":"next"}}}
                """u8.ToArray(),
            ["partials/footer.liquid"] =
                """
                {% for card in theme.lists.more.cards %}<i class="more">{{ card.labelled_headline }}</i>{% endfor %}
                <i class="near">{{ theme.lists.previous.cards.first.labelled_headline }}</i>
                <i class="near">{{ theme.lists.next.cards.first.labelled_headline }}</i>
                """u8.ToArray(),
        };
        var theme = await CallAsync("POST /api/site/themes", ThemeZip.Write(files));
        await CallAsync($"POST /api/site/themes/{theme["id"]}/activate");
        var ids = new List<string>();
        foreach (var letter in "ABCDEF")
            ids.Add(await PostAsync($"{letter}", 100 + letter));
        var newest = await site.WaitForPathAsync(ids[0]);
        var old = await site.WaitForPathAsync(ids[4]);
        await site.SettleAsync();
        // With MongoDB, a new section takes seconds to reach the navigation. Until then its stories evict all pages.
        await Poll.UntilAsync("the section in the navigation", async () =>
            (await front.SendAsync("GET /preview"))["html"]!.Contains($"href=\"/{Name}\"", StringComparison.Ordinal)
        );
        await ExpectAsync("i.more", "B|C", newest);
        await ExpectAsync("i.more, i.near", "A|B|F|D", old);

        var held = await PostAsync("Held", 50, embargo: site.Now.AddDays(1));
        await CallAsync($"PATCH /api/articles/{held}", new { embargo = (string?)null });
        await ExpectAsync("i.more", "Held|B", newest);
        using var cached = await site.Reader.GetAsync(old);
        Assert.Equal(["hit"], cached.Headers.GetValues("X-Cache"));

        await CallAsync($"PATCH /api/articles/{ids[0]}", new { headline = "Corrected" });
        await ExpectAsync("i.more", "Held|Corrected", old);
        await CallAsync($"POST /api/articles/{ids[3]}/kill", new { reason = "Wrong" });
        await ExpectAsync("i.near", "F|C", old);
    }

    [Fact]
    public async Task A_table_block_follows_an_embargo_a_correction_a_restriction_a_retraction_and_a_kill()
    {
        const string Body = "<table><tr><td>Other<td>1</table><table data-chart='bars'><tr><td>Harker<td>1,204</table>";
        const string Figure = ".front-table .chart-value";
        var id = await town.PostAsync(new { body = Body, embargo = site.Now.AddDays(1) });
        await LaunchAsync(
            new
            {
                source = "chosen",
                articleIds = new[] { id },
                table = 2,
            }
        );
        await site.SettleAsync();
        Assert.DoesNotContain("Harker", await front.GetPageAsync());

        await ChangeAsync(new { embargo = (string?)null }, "1,204");
        await ChangeAsync(new { body = Body.Replace("1,204", "1,240") }, "1,240");
        await ChangeAsync(new { restrictedTo = "members" }, "");
        await ChangeAsync(new { restrictedTo = Array.Empty<string>() }, "1,240");
        await ChangeAsync(new { notes = new[] { new { kind = "Retraction", text = "Wrong" } } }, "");
        await ChangeAsync(new { notes = Array.Empty<string>() }, "1,240");
        await CallAsync($"POST /api/articles/{id}/kill", new { reason = "Wrong" });
        await ExpectAsync(Figure, "");
        await CallAsync($"POST /api/articles/{id}/erase", new { });
        Assert.Null((await front.SendAsync("GET"))["live.blocks.0"]);

        async Task ChangeAsync(object patch, string figure)
        {
            await CallAsync($"PATCH /api/articles/{id}", patch);
            await ExpectAsync(Figure, figure);
        }
    }

    [Fact]
    public async Task Picked_stories_win_over_the_automatic_top_and_the_blocks_above()
    {
        var ids = await town.PublishAsync(3);
        var newest = await front.PostAsync(new { headline = "Newest" });
        await site.WaitForPathAsync(newest);

        await LaunchAsync(
            new { source = "section", name = Name },
            new { source = "chosen", articleIds = new[] { ids[1], newest } }
        );

        await ExpectAsync(".placed h3", "Story 0|Story 2|Story 1|Newest");
    }

    [Fact]
    public async Task A_shape_groups_its_links_and_ends_with_its_story()
    {
        var held = await PostAsync("Held", 3, embargo: site.Now.AddDays(1));
        var second = await PostAsync("Second", 2);
        var lead = await town.PostAsync(new { headline = "Lead", relatedIds = new[] { held } });
        await front.LaunchAsync(new { articleId = lead, shape = "package" }, new { articleId = second });
        await ExpectAsync(".front-package :is(h2, h3)", "Lead|Second");
        await CallAsync($"PATCH /api/articles/{held}", new { embargo = (string?)null });
        await ExpectAsync(".front-package :is(h2, h3)", "Lead|Second|Held");

        await front.LaunchAsync(new { articleId = lead, shape = "banner" }, new { articleId = second });
        await ExpectAsync(".front-banner :is(h2, h3)", "Lead|Held");
        await front.SendAsync($"POST /launches/{front.State["live.number"]}/undo");
        await ExpectAsync(".front-package h2", "Lead");

        await CallAsync($"POST /api/articles/{lead}/kill", new { reason = "Wrong" });
        await ExpectAsync(".front-splash", "");
        await front.WaitForOrderAsync(second);
    }

    [Fact]
    public async Task A_theme_without_shapes_shows_the_stories_in_their_order()
    {
        var files = new Dictionary<string, byte[]>
        {
            ["theme.json"] = """{"name":"Plain","version":"1","contract":1}"""u8.ToArray(),
            ["templates/list.liquid"] =
                """
                {{ list.content }}{% for card in list.cards %}<h3>{{ card.labelled_headline }}</h3>{% endfor %}
                {{ list.pagination }}
                """u8.ToArray(),
        };
        var theme = await CallAsync("POST /api/site/themes", ThemeZip.Write(files));
        await CallAsync($"POST /api/site/themes/{theme["id"]}/activate");

        await front.LaunchAsync(new { articleId = await PostAsync("Lead", 1), shape = "banner" });

        await ExpectAsync("main h3", "Lead|Story 0|Story 1|Story 2");
        Assert.Equal("false", (await front.SendAsync("GET"))["hasShapes"]);
    }

    [Fact]
    public async Task A_card_follows_its_live_blog_and_a_post_leaves_other_pages_cached()
    {
        var blog = await front.PostAsync(new { kind = "Live" });
        await site.WaitForPathAsync(await PostAsync("Other", 1));
        await site.WaitForPathAsync(blog);
        await CallAsync($"POST /api/articles/{blog}/posts", new { body = "<p>Polls close</p>" });
        await ExpectAsync(".card-posts span", "Polls close");
        await site.SettleAsync();
        await Poll.UntilAsync("the other section in the cache", () => IsCachedAsync("/" + Name));

        var post = await CallAsync(
            $"POST /api/articles/{blog}/posts",
            new
            {
                headline = "Quist wins",
                body = "<p>By 91.</p>",
                isKeyEvent = true,
            }
        );
        await ExpectAsync(".card-posts span", "Quist wins");
        Assert.True(await IsCachedAsync("/" + Name));
        await CallAsync($"DELETE /api/articles/{blog}/posts/{post["id"]}");
        await ExpectAsync(".card-posts span", "Polls close");

        async Task<bool> IsCachedAsync(string path)
        {
            using var response = await site.Reader.GetAsync(path);
            return response.Headers.GetValues("X-Cache").Single() == "hit";
        }
    }

    [Fact]
    public async Task An_article_lists_its_named_stories_first_once_they_are_public()
    {
        var held = await PostAsync("Held", 3, embargo: site.Now.AddDays(1));
        var named = await PostAsync("Named", 2);
        var path = await site.WaitForPathAsync(await town.PostAsync(new { relatedIds = new[] { held, named } }));
        await ExpectAsync(".related .card:first-child h3", "Named", path);
        using var response = await site.Reader.GetAsync(path);
        Assert.DoesNotContain(held, response.Headers + await response.Content.ReadAsStringAsync());

        await CallAsync($"PATCH /api/articles/{held}", new { embargo = (string?)null });

        await ExpectAsync(".related .card:nth-child(-n + 2) h3", "Held|Named", path);
    }

    private Task<string> PostAsync(
        string headline,
        int ageHours,
        string? kind = null,
        DateTimeOffset? embargo = null
    ) =>
        town.PostAsync(
            new
            {
                headline,
                kind,
                embargo,
                firstPublished = site.Now.AddHours(-ageHours),
                topics = new[] { Name },
                bylines = new[] { Name },
            }
        );

    private async Task LaunchAsync(params object[] blocks)
    {
        await front.SendAsync("PUT /draft", new { blocks });
        await front.SendAsync("POST /launches");
    }

    private async Task<TestStory.Reply> CallAsync(string line, object? body = null)
    {
        var reply = await ApiCall.SendAsync(site, line, body);
        Assert.True(reply.Status < 300, $"{line}: {reply.Text}");
        return reply;
    }

    private Task ExpectAsync(string selector, string texts, string? path = null) =>
        site.ExpectAsync($"“{texts}” in {selector}", async () =>
        {
            var page = await new HtmlParser().ParseDocumentAsync(await site.GetTextAsync(path ?? front.State["path"]!));
            return string.Join('|', page.QuerySelectorAll(selector).Select(one => one.TextContent)) == texts;
        });
}
