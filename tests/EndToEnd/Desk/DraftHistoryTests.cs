using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Desk;

/// <summary>The earlier texts of a draft.</summary>
public sealed class DraftHistoryTests(OneProcessSite site)
{
    private const string Story = "<p>The council has put off its vote on the harbour until the spring.</p>";

    private string path = "";
    private int version;

    [Fact, Trait("level", "quick")]
    public async Task A_text_that_a_colleague_has_overwritten_is_restored_and_so_is_theirs()
    {
        using var ada = await CreateAsync("Ada");
        using var ben = await NewsroomClient.CreateAsync(site, "writer", name: "Ben");
        await TypeAsync(ada, Story);
        await TypeAsync(ben, "<p>x</p>");

        var list = await SendAsync(site, $"GET {path}/versions");
        Assert.Equal(
            ("1", "Ada", null),
            (list["versions.0.version"], list["versions.0.authors.0"], list["versions.1"])
        );
        Assert.Contains("harbour", (await SendAsync(site, $"GET {path}/versions/1"))["difference.text"]);
        Assert.Contains("<ins>", await ben.GetPageAsync(path.Replace("/api", "/newsroom") + "/versions?version=1"));

        Assert.Equal(Story, (await SendAsync(site, $"POST {path}/versions/1/restore"))["article.body"]);
        Assert.Equal("<p>x</p>", (await SendAsync(site, $"POST {path}/versions/2/restore"))["article.body"]);
    }

    [Fact]
    public async Task Typing_keeps_a_version_after_five_minutes_and_before_a_deletion_but_not_for_a_slip()
    {
        using var ada = await CreateAsync("Ada");
        await TypeAsync(ada, "<p>The cuon</p>");
        await TypeAsync(ada, "<p>The coun</p>");
        await TypeAsync(ada, Story);
        Assert.Empty(await ListAsync());

        await site.AdvanceAsync(TimeSpan.FromMinutes(5));
        await TypeAsync(ada, Story + "<p>More.</p>");
        await TypeAsync(ada, "<p>More.</p>");
        Assert.Equal([4, 3], await ListAsync());
    }

    [Fact]
    public async Task Two_people_who_only_add_words_make_one_version_and_a_removed_word_another()
    {
        using var ada = await CreateAsync("Ada");
        using var ben = await NewsroomClient.CreateAsync(site, name: "Ben");
        var text = "Start";
        foreach (var person in new[] { ada, ben, ada, ben })
            await TypeAsync(person, text += " word");
        Assert.Equal([1], await ListAsync());
        await TypeAsync(ada, text[..^5]);
        Assert.Equal([4, 1], await ListAsync());
    }

    [Fact]
    public async Task Versions_are_listed_in_pages()
    {
        path =
            "/api/drafts/"
            + (await SendAsync(site, "POST /api/drafts", new { article = new { headline = "0" } }))["id"];
        for (var number = 1; number <= 52; number++)
            await SendAsync(site, $"PUT {path}/article", new { headline = $"{number}" });
        Assert.Equal("2", (await SendAsync(site, $"GET {path}/versions"))["next"]);
        Assert.Equal([1, 0], await ListAsync("?before=2"));
        Assert.Empty(await ListAsync("?before=0"));
    }

    [Fact]
    public async Task Versions_are_closed_to_other_sections_and_a_reading_key_cannot_restore()
    {
        using var ada = await CreateAsync("Ada");
        await TypeAsync(ada, Story);
        await TypeAsync(ada, "<p>x</p>");
        var sport = await CreateKeyAsync(site, new { scopes = "read write".Split(), sections = "Sport".Split() });
        var reader = await CreateKeyAsync(site, new { scopes = "read".Split() });

        foreach (
            var line in new[]
            {
                $"GET {path}/versions",
                $"GET {path}/versions/1",
                $"POST {path}/versions/1/restore",
                $"POST {path}/copy",
            }
        )
            Assert.Equal(403, (await SendAsync(site, line, null, sport)).Status);
        Assert.Equal(200, (await SendAsync(site, $"GET {path}/versions/1", null, reader)).Status);
        Assert.Equal(403, (await SendAsync(site, $"POST {path}/versions/1/restore", null, reader)).Status);
        Assert.Equal(404, (await SendAsync(site, $"POST {path}/versions/7/restore")).Status);
    }

    [Theory]
    [InlineData("erasure")]
    [InlineData("deletion")]
    [InlineData("retention")]
    public async Task Versions_are_backed_up_until_they_end(string end)
    {
        await using var own = new OneProcessSite();
        await own.InitializeAsync();
        var story = new TestStory(own);
        path = "/api/drafts/" + (await SendAsync(own, "POST /api/drafts", new { article = story.Create() }))["id"];
        await SendAsync(own, $"PUT {path}/article", new { headline = "Other", body = Story });
        Assert.Contains(story.Marker, (await SendAsync(own, "GET /api/backup/newsroom-draftVersions")).Text);

        if (end == "erasure")
        {
            var id = (await SendAsync(own, $"POST {path}/publish"))["articleId"];
            await SendAsync(own, $"POST /api/articles/{id}/kill");
            await own.SettleAsync();
            await SendAsync(own, $"POST /api/articles/{id}/erase");
        }
        else if (end == "deletion")
        {
            await SendAsync(own, $"PATCH {path}", new { state = "Binned" });
            await SendAsync(own, $"DELETE {path}");
        }
        else
            await own.AdvanceAsync(TimeSpan.FromDays(91));

        Assert.DoesNotContain(story.Marker, (await SendAsync(own, "GET /api/backup/newsroom-draftVersions")).Text);
    }

    private async Task<NewsroomClient> CreateAsync(string name)
    {
        var person = await NewsroomClient.CreateAsync(site, name: name);
        path = "/api/drafts/" + (await person.PostJsonAsync("/newsroom/api/drafts", new { }))["id"];
        return person;
    }

    private Task<JsonNode> TypeAsync(NewsroomClient person, string body) =>
        person.PostJsonAsync(
            $"/newsroom{path}/sync",
            new
            {
                version = version++,
                tab = "one",
                save = new
                {
                    steps = "[]",
                    document = "{}",
                    article = new { body },
                },
            }
        );

    private async Task<IEnumerable<int>> ListAsync(string query = "") =>
        JsonNode.Parse((await SendAsync(site, $"GET {path}/versions{query}")).Text)!["versions"]!
            .AsArray()
            .Select(one => (int)one!["version"]!);
}
