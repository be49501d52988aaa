using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Urls;
using Broadsheet.Themes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Themes;

/// <summary>The choices of editors and administrators on their way to a theme.</summary>
public sealed class ThemeChoiceTests(ThemeTests.ThemedSite site) : IClassFixture<ThemeTests.ThemedSite>
{
    private const string Footer = """
        [{{ theme.settings.head }} {{ 12 | divided_by: theme.settings.columns }}]
        [{{ theme.settings.town }} {{ theme.settings.focus }}]
        [{{ list.kind }}{{ message.status }} {{ list.picture.url }}]
        [{{ list.author.website }} {{ list.author.links.first.name }}]
        {% for card in list.cards %}[{{ card.sections | concat: card.topics | map: 'name' | join }}]{% endfor %}
        """;

    [Fact]
    public async Task An_article_and_a_page_get_their_template_and_an_unknown_one_falls_back()
    {
        await ActivateAsync(site, "Dark");
        var story = new TestStory(site);
        await story.PostAsync(new { template = "wide" });
        await story.WaitForPageAsync("Wide article");
        await SendAsync(
            site,
            "POST /api/site/pages",
            new
            {
                title = "Team",
                path = "team",
                body = "<p>Us</p>",
                template = "wide",
            }
        );
        await site.ExpectTextAsync("/team", "Wide page");

        var updated = (await story.ReadAsync())["article.updated"];
        Assert.Equal(updated, (await story.SendAsync("PATCH", new { template = "plain" }))["article.updated"]);
        var changed = await story.SendAsync("PATCH", new { template = "other", standfirst = "Changed" });
        Assert.NotEqual(updated, changed["article.updated"]);
        await story.WaitForPageAsync("Changed");
        Assert.DoesNotContain("Wide article", await site.GetArticlePageAsync(story.Id));
        Assert.Contains("[404 ]", (await SendAsync(site, "GET /nowhere")).Text);
    }

    [Fact]
    public async Task Terms_have_pictures_and_links_and_cards_have_no_hidden_topic()
    {
        await ActivateAsync(site, "Dark");
        await SendAsync(site, "POST /api/site/topics", new { name = "Internal", isHidden = true });
        await new TestStory(site).PostAsync(
            new
            {
                section = new[] { "Coast", "Port" },
                topics = new[] { "Internal", "Ships" },
                bylines = new[] { new { name = "Mara" } },
            }
        );
        await site.SettleAsync();
        await site.ExpectTextAsync("/coast", "[Coast Port Ships]");
        using var desk = await NewsroomClient.CreateAsync(site, "editor");

        foreach (
            var (kind, id, path) in new[]
            {
                ("section", "coast~port", "/coast/port"),
                ("topic", "ships", "/topics/ships"),
            }
        )
        {
            await SendAsync(site, $"PUT /api/site/{kind}s/{id}/photo", TestPicture.CreateFile(kind));
            await site.ExpectTextAsync(path, $"[{kind} /assets/");
            Assert.Equal(
                200,
                await GetStatusAsync(site, Regex.Match(await site.GetTextAsync(path), @"/assets/lists/[\w.]+").Value)
            );
            Assert.NotEmpty(await desk.Http.GetByteArrayAsync($"/newsroom/{kind}s/{id}/photo"));
            await desk.SubmitAsync($"/newsroom/{kind}s/{id}/photo", ("remove", "1"));
            await site.ExpectTextAsync(path, $"[{kind} ]");
        }

        Assert.Equal(
            400,
            (await SendAsync(site, "PATCH /api/site/authors/mara", new { website = "javascript:1" })).Status
        );
        await desk.SubmitAsync(
            "/newsroom/authors/mara",
            ("version", "1"),
            ("website", "https://mara.example/"),
            ("links", "https://www.social.example/@mara\r\nhttps://other.example/m")
        );
        await site.ExpectTextAsync("/authors/mara", "[https://mara.example/ social.example]");
    }

    [Fact]
    public async Task A_value_that_breaks_pages_is_rejected_and_one_that_a_version_lacks_survives_a_rollback()
    {
        await ActivateAsync(site, "Dark");
        Assert.Contains("partials/footer.liquid", (await SetAsync(new { columns = "0" }))["detail"]);
        Assert.Equal(200, (await SetAsync(new { head = "Dark" })).Status);
        var second = await ActivateAsync(site, "Night");
        using var desk = await NewsroomClient.CreateAsync(site, "administrator");
        Assert.Contains("cannot use", await desk.GetPageAsync("/newsroom/settings/design"));

        var version = (await SendAsync(site, "GET /api/site/settings"))["version"]!;
        var field = $"themeSettings.{second}.";
        await desk.SubmitAsync(
            "/newsroom/settings",
            ("group", "design"),
            ("version", version),
            ("theme", second),
            (field, ""),
            (field + "head", "Light"),
            (field + "columns", "4")
        );
        await site.ExpectTextAsync("/", "[Light 3]");

        await ActivateAsync(site, "Dark");
        await site.ExpectTextAsync("/", "[Dark 3]");
    }

    [Fact]
    public async Task Design_and_the_theme_get_the_new_name_of_a_renamed_term()
    {
        await ActivateAsync(site, "Dark");
        await SendAsync(site, "POST /api/site/sections", new { name = "Oldport" });
        await SendAsync(site, "POST /api/site/topics", new { name = "Barges" });
        await SetAsync(new { town = "oldport", focus = "Barges" });
        await site.ExpectTextAsync("/", "[oldport Barges]");

        await SendAsync(site, "PATCH /api/site/sections/oldport", new { name = "Newport" });
        await SendAsync(site, "PATCH /api/site/topics/barges", new { name = "Lighters" });

        await site.ExpectTextAsync("/", "[newport Lighters]");
        using var desk = await NewsroomClient.CreateAsync(site, "administrator");
        var design = await desk.GetPageAsync("/newsroom/settings/design");
        Assert.Contains("value=\"newport\" selected", design);
        Assert.Contains(".focus\" value=\"Lighters\"", design);
        Assert.DoesNotContain("cannot use", design);
    }

    private Task<TestStory.Reply> SetAsync(object values) =>
        SendAsync(site, "PATCH /api/site/settings", new { themeSettings = new { quay = values } });

    public static async Task<string> ActivateAsync(TestSite site, string option)
    {
        var manifest = $$"""
            { "name": "quay", "version": "1", "contract": 1,
              "templates": { "article": { "wide": "Wide" }, "page": { "wide": "Wide" } },
              "settings": {
                "head": { "type": "choice", "label": "Head", "options": ["Light", "{{option}}"] },
                "columns": { "type": "number", "label": "Columns", "default": 2, "help": "On wide screens" },
                "focus": { "type": "topic", "label": "Focus" }, "shop": { "type": "url", "label": "Shop" },
                "town": { "type": "section", "label": "Town" } } }
            """;
        var builtIn = ShippedThemes.BuiltIn.Files;
        var files = new Dictionary<string, byte[]>
        {
            ["theme.json"] = Encoding.UTF8.GetBytes(manifest),
            ["partials/footer.liquid"] = Encoding.UTF8.GetBytes(Footer),
            ["templates/article-wide.liquid"] = [.. builtIn["templates/article.liquid"], .. "Wide article"u8],
            ["templates/page-wide.liquid"] = [.. builtIn["templates/page.liquid"], .. "Wide page"u8],
        };
        var upload = await SendAsync(site, "POST /api/site/themes", ThemeZip.Write(files));
        Assert.True(upload.Status == 201, upload.Text);
        Assert.Equal(200, (await SendAsync(site, $"POST /api/site/themes/{upload["id"]}/activate")).Status);
        return upload["id"]!;
    }
}
