using System.Net;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Urls;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Languages;

[Trait("level", "all")]
public sealed class SectionUrlTests : IAsyncLifetime
{
    private const string Sections = "/api/site/sections";

    private readonly OneProcessSite site = new() { Settings = { ["Site__Language"] = "fr" } };

    /// <inheritdoc />
    public ValueTask InitializeAsync() => site.InitializeAsync();

    /// <inheritdoc />
    public ValueTask DisposeAsync() => site.DisposeAsync();

    [Fact]
    public async Task A_new_section_separates_elided_words_and_its_URLs_survive_a_rename()
    {
        var created = await SendAsync("POST " + Sections, new { name = "L'étang" });
        await SendAsync("POST " + Sections, new { name = "L’île", parent = "letang" });
        var key = (
            await SendAsync("POST /api/keys", new { sections = "L'étang".Split(), scopes = "read write kill".Split() })
        )["key"];
        var path = await PublishAsync("L'étang / L’île", "Authorization: Bearer " + key);

        Assert.Equal(("letang", "/l-etang"), (created["id"], created["url"]));
        Assert.Null(created["formerNames.0"]);
        Assert.StartsWith("/l-etang/l-ile/2", path, StringComparison.Ordinal);
        foreach (var page in (string[])["/l-etang", "/l-etang/l-ile", "/l-etang/feed.atom", "/"])
            await site.ExpectTextAsync(page, path);
        foreach (var page in (string[])["/", path, "/l-etang/l-ile", "/sitemap-lists.xml"])
            Assert.DoesNotContain("/letang", await site.GetTextAsync(page), StringComparison.Ordinal);
        await site.ExpectTextAsync("/sitemap-lists.xml", "/l-etang/l-ile");
        await ExpectRedirectAsync("/letang/lile", "/l-etang/l-ile");
        Assert.Equal(409, (await SendAsync("POST " + Sections, new { name = "L étang" })).Status);
        Assert.Equal(path, (await SendAsync("GET /api/articles?section=l-etang"))["articles.0.path"]);
        Assert.Equal("section.letang", (await SendAsync("GET /api/site/fronts/section.l-etang"))["id"]);
        // A sender may take the name from the URL.
        Assert.StartsWith("/l-etang/2", await PublishAsync("l-etang"), StringComparison.Ordinal);

        await SendAsync($"PATCH {Sections}/letang", new { name = "Bord d'eau" });

        await ExpectRedirectAsync("/l-etang/l-ile", "/bord-d-eau/l-ile");
        await ExpectRedirectAsync("/l-etang/feed.atom", "/bord-d-eau/feed.atom");
        await ExpectRedirectAsync(path, path.Replace("/l-etang/", "/bord-d-eau/", StringComparison.Ordinal));

        await SendAsync($"PATCH {Sections}/bord-deau", new { name = "Lagune" });

        await ExpectRedirectAsync("/bord-d-eau", "/lagune");
        await ExpectRedirectAsync("/l-etang/l-ile", "/lagune/l-ile");
    }

    [Fact]
    public async Task A_subsection_keeps_its_URL_when_its_parent_is_merged()
    {
        foreach (var name in (string[])["Mer", "Terre", "Ciel"])
            await SendAsync("POST " + Sections, new { name });
        await SendAsync("POST " + Sections, new { name = "L'eau", parent = "mer" });
        await PublishAsync("Mer / L'eau");
        await site.SettleAsync();

        await SendAsync($"PATCH {Sections}/mer~leau", new { parent = "terre" });
        await ExpectRedirectAsync("/mer/l-eau", "/terre/l-eau");
        await SendAsync($"POST {Sections}/terre/merge", new { into = "mer" });
        await ExpectRedirectAsync("/terre/l-eau", "/mer/l-eau");
        await SendAsync($"POST {Sections}/mer/merge", new { into = "ciel" });

        await ExpectRedirectAsync("/mer/l-eau", "/ciel/l-eau");
        await site.ExpectTextAsync("/ciel/l-eau", "/ciel/l-eau/2");
    }

    [Fact]
    public async Task Sections_that_have_articles_keep_their_URLs()
    {
        var glued = await PublishAsync("L'étang");
        var apart = await PublishAsync("L eau");
        await site.SettleAsync();

        var respelt = await SendAsync($"PATCH {Sections}/letang", new { name = "L’Étang", description = "Thau" });
        var created = await SendAsync("POST " + Sections, new { name = "L'eau" });

        Assert.Equal(("/letang", "/leau"), (respelt["url"], created["url"]));
        await site.ExpectTextAsync("/letang", glued);
        await site.ExpectTextAsync("/l-eau", apart);
    }

    private Task<TestStory.Reply> SendAsync(string line, object? body = null) =>
        new TestStory(site).SendAsync(line, body);

    private async Task<string> PublishAsync(string section, string? header = null)
    {
        var story = new TestStory(site);
        Assert.Equal(202, (await story.PostAsync(new { section, language = "fr" }, header)).Status);
        return await site.WaitForPathAsync(story.Id);
    }

    private Task ExpectRedirectAsync(string from, string to) =>
        site.ExpectAsync($"a redirect from {from} to {to}", async () =>
        {
            using var response = await site.Reader.GetAsync(from);
            return response.StatusCode == HttpStatusCode.MovedPermanently
                && response.Headers.Location?.OriginalString == to;
        });
}
