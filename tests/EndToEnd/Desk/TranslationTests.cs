using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Desk;

/// <summary>A translation is linked to its original, and flagged when that changes.</summary>
public sealed class TranslationTests(TranslationTests.BilingualSite fixture)
    : IClassFixture<TranslationTests.BilingualSite>
{
    private readonly OneProcessSite site = fixture.Site;
    private readonly TestStory story = new(fixture.Site);

    [Fact, Trait("level", "quick")]
    public async Task One_action_makes_one_draft_whose_page_and_the_original_link_to_each_other()
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        var draft = await TranslateAsync();
        Assert.Equal(draft.Id, (await TestDraft.CreateAsync(site, Order("es"))).Id);
        Assert.Equal(400, (await SendAsync(site, "POST /api/drafts", Order("en"))).Status);
        Assert.Contains(story.Marker[..9], await editor.GetPageAsync($"/newsroom/api/drafts/{draft.Id}/original"));

        var id = (await draft.PublishAsync())["articleId"]!;

        Assert.Matches($"hreflang=\"es\" href=\"[^\"]*/es/[^\"]*{id}", await site.GetArticlePageAsync(story.Id));
        Assert.Matches($"hreflang=\"en\" href=\"[^\"]*{story.Id}", await site.GetArticlePageAsync(id));
        Assert.Null((await SendAsync(site, $"GET /api/articles/{id}"))["originalChange"]);
        Assert.Equal(draft.Id, (await TestDraft.CreateAsync(site, Order("es"))).Id);
        Assert.Contains(id, await editor.GetPageAsync($"/newsroom/articles/{story.Id}/kill"));
    }

    [Theory]
    [InlineData("PATCH", """{"headline":"Other words"}""", "corrected")]
    [InlineData("POST /notes", """{"kind":"Correction","text":"It was wrong."}""", "corrected")]
    [InlineData("PATCH", """{"status":"Withdrawn"}""", "withdrawn")]
    [InlineData("POST /kill", """{"reason":"Libel"}""", "killed")]
    [InlineData("PATCH", """{"keyPoints":["Two hurt"]}""", "corrected")]
    [InlineData("PATCH", """{"videos":[{"address":"https://video.example/blurred.mp4"}]}""", "corrected")]
    [InlineData("PATCH", """{"topics":["Bins"]}""", null)]
    public async Task A_change_of_the_original_flags_the_translation(string line, string change, string? flag)
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        var id = (await (await TranslateAsync()).PublishAsync())["articleId"]!;

        await story.SendAsync(line, change);

        await site.SettleAsync();
        Assert.Equal(flag, (await SendAsync(site, $"GET /api/articles/{id}"))["originalChange"]);
        // A killed translation is off the site, so nobody needs to update it.
        Assert.Equal(
            flag is not (null or "killed"),
            (await editor.GetPageAsync("/newsroom?view=outdated")).Contains(id)
        );
    }

    [Fact]
    public async Task The_flag_ends_when_the_translation_names_the_current_version()
    {
        var draft = await TranslateAsync();
        var id = (await draft.PublishAsync())["articleId"]!;
        var version = int.Parse((await story.SendAsync("PATCH", new { headline = "Other" }))["article.version"]!, null);

        await draft.EditAsync("translationOf", new JsonObject { ["id"] = story.Id, ["version"] = version });
        await draft.PublishAsync();

        Assert.Null((await SendAsync(site, $"GET /api/articles/{id}"))["originalChange"]);
    }

    [Fact]
    public async Task A_kill_takes_the_published_translation_down_and_reports_it_and_a_revival_brings_it_back()
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        var id = (await (await TranslateAsync()).PublishAsync())["articleId"]!;
        var path = (await SendAsync(site, $"GET /api/articles/{id}"))["path"]!;

        await story.SendAsync("POST /kill", new { kind = "Legal" });
        await site.SettleAsync();
        Assert.Equal(451, await GetStatusAsync(site, path));
        Assert.Equal("done", (string?)(await ReadTargetAsync())["state"]);
        Assert.Contains($"/newsroom/articles/{id}", await editor.GetPageAsync($"/newsroom/articles/{story.Id}/kill"));

        await SendAsync(site, $"POST /api/articles/{id}/revive", new { });
        await site.SettleAsync();
        Assert.True((bool?)(await ReadTargetAsync())["needsPerson"]);
        Assert.Equal("false", (await story.SendAsync("GET /kill"))["isComplete"]);

        await story.SendAsync("POST /kill", new { kind = "Legal" });
        await story.SendAsync("POST /revive", new { });
        await site.SettleAsync();
        Assert.Equal(200, await GetStatusAsync(site, path));

        async Task<JsonNode> ReadTargetAsync()
        {
            var targets = JsonNode.Parse((await story.SendAsync("GET /kill")).Text)!["targets"]!.AsArray();
            return Assert.Single(targets, target => (string?)target!["articleId"] == id)!;
        }
    }

    [Fact]
    public async Task An_unpublished_translation_is_held_by_a_kill_and_deleted_by_an_erasure()
    {
        var draft = await TranslateAsync();

        await story.SendAsync("POST /kill", new { reason = "Libel" });
        Assert.Equal(422, (await draft.SendAsync("POST /publish")).Status);

        await story.SendAsync("POST /erase");
        Assert.Equal(404, (await draft.SendAsync("GET")).Status);
    }

    [Fact]
    public async Task A_kill_ends_the_share_links_of_a_translation_and_its_duplicate_and_an_erasure_deletes_both()
    {
        var draft = await TranslateAsync();
        var copy = new TestDraft(site, (await draft.SendAsync("POST /copy"))["id"]!);
        var (first, second) = (await ShareAsync(draft), await ShareAsync(copy));
        await story.SendAsync("PATCH", new { headline = "Corrected" });
        Assert.Equal((200, 200), (await GetStatusAsync(site, first), await GetStatusAsync(site, second)));

        await story.SendAsync("POST /kill", new { reason = "Libel" });
        Assert.Equal((404, 404), (await GetStatusAsync(site, first), await GetStatusAsync(site, second)));
        Assert.Equal(200, await GetStatusAsync(site, await ShareAsync(copy)));

        await story.SendAsync("POST /erase");
        Assert.Equal((404, 404), ((await draft.SendAsync("GET")).Status, (await copy.SendAsync("GET")).Status));

        static async Task<string> ShareAsync(TestDraft shared) => (await shared.SendAsync("POST /share"))["shareUrl"]!;
    }

    [Theory]
    [InlineData(false, "scheduled")]
    [InlineData(true, "published")]
    public async Task A_translation_waits_for_the_embargo_of_its_original(bool liftsEmbargo, string outcome)
    {
        await story.PostAsync(new { embargo = site.Now.AddDays(1) });
        var draft = await TestDraft.CreateAsync(site, Order("es"));

        Assert.Equal(outcome, (await draft.PublishAsync(new { liftsEmbargo }))["outcome"]);
    }

    [Fact]
    public async Task A_scheduled_translation_is_postponed_and_unscheduled_with_its_original()
    {
        await story.PostAsync(new { embargo = site.Now.AddDays(1) });
        var id = (await (await TestDraft.CreateAsync(site, Order("es"))).PublishAsync())["articleId"]!;
        var original = await TestDraft.CreateAsync(site, new { articleId = story.Id });

        await original.PublishAsync(new { time = site.Now.AddDays(9) });
        Assert.Equal(
            (await story.ReadAsync())["article.embargo"],
            (await SendAsync(site, $"GET /api/articles/{id}"))["article.embargo"]
        );

        using var editor = await NewsroomClient.CreateAsync(site);
        await editor.PostJsonAsync($"/newsroom/api/drafts/{original.Id}/unschedule", new { });
        await site.SettleAsync();
        Assert.Equal("withdrawn", (await SendAsync(site, $"GET /api/articles/{id}"))["state"]);
    }

    [Theory]
    [InlineData("POST /kill", "{}", 2, "withdrawn")]
    [InlineData("POST /kill", "{}", 1, "withdrawn")]
    [InlineData("PATCH", """{"status":"Withdrawn"}""", 2, "withdrawn")]
    [InlineData("PATCH", """{"embargo":"2099-01-01T00:00:00Z"}""", 2, "embargoed")]
    [InlineData("PATCH", """{"embargo":"2099-01-01T00:00:00Z"}""", 1, "published")]
    [InlineData("PATCH", """{"headline":"Corrected"}""", 2, "published")]
    [InlineData("PATCH", """{"embargo":null}""", 2, "published")]
    public async Task A_translation_does_not_overtake_an_original_that_a_program_has_changed(
        string request,
        string body,
        int hours,
        string state
    )
    {
        var (now, translation) = (site.Now, new TestStory(site));
        await story.PostAsync(new { embargo = now.AddHours(2) });
        var translationOf = new { id = story.Id, version = 1 };
        await translation.PostAsync(
            new
            {
                embargo = now.AddHours(hours),
                language = "es",
                translationOf,
            }
        );
        await site.SettleAsync();

        await story.SendAsync(request, body);
        await site.SettleAsync();
        await site.AdvancePastAsync(now.AddHours(2));

        Assert.Equal(state, (await translation.ReadAsync())["state"]);
        Assert.Equal(state == "published", await site.GetArticlePageAsync(translation.Id) is not null);
    }

    [Fact]
    public async Task The_script_gets_no_pattern_if_the_site_has_its_own_date()
    {
        await SendAsync(
            site,
            "PATCH /api/site/settings",
            new { interfaceText = new { en = new { date = "{month} {day}, {year}" } } }
        );
        await site.SettleAsync();

        Assert.Contains("data-moment=\"\"", await site.Reader.GetStringAsync("/"));
    }

    [Fact]
    public async Task Interface_text_is_changed_and_a_language_added_in_the_settings()
    {
        using var administrator = await NewsroomClient.CreateAsync(site, "administrator");
        Assert.Contains("Saltar al contenido", await site.Reader.GetStringAsync("/es"));
        var version = (await SendAsync(site, "GET /api/site/settings"))["version"]!;

        await administrator.SubmitAsync(
            "/newsroom/settings/text?language=cy",
            ("version", version),
            ("text.skip", "Neidio <i'r> cynnwys")
        );

        await site.SettleAsync();
        Assert.Matches("(?s)<html lang=\"cy\".*Neidio &lt;i.*>Topics<", await site.Reader.GetStringAsync("/cy"));
        Assert.Contains("Skip to content", await site.Reader.GetStringAsync("/"));
    }

    [Theory]
    [InlineData("skipp", "Skip")]
    [InlineData("by", "By {nams}")]
    [InlineData("digits", "123")]
    [InlineData("months", "May, June")]
    [InlineData("skip", "")]
    public async Task Interface_text_that_cannot_work_is_rejected_by_name(string key, string text)
    {
        var interfaceText = new { cy = new Dictionary<string, string> { [key] = text } };

        var reply = await SendAsync(site, "PATCH /api/site/settings", new { interfaceText });

        Assert.Equal(400, reply.Status);
        Assert.Contains($"cy, {key}:", reply["detail"]);
    }

    [Fact]
    public async Task Replacing_the_text_of_a_translation_keeps_it_waiting_for_its_original()
    {
        await story.PostAsync(new { embargo = site.Now.AddDays(1) });
        var draft = await TestDraft.CreateAsync(site, Order("es"));
        var text = new
        {
            headline = "Primero",
            body = "<p>Palabras.</p>",
            section = "News",
            language = "es",
        };

        Assert.Equal(200, (await draft.SendAsync("PUT /article", text)).Status);

        Assert.Equal("scheduled", (await draft.PublishAsync())["outcome"]);
    }

    private object Order(string language) => new { articleId = story.Id, translateTo = language };

    private async Task<TestDraft> TranslateAsync()
    {
        await story.PostAsync();
        var draft = await TestDraft.CreateAsync(site, Order("es"));
        await draft.EditAsync("headline", "Primero");
        await draft.EditAsync("body", $"<p>Palabras {story.Marker}.</p>");
        return draft;
    }

    public sealed class BilingualSite : IAsyncLifetime
    {
        public OneProcessSite Site { get; } =
            new() { Settings = { ["Site__Editions__0__Language"] = "es", ["Site__Editions__1__Language"] = "cy" } };

        public ValueTask InitializeAsync() => Site.InitializeAsync();

        public ValueTask DisposeAsync() => Site.DisposeAsync();
    }
}
