using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Urls;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Publication;

/// <summary>The site's settings, by API and by form. They affect every page, so the site is not shared.</summary>
public sealed class SettingsTests(SettingsTests.OwnSite own) : IClassFixture<SettingsTests.OwnSite>
{
    private const string Api = "/api/site/settings";

    private readonly OneProcessSite site = own.Site;

    [Fact, Trait("level", "quick")]
    public async Task A_change_reaches_every_cached_page_feed_and_icon_and_a_restore_undoes_it()
    {
        var story = new TestStory(site);
        await story.PostAsync();
        var article = await site.WaitForPathAsync(story.Id);
        string[] named =
        [
            "/",
            article,
            "/about",
            "/feed.xml",
            "/feed.json",
            "/manifest.webmanifest",
            "/opensearch.xml",
        ];
        string[] paths = [.. named, "/favicon.ico", "/apple-touch-icon.png", "/robots.txt", "/offline.en.html"];
        var before = new Dictionary<string, string>();
        foreach (var path in paths)
            before[path] = await site.GetTextAsync(path);
        var first = await SendAsync("GET");
        var logo = await UploadAsync(CreateLogo("#123456"));
        const string Css = "@media (width < 40rem){a{color:red}}\r\np::after{content:\"</StYle><script>x</script>\"}";

        var saved = await SendAsync(
            "PATCH",
            new
            {
                name = "Tide & <Times>",
                logo = logo["id"],
                colour = new { light = "#1d5a8c" },
                typeface = "modern",
                css = Css,
                menu = new[] { new { name = "Tides", address = "/tides" } },
                footer = "1 Quay <Road>\nOster",
                aiTraining = false,
            },
            first["version"]
        );

        Assert.Equal((200, "name"), (saved.Status, saved["changes.0.field"]));
        Assert.Contains($"ETag: \"{saved["version"]}\"", saved.Headers);
        foreach (var path in paths)
            await site.ExpectAsync($"a new {path}", async () => await site.GetTextAsync(path) != before[path]);
        foreach (var path in named)
            Assert.Contains("Times", await site.GetTextAsync(path));
        Assert.DoesNotContain("Source:", await site.GetTextAsync(article));
        using var home = await site.Reader.GetAsync("/");
        var html = await home.Content.ReadAsStringAsync();
        Assert.Contains("<title>Tide &amp; &lt;Times&gt;</title>", html);
        Assert.Contains("<li><a href=\"/tides\">Tides</a></li>", html);
        Assert.Contains("1 Quay &lt;Road&gt;<br>Oster", html);
        Assert.Contains("--accent:#1d5a8c", html);
        Assert.Contains("--serif:system-ui", html);
        Assert.EndsWith("<\\/StYle><script>x</script>\"}", AssertStylesAreAllowed(home, html)[^1]);
        Assert.Equal(CreateLogo("#123456"), await site.GetTextAsync(Regex.Match(html, "/assets/logo[^\"]+").Value));
        Assert.Contains("GPTBot", await site.GetTextAsync("/robots.txt"));

        Assert.Equal(412, (await SendAsync("PATCH", new { name = "Late" }, first["version"])).Status);
        var restored = await SendAsync($"POST /versions/{first["version"]}/restore", version: saved["version"]);
        Assert.Equal((first["settings"], first["version"]), (restored["settings"], restored["restoredFrom"]));
        await site.ExpectAsync("the old icon", async () =>
            await site.GetTextAsync("/favicon.ico") == before["/favicon.ico"]
        );
        var versions = await SendAsync("GET /versions?limit=2");
        Assert.Equal((restored["version"], saved["version"]), (versions["0.version"], versions["1.version"]));
        Assert.Equal("Tide & <Times>", versions["1.changes.0.to"]);
        Assert.False(string.IsNullOrEmpty(versions["1.changedBy"]) || versions["1.changedAt"] is null);
    }

    [Fact]
    public async Task Articles_move_into_a_new_edition_and_back_when_it_is_removed()
    {
        var (italian, computers, withdrawn) = (new TestStory(site), new TestStory(site), new TestStory(site));
        await italian.PostAsync(new { language = "it-CH", section = "Lago" });
        await computers.PostAsync(new { section = "IT" });
        await withdrawn.PostAsync(new { language = "it" });
        var old = await site.WaitForPathAsync(italian.Id);
        await withdrawn.WaitForPageAsync("First");
        await withdrawn.SendAsync("DELETE");
        await withdrawn.WaitForPageAsync(null);
        var (updated, lastVersion) = (
            (await italian.ReadAsync())["article.updated"],
            (await withdrawn.ReadAsync())["version"]
        );
        Assert.StartsWith("/it/2", await site.WaitForPathAsync(computers.Id));

        var added = await SendAsync("PATCH", new { editions = new[] { new { language = "it", name = "La Marea" } } });

        await site.ExpectTextAsync("/it", italian.Marker);
        await WaitForPathAsync(computers, "/it-section/");
        Assert.Equal("/it" + old, (await site.Reader.GetAsync(old)).Headers.Location?.OriginalString);
        Assert.Contains(italian.Marker, await site.GetTextAsync("/it/feed.xml"));
        Assert.Contains("La Marea", await site.GetTextAsync("/it/search?q=lago"));
        Assert.Equal(updated, (await italian.ReadAsync())["article.updated"]);
        Assert.Equal(lastVersion, (await withdrawn.ReadAsync())["version"]);

        await SendAsync("PATCH", """{"editions":null}""", added["version"]);
        await WaitForPathAsync(italian, old);
        await site.ExpectTextAsync("/latest", italian.Marker);
    }

    [Fact]
    public async Task A_preview_shows_unsaved_values_to_administrators_alone()
    {
        var version = (await SendAsync("GET"))["version"]!;
        var logo = (await UploadAsync(CreateLogo("#654321")))["id"];
        var preview = await SendAsync("POST /preview?path=/About", new { name = "Unsaved", logo });
        Assert.Contains("| Unsaved</title>", preview["html"]);
        Assert.Contains("href=\"/about\"", preview["html"]);
        Assert.Contains("src=\"data:image/svg+xml;base64,", WebUtility.HtmlDecode(preview["html"]));

        using var page = await own.Administrator.PostFormAsync(
            "/newsroom/settings/preview",
            await FillFormAsync("design", ("css", "#Unsaved{color:teal}"))
        );
        Assert.Equal("#Unsaved{color:teal}", AssertStylesAreAllowed(page, await page.Content.ReadAsStringAsync())[^1]);
        Assert.True(page.Headers.CacheControl!.NoStore);
        Assert.DoesNotContain("Unsaved", await site.GetTextAsync("/") + await site.GetTextAsync("/saved"));
        Assert.Equal(version, (await SendAsync("GET"))["version"]);

        using var editor = await NewsroomClient.CreateAsync(site);
        foreach (var path in (string[])["", "/design", "/themes/journal/zip", "/preview", "/history"])
            Assert.Equal(
                HttpStatusCode.Forbidden,
                (await editor.Http.GetAsync("/newsroom/settings" + path)).StatusCode
            );
        Assert.Equal(HttpStatusCode.Unauthorized, (await site.Reader.GetAsync($"{Api}/pictures/{logo}")).StatusCode);
    }

    [Fact]
    public async Task A_form_keeps_what_was_typed_and_never_undoes_the_change_of_another()
    {
        var form = await FillFormAsync(
            "navigation",
            ("rights", "© Mine"),
            ("links.name", "Post"),
            ("links.address", "mailto:a@b.example")
        );
        await SendAsync("PATCH", new { description = "Theirs", footer = "Their footer" });

        using var refused = await own.Administrator.PostFormAsync("/newsroom/settings", form);
        var html = WebUtility.HtmlDecode(await refused.Content.ReadAsStringAsync());
        Assert.Equal(HttpStatusCode.PreconditionFailed, refused.StatusCode);
        Assert.All(["value=\"© Mine\"", ">Their footer<", "value=\"Post\""], value => Assert.Contains(value, html));

        await own.Administrator.SubmitAsync(
            "/newsroom/settings",
            await FillFormAsync("navigation", ("rights", "© Mine"))
        );
        var saved = await SendAsync("GET");
        Assert.Equal(("rights", null), (saved["changes.0.field"], saved["changes.1.field"]));
        Assert.Equal(("Theirs", own.Administrator.Name), (saved["settings.description"], saved["changedBy"]));
        Assert.Contains("Changed the settings", await own.Administrator.GetPageAsync("/newsroom/audit"));
    }

    [Theory]
    [InlineData("""{"timeZone":"Europe/Paris"}""", 409, "timeZone: the environment fixes")]
    [InlineData("""{"nmae":"A"}""", 400, "nmae: there is no such setting")]
    [InlineData("""{"name":" "}""", 400, "name: give")]
    [InlineData("""{"name":"A\nB"}""", 400, "name: remove the line break")]
    [InlineData("""{"name":"\ud800"}""", 400, "Unicode")]
    [InlineData("""{"name":5}""", 400, "name: ")]
    [InlineData("""{"colour":{"light":"red}body{display:none"}}""", 400, "is not a colour")]
    [InlineData("""{"typeface":"comic"}""", 400, "typeface: give one of classic")]
    [InlineData("""{"logo":"../publication.json"}""", 400, "logo: there is no such picture")]
    [InlineData("""{"menu":[{"name":"A","address":"javascript:alert(1)"}]}""", 400, "menu, number 1:")]
    [InlineData("""{"menu":[{"name":"A","address":"//other.example"}]}""", 400, "menu, number 1:")]
    [InlineData("""{"links":[null]}""", 400, "links, number 1: give an object")]
    [InlineData("""{"links":[{"name":null}]}""", 400, "links[0].name")]
    [InlineData("""{"editions":[{"language":"api"}]}""", 400, "the site uses /api itself")]
    [InlineData("""{"editions":[{"language":"EN"}]}""", 400, "is there twice")]
    public async Task A_mistake_is_named_and_changes_nothing(string body, int status, string message)
    {
        var version = (await SendAsync("GET"))["version"];
        var reply = await SendAsync("PATCH", body);
        Assert.Equal(status, reply.Status);
        Assert.Contains(message, reply["detail"]);
        Assert.Equal(version, (await SendAsync("GET"))["version"]);
    }

    [Theory]
    [InlineData("<g id='online' opacity='.5'/><use href='#online'/>", 201)]
    [InlineData("<script>alert(1)</script>", 400)]
    [InlineData("<g onload='alert(1)'/>", 400)]
    [InlineData("<image href='other.png'/>", 400)]
    [InlineData("<g>", 400)]
    public async Task An_svg_is_taken_unless_it_has_a_script_or_needs_another_file(string content, int status) =>
        Assert.Equal(status, (await UploadAsync(CreateLogo("#000", content))).Status);

    [Fact]
    public async Task A_photograph_is_taken_as_a_logo_unless_it_is_cut_off()
    {
        var photo = await File.ReadAllBytesAsync(Path.Combine(site.Data, "authors/author-mara-velde.webp"));
        foreach (var (content, status) in new[] { (photo, 201), (photo[..200], 400), ("Words"u8.ToArray(), 415) })
        {
            using var response = await site.Operator.PostAsync(Api + "/pictures", new ByteArrayContent(content));
            Assert.Equal(status, (int)response.StatusCode);
        }
    }

    [Fact]
    public async Task Settings_outlast_a_restart_except_those_that_the_file_has_come_to_fix()
    {
        Assert.Equal(
            """{"timeZone":"environment"}""",
            JsonNode.Parse((await SendAsync("GET"))["fixed"]!)!.ToJsonString()
        );
        await SendAsync("PATCH", new { name = "Stored name", footer = "Stored footer" });
        var path = Path.Combine(site.Data, "publication.json");
        var sample = await File.ReadAllTextAsync(path);
        await RestartAsync(sample.Replace("\"name\": \"The Oster Courier\"", "\"name\": \"Filed name\""));

        await site.ExpectTextAsync("/", "<title>Filed name");
        Assert.Contains("Stored footer", await site.GetTextAsync("/"));
        Assert.Equal("publication.json", (await SendAsync("GET"))["fixed.name"]);
        Assert.Equal(409, (await SendAsync("PATCH", new { name = "Other" })).Status);
        Assert.Contains("Fixed by publication.json", await own.Administrator.GetPageAsync("/newsroom/settings"));

        await RestartAsync(sample);
        await site.ExpectTextAsync("/", "<title>Stored name");

        async Task RestartAsync(string file)
        {
            await site.Server.StopAsync();
            await File.WriteAllTextAsync(path, file);
            await site.RestartAsync();
        }
    }

    private static string CreateLogo(string colour, string more = "") =>
        $"<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 9 3'><path d='M0 0h9v3z' fill='{colour}'/>{more}</svg>";

    // Splits the page as a browser does, and returns the text of its style elements.
    private static List<string> AssertStylesAreAllowed(HttpResponseMessage response, string html)
    {
        var policy = response.Headers.GetValues("Content-Security-Policy").Single();
        var styles = Regex.Matches(html, "(?is)<style>(.*?)</style").Select(match => match.Groups[1].Value).ToList();
        Assert.All(styles, style =>
            Assert.Contains(Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(style))), policy)
        );
        return styles;
    }

    private Task<TestStory.Reply> SendAsync(string line, object? body = null, string? version = null) =>
        new TestStory(site).SendAsync(
            $"{line.Split(' ')[0]} {Api}{line.Split(' ').ElementAtOrDefault(1)}",
            body,
            version is null ? null : $"If-Match: \"{version}\""
        );

    private Task<TestStory.Reply> UploadAsync(string svg) =>
        new TestStory(site).SendAsync($"POST {Api}/pictures", svg, type: "image/svg+xml");

    private Task WaitForPathAsync(TestStory story, string start) =>
        site.ExpectAsync($"a URL below {start}", async () =>
            (await site.WaitForPathAsync(story.Id)).StartsWith(start, StringComparison.Ordinal)
        );

    // The fields that a browser without scripts would send, with some of them changed.
    private async Task<(string, string)[]> FillFormAsync(string page, params (string Name, string Value)[] changed)
    {
        var html = await own.Administrator.GetPageAsync("/newsroom/settings/" + page);
        var fields = Regex
            .Matches(
                html,
                "(?s)<input [^>]*?name=\"([^\"]+)\"(?: value=\"([^\"]*)\")?[^>]*>"
                    + "|<select name=\"(?<1>[^\"]+)\"(?:(?!</select).)*?<option value=\"(?<2>[^\"]*)\" selected"
                    + "|<textarea name=\"(?<1>\\w+)\"[^>]*>(?<2>.*?)</"
            )
            .Where(input =>
                !Regex.IsMatch(input.Value, "type=\"(radio|checkbox|file)\"") || input.Value.Contains(" checked")
            )
            .Select(input => (Name: input.Groups[1].Value, Value: WebUtility.HtmlDecode(input.Groups[2].Value)));
        return [.. fields.Where(field => changed.All(other => other.Name != field.Name)), .. changed];
    }

    /// <summary>A site as a first start leaves it, with one setting in the environment.</summary>
    public sealed class OwnSite : IAsyncLifetime
    {
        public OneProcessSite Site { get; } = new() { HasSamples = true, Settings = { ["Site__TimeZone"] = "UTC" } };

        public NewsroomClient Administrator { get; private set; } = null!;

        /// <inheritdoc />
        public async ValueTask InitializeAsync()
        {
            await Site.InitializeAsync();
            Administrator = await NewsroomClient.CreateAsync(Site, "administrator");
        }

        /// <inheritdoc />
        public ValueTask DisposeAsync()
        {
            Administrator?.Dispose();
            return Site.DisposeAsync();
        }
    }
}
