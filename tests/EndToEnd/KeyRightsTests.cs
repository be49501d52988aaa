using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>A key gets what was asked for and no more.</summary>
public abstract class KeyRightsTests(TestSite site)
{
    private const string SportKey = """{"scopes":["read","write","kill"],"sections":["Sport"]}""";
    private const string WriteKey = """{"label":"writer","scopes":["write"]}""";

    private readonly TestStory story = new(site);
    private readonly DateTimeOffset later = site.Now.AddHours(2);

    [Theory]
    [InlineData("""{"scopes":[]}""")]
    [InlineData("""{"scopes":["read"],"scope":["read"]}""")]
    [InlineData("""{"scopes":["read"],"section":["sport"]}""")]
    [InlineData("""{"scopes":["read"],"sections":[]}""")]
    [InlineData("""{"scopes":["read"],"sections":["sport",null]}""")]
    [InlineData("""{"scopes":["read"],"sections":["*"]}""")]
    [InlineData("""{"sections":["sport"],"scopes":["operate"]}""")]
    public async Task An_unclear_request_creates_no_key(string settings) =>
        Assert.Equal(400, (await story.SendAsync("POST /api/keys", settings)).Status);

    [Fact]
    public async Task The_tool_creates_a_key_only_with_scopes_and_limits_it_to_sections()
    {
        Assert.Contains("with --scope", (await CommandLine.RunAsync(site, "keys", "add", "all")).Output);
        string[] rights = ["--scope", "read", "write", "--section", "news/local", "ورزش"];
        var (_, output) = await CommandLine.RunAsync(site, ["keys", "add", "local", .. rights]);
        Assert.Contains("Sections: news/local, ورزش.", output);
        var header = "Authorization: Bearer " + output.Split('\n')[0].Trim();
        Assert.Equal(403, (await story.PostAsync(new { section = "News" }, header)).Status);
        Assert.Equal(202, (await story.PostAsync(new { section = "News / Local" }, header)).Status);
        Assert.Equal(200, (await story.SendAsync("PATCH", new { section = "ورزش" }, header)).Status);
        Assert.Contains(story.Id, (await story.SendAsync("GET /api/export", null, header)).Text);
    }

    [Fact, Trait("level", "quick")]
    public async Task No_endpoint_of_another_sections_article_is_open()
    {
        var key = await CreateKeyAsync(SportKey);
        await story.PostAsync(new { section = "Sports cars" });
        // The first request builds the description, which can outlast the gateway's time-out on a busy machine.
        var paths = await Poll.ForAsync(
            "the API's description",
            async () => JsonNode.Parse(await site.GetTextAsync("/api/openapi.json"))!["paths"]?.AsObject(),
            TimeSpan.FromMinutes(2)
        );
        var lines = (
            from path in paths
            where path.Key.StartsWith("/api/articles/{id}", StringComparison.Ordinal)
            from method in path.Value!.AsObject()
            select $"{method.Key.ToUpperInvariant()} {path.Key.Replace("{id}", story.Id, StringComparison.Ordinal)}"
        ).ToList();
        Assert.True(lines.Count > 20);
        foreach (var line in lines.Concat(["GET /api/keys", $"POST /api/media/{new string('e', 32)}/kill"]))
            Assert.Equal((line, 403), (line, (await story.SendAsync(line, null, key)).Status));
    }

    [Fact]
    public async Task A_key_lists_exports_and_kills_in_its_sections_and_their_subsections()
    {
        var (key, other) = (await CreateKeyAsync(SportKey), new TestStory(site));
        await other.PostAsync();
        await story.PostAsync(new { section = "Sport / Rowing", kind = "Live" }, key);
        foreach (var line in new[] { "GET /api/articles?limit=500", "GET /api/export" })
        {
            var listed = (await story.SendAsync(line, null, key)).Text;
            Assert.Contains(story.Marker, listed);
            Assert.DoesNotContain(other.Marker, listed);
        }
        Assert.Equal(201, (await story.SendAsync("POST /posts", new { body = "They are off." }, key)).Status);
        Assert.Equal(403, (await story.SendAsync("PUT /pin", new { place = 1 }, key)).Status);
        await story.SendAsync("DELETE", null, key);
        Assert.Equal("killed", (await story.SendAsync("GET", null, key))["state"]);
    }

    [Fact]
    public async Task An_article_cannot_be_moved_out_now_or_by_a_plan()
    {
        var key = await CreateKeyAsync(SportKey);
        await story.PostAsync(new { section = "Sport" }, key);
        Assert.Equal(403, (await story.PostAsync(null, key)).Status);
        Assert.Equal(403, (await story.SendAsync("PATCH", """{"section":null}""", key)).Status);
        Assert.Equal(403, (await story.SendAsync("PUT", story.Create(new { embargo = later }), key)).Status);
        var move = new { section = "News", time = later };
        Assert.Equal(403, (await story.SendAsync("POST /plans", move, key)).Status);

        var plan = (await story.SendAsync("POST /plans", move))["plan"];
        Assert.Equal(403, (await story.SendAsync($"DELETE /plans/{plan}", null, key)).Status);
        var back = new { section = "Sport", time = later.AddHours(1) };
        Assert.Equal(403, (await story.SendAsync("POST /plans", back, key)).Status);
        Assert.Equal(200, (await story.SendAsync("POST /plans", back with { time = later.AddHours(-1) }, key)).Status);
        Assert.Equal(200, (await story.SendAsync("PATCH", new { headline = "Won" }, key)).Status);
    }

    [Fact]
    public async Task A_proposal_that_moves_the_article_out_cannot_be_taken()
    {
        var (key, source) = (await CreateKeyAsync(SportKey), new { name = "Agency" });
        await story.PostAsync(new { section = "Sport", source });
        await story.SendAsync("PATCH", new { urgency = 3 }, key);
        await story.PostAsync(
            new
            {
                section = "News",
                headline = "Moved",
                source,
            }
        );
        await story.ReadAsync();
        var take = $"POST /proposals/{(await story.SendAsync("GET /proposals"))["0.id"]}/take";
        Assert.Equal(403, (await story.SendAsync(take, null, key)).Status);
        Assert.Equal(204, (await story.SendAsync(take)).Status);
    }

    [Fact]
    public async Task Another_sections_article_is_not_taken_over_by_its_guid()
    {
        var key = await CreateKeyAsync(SportKey);
        await story.SendWireAsync();
        var mine = story.Create(new { section = "Sport" });
        Assert.Equal(403, (await story.PostAsync(mine, key)).Status);
        Assert.Equal("403", (await story.SendAsync("POST /api/articles", mine, key, "application/x-ndjson"))["status"]);
        var kill = new
        {
            uri = story.Marker,
            type = "text",
            pubstatus = "canceled",
        };
        Assert.Equal(403, (await story.SendAsync("POST /api/documents", kill, key)).Status);
        Assert.Equal("1", (await story.ReadAsync())["version"]);

        await story.SendAsync("PATCH", new { section = "Sport" });
        Assert.Equal(202, (await story.SendAsync("POST /api/documents", kill, key)).Status);
        Assert.Equal("withdrawn", (await story.ReadAsync())["state"]);
    }

    [Theory]
    [InlineData("News", false)]
    [InlineData("Sport", true)]
    public async Task A_copy_joins_only_an_article_of_the_keys_sections(string section, bool isJoined)
    {
        var (copy, address) = (new TestStory(site), $"https://courier.example/{story.Marker}");
        await story.PostAsync(new { section, source = new { name = "Courier", address } });
        await story.ReadAsync();
        await copy.PostAsync(
            story.Create(
                new
                {
                    guid = copy.Marker,
                    section = "Sport",
                    source = new { name = "Herald", address },
                }
            ),
            await CreateKeyAsync(SportKey)
        );
        Assert.Equal(isJoined ? story.Id : null, (await copy.ReadAsync())["partOf"]);
    }

    [Fact]
    public async Task A_key_without_read_is_told_no_embargoed_words()
    {
        var key = await CreateKeyAsync(WriteKey);
        await story.PostAsync(
            new
            {
                embargo = later,
                note = story.Marker,
                notes = new[] { new { text = story.Marker } },
            }
        );
        (string, object)[] changes =
        [
            ("PATCH", "{}"),
            ("POST /notes", new { text = "A name was wrong." }),
            ("POST /plans", new { urgency = 2, time = later }),
            (
                "PUT",
                new
                {
                    headline = "Other",
                    body = "Other words.",
                    embargo = later,
                }
            ),
        ];
        foreach (var (line, body) in changes)
        {
            var reply = await story.SendAsync(line, body, key);
            Assert.Equal((200, story.Id), (reply.Status, reply["article.id"]));
            Assert.DoesNotContain(story.Marker[..9], reply.Text);
        }
    }

    [Fact]
    public async Task A_key_without_read_gets_a_public_article_but_not_the_desks_reasons()
    {
        var key = await CreateKeyAsync(WriteKey);
        await story.PostAsync(new { note = "The lawyer has doubts" });
        var same = await story.SendAsync("PATCH", "{}", key);
        Assert.Equal((story.Body, null, null), (same["article.body"], same["by"], same["note"]));
        var own = await story.SendAsync("PATCH", new { urgency = 4, note = "Mine" }, key);
        Assert.Equal(("writer", "Mine"), (own["by"], own["note"]));
    }

    [Fact]
    public async Task A_key_without_read_gets_a_post_only_while_readers_do()
    {
        var key = await CreateKeyAsync(WriteKey);
        await story.PostAsync(new { kind = "Live" });
        var first = (await story.SendAsync("POST /posts", new { body = story.Marker }))["id"];
        var second = (await story.SendAsync("POST /posts", new { body = story.Marker }))["id"];
        Assert.Contains(story.Marker, (await story.SendAsync($"PATCH /posts/{first}", "{}", key))["body"]);
        Assert.Equal("", (await story.SendAsync($"DELETE /posts/{first}", null, key))["body"]);
        await story.SendAsync("PATCH", new { status = "Withdrawn" });
        Assert.Equal("", (await story.SendAsync($"PATCH /posts/{second}", "{}", key))["body"]);
    }

    [Fact]
    public async Task JSON_is_accepted_with_the_default_content_type_of_curl()
    {
        const string Form = "application/x-www-form-urlencoded";
        await story.PostAsync();
        Assert.Equal(
            "a=b&c+d",
            (await story.SendAsync("PATCH", new { headline = "a=b&c+d" }, type: Form))["article.headline"]
        );
        Assert.Equal(202, (await story.SendAsync("POST /api/articles", story.Create(), type: Form)).Status);
        Assert.Equal(400, (await story.SendAsync("POST /api/keys", "scopes=read", type: Form)).Status);
    }

    // Returns the header that sends the key.
    private async Task<string> CreateKeyAsync(string settings) =>
        "Authorization: Bearer " + (await story.SendAsync("POST /api/keys", settings))["key"];
}
