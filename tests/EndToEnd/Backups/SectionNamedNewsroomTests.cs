using System.Net;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Backups;

/// <summary>A site that had a static page and a section at <c>/newsroom</c> in an earlier release.</summary>
public sealed class SectionNamedNewsroomTests
{
    [Fact]
    public async Task The_page_and_the_section_move_and_articles_and_feeds_keep_their_URLs()
    {
        await using var store = await StoreSite.StartAsync("sqlite", async empty =>
        {
            var pages = Directory.CreateDirectory(Path.Combine(empty.Folder, "pages")).FullName;
            await File.WriteAllTextAsync(Path.Combine(pages, "newsroom.md"), "# Newsroom\n\nMeet our reporters.");
            empty.Settings["Site__Pages"] = pages;
        });
        var site = store.Site;
        Assert.Contains("Meet our reporters.", await site.GetTextAsync("/newsroom-section"));

        var (newId, oldId) = (
            await site.PostArticleAsync(
                new
                {
                    guid = "prize",
                    language = "en",
                    section = "Newsroom / Awards",
                    headline = "A prize",
                    body = "<p>We won.</p>",
                }
            ),
            "abcdefgh23456777"
        );
        var newPath = await site.WaitForPathAsync(newId);
        Assert.StartsWith("/newsroom-section/awards/", newPath);
        // The same article as the earlier release stored it.
        await store.SendAsync(
            "POST",
            "/api/backup/articles",
            new StringContent(MakeOld(await store.GetAsync("/api/backup/articles")))
        );
        await store.SendAsync("POST", "/api/rebuild/pages");

        var oldPath = await site.WaitForPathAsync(oldId);
        Assert.Equal(MakeOld(newPath), oldPath);
        foreach (var address in new[] { site.Address, site.Mirror })
            Assert.Contains("We won.", await site.Reader.GetStringAsync(new Uri(address, oldPath)));
        await site.ExpectAsync("both articles in the section", async () =>
            (await site.ReadListedIdsAsync("/newsroom-section")).ToHashSet().SetEquals([oldId, newId])
        );
        Assert.Contains("Meet our reporters.", await site.GetTextAsync("/newsroom-section"));
        var home = await site.GetTextAsync("/");
        Assert.Contains("href=\"/newsroom-section\"", home);
        Assert.DoesNotContain("href=\"/newsroom\"", home);
        foreach (var list in new[] { "/newsroom", "/newsroom/awards" })
        {
            using var moved = await site.Reader.GetAsync(list);
            Assert.Contains(oldPath, await site.Reader.GetStringAsync(moved.Headers.Location));
        }
        await site.PostArticleAsync(
            new
            {
                section = "Newsroom / Help",
                headline = "Ask us",
                body = "<p>Call.</p>",
            }
        );
        await site.SettleAsync();
        using (var moved = await site.Reader.GetAsync("/newsroom/help"))
            Assert.Equal("/newsroom-section/help", moved.Headers.Location?.OriginalString);
        using var editor = await NewsroomClient.CreateAsync(site);
        Assert.Contains("New article", await editor.GetPageAsync("/newsroom"));
        Assert.Contains("The Broadsheet manual", await editor.GetPageAsync("/newsroom/help"));
        foreach (var feed in new[] { "/newsroom/feed.xml", "/newsroom/awards/feed.atom" })
        {
            using var moved = await site.Reader.GetAsync(feed);
            Assert.Equal(HttpStatusCode.MovedPermanently, moved.StatusCode);
            Assert.Contains(oldPath, await site.Reader.GetStringAsync(moved.Headers.Location));
        }

        string MakeOld(string text) => text.Replace(newId, oldId).Replace("newsroom-section", "newsroom");
    }
}
