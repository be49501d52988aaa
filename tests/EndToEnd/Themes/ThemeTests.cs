using System.Buffers.Binary;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Urls;
using Broadsheet.Themes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Themes;

/// <summary>A theme from its upload to its deletion.</summary>
public sealed class ThemeTests(ThemeTests.ThemedSite site) : IClassFixture<ThemeTests.ThemedSite>
{
    private const string Themes = "/api/site/themes";
    private const string Change = "PATCH /api/site/settings";

    [Fact, Trait("level", "quick")]
    public async Task It_is_previewed_activated_replaced_rolled_back_and_deleted()
    {
        const string Footer = "First {{ theme.settings.motto }}";
        var first = (await SendAsync(site, "POST " + Themes, TestTheme.Zip(Footer)))["id"];
        Assert.Contains(
            "<footer>First",
            (await SendAsync(site, "POST /api/site/settings/preview", new { theme = first }))["html"]
        );
        Assert.DoesNotContain("<footer>First", await site.GetTextAsync("/"));

        Assert.Equal(first, await TestTheme.ActivateAsync(site, Footer));
        Assert.Equal(400, (await SetAsync(new { rule = "red}" })).Status);
        var version = (await SetAsync(new { motto = "<Hi>" }))["version"];
        await site.ExpectTextAsync("/", "First &lt;Hi&gt;");
        var second = await TestTheme.ActivateAsync(site, "Second {{ theme.settings.motto }}");
        await site.ExpectTextAsync("/", "Second &lt;Hi&gt;");
        var withSecond = (await SendAsync(site, "GET /api/site/settings"))["version"];
        Assert.Equal(409, (await SendAsync(site, $"DELETE {Themes}/{second}")).Status);

        await SendAsync(site, $"POST /api/site/settings/versions/{version}/restore");
        await site.ExpectTextAsync("/", "First &lt;Hi&gt;");
        Assert.Equal(200, await GetStatusAsync(site, $"/assets/themes/{second}/theme.css"));
        Assert.Equal(204, (await SendAsync(site, $"DELETE {Themes}/{second}")).Status);
        Assert.Equal(400, (await SendAsync(site, Change, new { theme = second })).Status);
        Assert.Equal(404, await GetStatusAsync(site, $"/assets/themes/{second}/theme.css"));
        var restored = await SendAsync(site, $"POST /api/site/settings/versions/{withSecond}/restore");
        Assert.Equal(first, restored["settings.theme"]);
        Assert.Contains("deleted", restored["warnings.0"]);
        using var desk = await NewsroomClient.CreateAsync(site, "administrator");
        var (_, page) = await desk.SendFormAsync(
            $"/newsroom/settings/history/{withSecond}",
            ("version", restored["version"]!)
        );
        Assert.Contains("theme was deleted", page);
        Assert.Equal(
            first,
            ThemeZip.Read(await site.Operator.GetByteArrayAsync($"{Themes}/{first}/zip")).Value!.Version.Id
        );
    }

    [Fact]
    public async Task A_mirror_has_its_assets_and_no_script_is_served_beside_the_newsroom()
    {
        var id = await TestTheme.ActivateAsync(site, "{{ 'wave é.svg' | asset_url }}");
        var url = $"/assets/themes/{id}/wave%20%C3%A9.svg";
        await site.ExpectTextAsync("/", ">" + url);

        var picture = await SendAsync(site, "GET " + url, null, "Host: " + site.Mirror.Authority);
        Assert.Equal(200, picture.Status);
        Assert.Contains("sandbox", picture.Headers);
        Assert.Contains("immutable", picture.Headers);
        foreach (
            var path in new[]
            {
                $"/_theme/{id}/theme.js",
                $"/assets/themes/{id}/theme.js",
                $"/assets/themes/{id}/..%2Ftheme.json",
            }
        )
            Assert.Equal(404, await GetStatusAsync(site, path));
    }

    [Fact]
    public async Task A_page_on_which_it_fails_is_built_in_and_the_administrator_is_told()
    {
        var rejected = await SendAsync(site, "POST " + Themes, TestTheme.Zip("{% render 'footer' %}"));
        Assert.StartsWith("partials/footer.liquid: ", rejected["detail"]);
        await TestTheme.ActivateAsync(site, "Themed{% if article.headline == 'Odd' %}{% render 'footer' %}{% endif %}");
        var story = new TestStory(site);
        await story.PostAsync(new { headline = "Odd" });

        await story.WaitForPageAsync("class=\"imprint\"");
        await site.ExpectTextAsync("/", "<footer>Themed");
        await Doctor.AssertSaysAsync(site, "partials/footer.liquid", "Settings, Design");
        using var desk = await NewsroomClient.CreateAsync(site, "administrator");
        foreach (var page in new[] { "/newsroom/overview", "/newsroom/settings/design" })
            Assert.Contains("partials/footer.liquid", await desk.GetPageAsync(page));
    }

    [Fact]
    public async Task A_backup_has_the_theme_its_pictures_the_largest_font_and_an_editions_logo()
    {
        var content = new byte[ThemePackage.MaxFileBytes];
        new Random(1).NextBytes(content);
        "wOF2"u8.CopyTo(content);
        BinaryPrimitives.WriteInt32BigEndian(content.AsSpan(8), content.Length);
        Assert.Equal(415, (await SendAsync(site, "POST /api/site/settings/fonts", content[..1000])).Status);
        var file = (await SendAsync(site, "POST /api/site/settings/fonts", content))["id"];
        var badge = (await SendAsync(site, "POST /api/site/settings/pictures", TestTheme.Svg))["id"];
        await TestTheme.ActivateAsync(site, "{{ theme.text.hello }} {{ theme.settings.badge.url }}");
        await SetAsync(new { badge });
        await SendAsync(
            site,
            Change,
            new
            {
                editions = new[] { new { language = "fa" } },
                editionLogos = new { fa = badge },
                fonts = new[] { new { file, language = "fa" } },
            }
        );
        var folder = Path.Combine(site.Folder, "backup");
        await RunAsync(site, "backup", folder);

        await using var copy = new OneProcessSite();
        await copy.InitializeAsync();
        await RunAsync(copy, "restore", folder);

        await copy.ExpectTextAsync("/fa", "درود /assets/picture.");
        var page = await copy.GetTextAsync("/fa");
        Assert.Equal(
            200,
            await GetStatusAsync(copy, Regex.Match(page, "<img src=\"(/assets/picture[^\"]+)").Groups[1].Value)
        );
        Assert.Contains("<img src=\"/assets/picture", page);
        Assert.DoesNotContain("<img src=\"/assets/picture", await copy.GetTextAsync("/"));
        var served = await copy.Reader.GetByteArrayAsync(Regex.Match(page, @"/assets/fonts/[\w.]+").Value);
        Assert.Equal(ThemePackage.Hash(content), ThemePackage.Hash(served));
    }

    [Fact]
    public async Task A_designer_starts_a_theme_sees_each_change_and_error_and_pushes_it()
    {
        var folder = Path.Combine(site.Folder, "my theme");
        var footer = Path.Combine(folder, "partials/footer.liquid");
        await RunAsync(site, "theme", "new", folder);
        await RunAsync(site, "theme", "copy", "footer", folder);
        Assert.Equal(2, (await CommandLine.RunAsync(site, "theme", "copy", "footer", folder)).ExitCode);
        await using var local = new OneProcessSite { Settings = { ["Rendering__ThemeFolder"] = folder } };
        await local.InitializeAsync();
        await local.ExpectTextAsync("/", "News from close by");

        await File.WriteAllTextAsync(footer, "\n{{ site.nmae }}");
        Assert.Contains("partials/footer.liquid:2", (await SendAsync(local, "GET /")).Text);
        Assert.Contains("partials/footer.liquid:2", (await CommandLine.RunAsync(site, "theme", "push", folder)).Output);
        await File.WriteAllTextAsync(footer, "My footer");
        Assert.Contains("My footer", await local.GetTextAsync("/"));

        await RunAsync(site, "theme", "push", folder, "--activate");
        await site.ExpectTextAsync("/", "My footer");
    }

    private static async Task RunAsync(TestSite target, params string[] arguments)
    {
        var result = await CommandLine.RunAsync(target, arguments);
        Assert.True(result.ExitCode == 0, result.Output);
    }

    private Task<TestStory.Reply> SetAsync(object values) =>
        SendAsync(site, Change, new { themeSettings = new Dictionary<string, object> { ["Harbour"] = values } });

    /// <summary>A site of its own, because a theme changes every page.</summary>
    public sealed class ThemedSite : OneProcessSite
    {
        public ThemedSite() => Settings["Cdn__Life"] = "00:01:00";
    }
}
