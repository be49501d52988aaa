using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Urls;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Themes;

/// <summary>Menus, profiles, logos and the Subscribe button, from the settings to cached pages.</summary>
public sealed class MastheadDataTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    private const string Change = "PATCH /api/site/settings";

    [Fact]
    public async Task A_nested_menu_follows_new_and_hidden_subsections()
    {
        await TestTheme.ActivateAsync(
            site,
            "{% for one in site.sections %}{{ one.name }}({{ one.children | map: 'name' | join }}){% endfor %}"
        );
        await PostAsync("Towns / Oster");
        var other = await PostAsync("Sport");
        await site.ExpectTextAsync(other, "Towns(Oster)");

        await PostAsync("Towns / Farrow");
        await site.ExpectTextAsync(other, "Towns(Farrow Oster)");

        var hidden = await SendAsync(site, "PATCH /api/site/sections/towns~oster", new { isHidden = true });
        Assert.True(hidden.Status == 200, hidden.Text);
        await site.ExpectTextAsync(other, "Towns(Farrow)");

        async Task<string> PostAsync(string section) =>
            await site.WaitForPathAsync(
                await site.PostArticleAsync(
                    new
                    {
                        guid = section,
                        headline = section,
                        section,
                        language = "en",
                        body = section,
                    }
                )
            );
    }

    [Fact]
    public async Task Subscribe_leads_to_the_memberships_or_else_to_the_newsletters()
    {
        const string Button = "class=\"subscribe-button\" href=\"/_account";
        Assert.DoesNotContain(Button, await site.GetTextAsync("/"));
        await SendAsync(site, Change, new { newsletters = new[] { new { id = "daily", name = "Daily" } } });
        await site.ExpectTextAsync("/", Button + "?");
        await MemberSite.AddOffersAsync(site);
        await site.ExpectTextAsync("/", Button + "/join");
        Assert.Contains(">Newsletters</a>", await site.GetTextAsync("/_account/join"));
    }

    [Theory]
    [InlineData("broadsheet", "<source media=\"(prefers-color-scheme: dark)\" srcset=\"/assets/picture.")]
    [InlineData("journal", "<source media=\"(prefers-color-scheme: dark)\" srcset=\"/assets/picture.")]
    [InlineData("channel", "<img src=\"/assets/picture.")]
    public async Task A_shipped_theme_shows_the_profiles_and_the_dark_logo(string theme, string markup)
    {
        var logo = (await SendAsync(site, "POST /api/site/settings/pictures", TestTheme.Svg))["id"];
        var profiles = new[] { new { name = theme, address = "https://social.example/@us" } };
        await SendAsync(
            site,
            Change,
            new
            {
                theme,
                logo,
                darkLogo = logo,
                profiles,
            }
        );
        await site.ExpectTextAsync("/", $"@us\" rel=\"me external noopener\">{theme}</a>");
        Assert.Contains(markup, await site.GetTextAsync("/"));
    }

    [Fact]
    public async Task An_unknown_dark_logo_and_a_profile_without_a_URL_are_rejected()
    {
        Assert.StartsWith("darkLogo:", (await SendAsync(site, Change, new { darkLogo = "none" }))["detail"]);
        var profiles = new[] { new { name = "Mastodon", address = "@us" } };
        Assert.StartsWith("profiles,", (await SendAsync(site, Change, new { profiles }))["detail"]);
    }
}
