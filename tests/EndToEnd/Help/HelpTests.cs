using System.Net;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Help;

/// <summary>The manual at <c>/newsroom/help</c>.</summary>
public sealed class HelpTests(OneProcessSite site)
{
    [Fact, Trait("level", "quick")]
    public async Task Every_link_anchor_and_picture_of_the_help_works_without_a_sign_in()
    {
        var waiting = new Queue<string>(["/newsroom/help"]);
        var links = new HashSet<string>();
        var pages = new Dictionary<string, string>();

        while (waiting.TryDequeue(out var path))
        {
            if (pages.ContainsKey(path))
                continue;
            pages[path] = await site.Reader.GetStringAsync(path);
            foreach (Match link in Regex.Matches(pages[path], "(?:href|src)=\"(/newsroom/help[^\"]*)\""))
                if (links.Add(link.Groups[1].Value))
                    waiting.Enqueue(link.Groups[1].Value.Split('#')[0]);
        }

        Assert.Contains("/newsroom/help/releases/0.6", pages.Keys);
        Assert.Contains("/newsroom/help/reference/api/articles", pages.Keys);
        Assert.Contains(pages, page => page.Key.Contains("desk.png") && page.Value.Contains("PNG"));
        Assert.Empty(
            from link in links.Select(link => link.Split('#'))
            where link.Length > 1 && !pages[link[0]].Contains($"id=\"{link[1]}\"")
            select string.Join('#', link)
        );
        Assert.DoesNotContain(pages, page => Regex.IsMatch(page.Value, "href=\"(?!https:)[^\"]*\\.md"));
    }

    [Theory]
    [InlineData("/newsroom/help/editors/nothing")]
    [InlineData("/newsroom/help/images/nothing.png")]
    [InlineData("/newsroom/help/decisions")]
    public async Task What_the_manual_lacks_is_not_found(string path)
    {
        using var response = await site.Reader.GetAsync(path);

        Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
    }

    [Fact]
    public async Task A_wrong_url_offers_the_pages_with_its_words()
    {
        using var response = await site.Reader.GetAsync("/newsroom/help/restore.md");

        Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
        Assert.Contains("/newsroom/help/deployment/restore#", await response.Content.ReadAsStringAsync());
    }

    [Fact]
    public async Task Browsers_keep_a_picture_but_no_page()
    {
        using var page = await site.Reader.GetAsync("/newsroom/help/get-started/tutorial");
        var url = Regex.Match(await page.Content.ReadAsStringAsync(), "/newsroom/help/images/[^\"]+").Value;
        using var picture = await site.Reader.GetAsync(url);

        Assert.True(page.Headers.CacheControl!.NoStore);
        Assert.True(picture.Headers.CacheControl!.Public);
    }

    [Fact]
    public async Task The_words_of_a_search_stay_text()
    {
        var page = await site.Reader.GetStringAsync(
            "/newsroom/help?q=" + Uri.EscapeDataString("\"><video> restore:* (")
        );

        Assert.Contains("/newsroom/help/deployment/restore", page);
        Assert.DoesNotContain("<video", page);
    }

    [Fact]
    public async Task The_palette_finds_a_heading_by_the_beginnings_of_its_words()
    {
        using var writer = await NewsroomClient.CreateAsync(site, "writer");

        var entries = (await writer.GetJsonAsync("/newsroom/api/palette?q=chart+dra"))["entries"]!.AsArray();

        Assert.Contains("/newsroom/help/editors/writing#draw-a-chart", entries.Select(entry => (string?)entry!["url"]));
        Assert.Contains("/newsroom/help?q=chart%20dra", entries.Select(entry => (string?)entry!["url"]));
    }
}
