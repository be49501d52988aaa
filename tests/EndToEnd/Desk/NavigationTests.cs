using System.Text.RegularExpressions;
using Broadsheet.Site.Settings;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Hosted;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Desk;

/// <summary>Walks the newsroom's pages and settings, so that a new one cannot be missing from its map.</summary>
public sealed class NavigationTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    private static readonly string[] LeftOut =
    [
        // Downloads.
        "/newsroom/members/csv",
        "/newsroom/newsletters/readers/csv",
        "/newsroom/redirects/csv",
        "/newsroom/sources.opml",
        // Steps that need a choice on the page before.
        "/newsroom/held-posts",
        "/newsroom/newsletters/preview",
        "/newsroom/newsletters/send",
        "/newsroom/settings/languages/content",
        "/newsroom/settings/preview",
        // They only redirect.
        "/newsroom/pages/new",
        "/newsroom/settings/themes",
    ];

    [Fact, Trait("level", "quick")]
    public async Task Every_page_is_declared_as_a_NavigationLink_or_left_out_on_purpose()
    {
        using var person = await CreateWithAllPagesAsync("administrator");
        var pages =
            from endpoint in ((HostedProgram)site.Server)
                .Services.GetRequiredService<EndpointDataSource>()
                .Endpoints.OfType<RouteEndpoint>()
            where endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods.Contains("GET") == true
            where endpoint.Metadata.GetMetadata<IAllowAnonymous>() is null
            let path = endpoint.RoutePattern.RawText!.Replace("{**rest}", "").TrimEnd('/')
            where Regex.IsMatch(path, "^/newsroom(?!/api/)[^{]*$")
            select path;

        Assert.Equal(LeftOut.Order(), pages.Except(await SearchAsync(person, "")).Order());
    }

    [Theory]
    [InlineData("writer", null)]
    [InlineData("editor", "sport")]
    [InlineData("editor", null)]
    [InlineData("administrator", null)]
    public async Task Every_page_that_a_person_is_offered_opens_and_has_its_words(string role, string? sections)
    {
        using var person = await CreateWithAllPagesAsync(role, sections);
        var faults = new List<string>();
        foreach (var url in await SearchAsync(person, ""))
        {
            using var response = await person.Http.GetAsync(url);
            var keys = Regex.Matches(await response.Content.ReadAsStringAsync(), @">\s*nav\.[\w.]+");
            if (!response.IsSuccessStatusCode || keys.Count > 0)
                faults.Add($"{url}: {response.StatusCode} {string.Join(' ', keys)}");
        }
        Assert.True(faults is [], string.Join('\n', faults));
    }

    [Fact]
    public async Task Every_page_links_to_a_section_of_the_help()
    {
        using var person = await CreateWithAllPagesAsync("administrator");
        var story = new TestStory(site);
        await story.PostAsync();
        await site.SettleAsync();
        using var opened = await person.Http.GetAsync($"/newsroom/articles/{story.Id}/edit");
        var editor = opened.Headers.Location!.OriginalString;
        var article = "/newsroom/articles/" + story.Id;
        string[] undeclared = [article, article + "/kill", article + "/social", editor, editor + "/versions"];
        var faults = new List<string>();

        foreach (var url in (await SearchAsync(person, "")).Except(["/", "/newsroom/help"]).Concat(undeclared))
        {
            var link = Regex.Match(
                await person.GetPageAsync(url),
                "href=\"(/newsroom/help/[^\"#]+)#?([^\"]*)\"[^>]*rel=\"help"
            );
            using var help = await person.Http.GetAsync(link.Groups[1].Value);
            var anchor = link.Groups[2].Value;
            var hasAnchor = anchor is "" || (await help.Content.ReadAsStringAsync()).Contains($"id=\"{anchor}\"");
            if (!link.Success || !help.IsSuccessStatusCode || !hasAnchor)
                faults.Add($"{url}: {link.Value}");
        }

        Assert.True(faults is [], string.Join('\n', faults));
    }

    [Fact]
    public async Task Every_setting_that_the_search_offers_is_on_its_page()
    {
        using var person = await CreateWithAllPagesAsync("administrator");
        var links = new HashSet<string>();
        foreach (var vowel in "aeiou")
        {
            var results = await person.GetPageAsync($"/newsroom/api/settings/search?q={vowel}");
            links.UnionWith(Regex.Matches(results, "href=\"([^\"]*#[^\"]*)\"").Select(match => match.Groups[1].Value));
        }
        var missing = new List<string>();

        foreach (var targets in links.Select(link => link.Split('#')).GroupBy(parts => parts[0], parts => parts[1]))
        {
            var page = System.Net.WebUtility.HtmlDecode(await person.GetPageAsync(targets.Key)).Split("<main")[1];
            missing.AddRange(
                targets
                    .Where(target =>
                        !page.Contains(
                            target.StartsWith(':') ? Uri.UnescapeDataString(target.Split('=')[1]) : $"id=\"{target}\""
                        )
                    )
                    .Select(target => $"{targets.Key}#{target}")
            );
        }

        Assert.True(links.Count > 70, $"Only {links.Count} settings were found.");
        Assert.True(missing is [], string.Join('\n', missing));
    }

    [Fact]
    public async Task The_palette_finds_every_setting_and_static_page_for_those_who_may_open_it()
    {
        using var administrator = await NewsroomClient.CreateAsync(site, "administrator");
        using var writer = await NewsroomClient.CreateAsync(site, "writer");
        await ApiCall.SendAsync(site, "POST /api/site/pages", new { title = "Impressum", body = "Talweg 1" });
        var wanted = new Dictionary<string, string>
        {
            ["Design"] = "/newsroom/settings/design",
            ["time zone"] = "/newsroom/settings/languages#field-timeZone",
            ["smtp"] = "/newsroom/mail#:~:text=SMTP%20server",
            ["email spf"] = "/newsroom/mail",
            ["free trial"] = "/newsroom/members/options",
            ["contact form"] = "/newsroom/comment-settings#:~:text=Contact%20form",
            ["impress"] = "/newsroom/pages/impressum/edit",
        };

        foreach (var (words, url) in wanted)
        {
            Assert.Contains(url, await SearchAsync(administrator, words));
            Assert.DoesNotContain(url, await SearchAsync(writer, words));
        }
        foreach (var field in FixedSettings.Fields)
            Assert.Contains(
                "field-" + field,
                (await SearchAsync(administrator, field)).Select(url => url.Split('#')[^1])
            );
    }

    [Fact]
    public async Task The_sidebar_counts_the_wire_items_that_wait()
    {
        using var editor = await CreateWithAllPagesAsync("editor");
        Assert.DoesNotContain("class=\"count\"", await editor.GetPageAsync("/newsroom/account"));

        await new TestStory(site).SendWireAsync(new { ednote = "Hold until Friday" });

        var page = await editor.GetPageAsync("/newsroom/account");
        Assert.Matches(@"Wire inbox</span>\s*<span class=""count"">1<", page);
    }

    [Fact]
    public async Task The_page_of_comments_switches_sign_in_on_only_with_comments_and_when_asked()
    {
        using var person = await NewsroomClient.CreateAsync(site, "administrator");
        Assert.Equal("false", await SaveAsync("contact", "accounts"));
        Assert.Equal("false", await SaveAsync("contact", "enabled"));
        Assert.Equal("true", await SaveAsync("enabled", "accounts"));

        async Task<string?> SaveAsync(string first, string second)
        {
            await person.SubmitAsync(
                "/newsroom/comment-settings",
                (first, "on"),
                (second, "on"),
                ("days", "14"),
                ("writers", "members")
            );
            return (await ApiCall.SendAsync(site, "GET /api/site/settings"))["settings.accounts"];
        }
    }

    [Fact]
    public async Task A_section_says_that_it_appears_only_with_its_first_article()
    {
        const string Badge = @"Lokales</bdi></a>\s*<span[^>]*>Appears with its first article";
        using var editor = await NewsroomClient.CreateAsync(site);
        await editor.SubmitAsync("/newsroom/sections", ("name", "Lokales"));
        Assert.Matches(Badge, await editor.GetPageAsync("/newsroom/sections"));

        await new TestStory(site).PostAsync(new { section = "Lokales" });

        await site.ExpectAsync("no badge", async () =>
            !Regex.IsMatch(await editor.GetPageAsync("/newsroom/sections"), Badge)
        );
    }

    private static async Task<List<string>> SearchAsync(NewsroomClient person, string words)
    {
        var entries = (await person.GetJsonAsync("/newsroom/api/palette?q=" + words))["entries"]!.AsArray();
        return [.. entries.Where(entry => entry!["fields"] is null).Select(entry => (string)entry!["url"]!)];
    }

    private async Task<NewsroomClient> CreateWithAllPagesAsync(string role, string? sections = null)
    {
        await ApiCall.SendAsync(site, "PATCH /api/comments/settings", new { enabled = true, contact = true });
        await site.SettleAsync();
        return await NewsroomClient.CreateAsync(site, role, sections);
    }
}
