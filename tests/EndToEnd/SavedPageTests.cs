using System.Diagnostics;
using System.Net;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>A page saved as text becomes an article that readers find everywhere.</summary>
public abstract class SavedPageTests(TestSite site, ITestOutputHelper output)
{
    private const string OwnPage = """
        Home › Culture › Music

        Orchestra of Lowmere plays its first season without a conductor

        Players of the Lowmere Chamber Orchestra rehearse in the old grain hall, 3 March 2026. (Photo by Ilse Brandt)

        The Lowmere Chamber Orchestra opened its season on Tuesday without anybody on the podium, and the hall — sold out for the first time in nine years — stood at the end.

        “We had to learn to breathe together,” said the leader of the second violins, Oda Finnmark, after the concert.

        The players vote on tempi, bowings and encores; a quorum of nineteen is needed, which the statutes call “a reasonable noise”.

        Visitors who watched on the hall's own Roku channel asked why nobody bowed first.

        This newspaper's website can also be reached at these addresses:

        www.lowmere-gazette.example

        gazette-mirror.example

        SHARE THIS ARTICLE
        Watch the Gazette on Apple TV and Roku
        """;

    [Fact, Trait("level", "quick")]
    public async Task A_page_saved_as_text_appears_in_all_lists_the_feed_and_search()
    {
        var page = await WaitUntilEverywhereAsync(
            OwnPage,
            "/culture/music",
            "Orchestra of Lowmere plays its first season without a conductor",
            "bowings quorum"
        );
        Assert.Contains("Music</a>", page);
        Assert.Contains("rehearse in the old grain hall", page);
        Assert.Contains("Ilse Brandt", page);
        Assert.DoesNotContain("Photo by Ilse Brandt", page);
        foreach (
            var paragraph in new[]
            {
                "the hall — sold out for the first time in nine years — stood at the end.",
                "“We had to learn to breathe together,” said",
                "which the statutes call “a reasonable noise”.",
                "asked why nobody bowed first.",
            }
        )
            Assert.Contains(paragraph, Decoded(page));
        foreach (
            var noise in new[]
            {
                "lowmere-gazette.example",
                "gazette-mirror.example",
                "can also be reached",
                "SHARE THIS",
                "Apple TV",
            }
        )
            Assert.DoesNotContain(noise, page);
    }

    private async Task<string> WaitUntilEverywhereAsync(string text, string section, string headline, string words)
    {
        var started = Stopwatch.GetTimestamp();
        var id = await site.PostDocumentAsync(text);
        var accepted = Stopwatch.GetElapsedTime(started);
        var path = await site.WaitForPathAsync(id);
        Assert.StartsWith(section + "/", path);
        var found = new Dictionary<string, Func<Task<bool>>>
        {
            ["page"] = async () => await site.GetArticlePageAsync(id) is not null,
            ["home"] = async () => (await site.GetTextAsync("/")).Contains(path),
            ["section"] = async () => (await site.GetTextAsync(section)).Contains(path),
            ["feed"] = async () => (await site.GetTextAsync("/feed.xml")).Contains(path),
            ["search"] = async () =>
                (await site.SearchAsync("q=" + Uri.EscapeDataString(words)))["hits"]!
                    .AsArray()
                    .Any(hit => hit!["id"]!.GetValue<string>() == id),
            ["search page"] = async () =>
                (await site.GetTextAsync("/search?q=" + Uri.EscapeDataString(words))).Contains(path),
        };
        foreach (var (where, look) in found)
        {
            await site.ExpectAsync($"{headline} on {where}", look);
            output.WriteLine(
                $"{site.Shape}: {where} after {Stopwatch.GetElapsedTime(started).TotalMilliseconds:0} ms (accepted after {accepted.TotalMilliseconds:0} ms)"
            );
        }
        var page = await site.GetTextAsync(path);
        Assert.Contains(headline, Decoded(page));
        return page;
    }

    private static string Decoded(string html) => WebUtility.HtmlDecode(html);
}
