using System.Net;
using System.Net.Http.Json;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>
/// The life of an article from the API: receipts, corrections, changed headlines, older copies, withdrawal.
/// </summary>
public abstract class ArticleLifecycleTests(TestSite site)
{
    private readonly string guid = "life-" + Guid.NewGuid();

    private object Article(
        string headline,
        string body,
        string updated,
        string section = "News / Politics",
        string status = "published"
    ) =>
        new
        {
            guid,
            headline,
            section,
            language = "en",
            status,
            standfirst = "A standfirst of its own.",
            body = $"<p>{body}</p>",
            bylines = new[] { "Mara Velde" },
            topics = new[] { "rivers" },
            firstPublished = "2026-05-03T08:00:00Z",
            updated,
            source = new { name = "The End-to-End Gazette" },
        };

    [Fact, Trait("level", "quick")]
    public async Task Receipts_show_when_an_article_was_stored_indexed_and_visible()
    {
        var id = await site.PostArticleAsync(Article("Receipts are kept", "Words.", "2026-05-03T08:00:00Z"));
        var receipts = await site.ExpectValueAsync("all receipts", async () =>
        {
            var now = await site.GetReceiptsAsync(id);
            return now["visible"] is not null && now["indexed"] is not null && now["stored"] is not null ? now : null;
        });
        Assert.NotNull(receipts["received"]);
        Assert.Equal(await site.WaitForPathAsync(id), receipts["path"]!.GetValue<string>());
        Assert.Equal(1, receipts["version"]!.GetValue<int>());
    }

    [Fact, Trait("level", "quick")]
    public async Task Only_a_newer_changed_copy_creates_a_new_version()
    {
        var first = Article("Bridge closed for a week", "The bridge is closd.", "2026-05-03T08:00:00Z");
        var id = await site.PostArticleAsync(first);
        await site.ExpectAsync("the first version", async () =>
            (await site.GetArticlePageAsync(id))?.Contains("closd") == true
        );
        Assert.Equal(id, await site.PostArticleAsync(first));

        Assert.Equal(
            id,
            await site.PostArticleAsync(
                Article("Bridge closed for a week", "The bridge is closed.", "2026-05-03T09:00:00Z")
            )
        );
        await site.ExpectAsync("the correction", async () =>
            (await site.GetArticlePageAsync(id))?.Contains("is closed.") == true
        );

        Assert.Equal(
            id,
            await site.PostArticleAsync(Article("Bridge closed for a week", "An older copy.", "2026-05-03T08:30:00Z"))
        );
        var last = await site.PostArticleAsync(
            new
            {
                guid = guid + "-after",
                headline = "Afterwards",
                section = "News",
                language = "en",
                body = "<p>x</p>",
            }
        );
        await site.WaitForPathAsync(last);
        Assert.Contains("is closed.", await site.GetArticlePageAsync(id));
        // Pages do not wait for receipts and search: these may be a moment behind them.
        await site.ExpectAsync("the receipt of the correction", async () =>
            (await site.GetReceiptsAsync(id))["version"]!.GetValue<int>() >= 2
        );
        Assert.Equal(2, (await site.GetReceiptsAsync(id))["version"]!.GetValue<int>());
        await site.ExpectAsync("its receipt from search", async () =>
            (await site.GetReceiptsAsync(id))["indexed"] is not null
        );
        Assert.Single((await site.SearchAsync("q=%22Bridge+closed+for+a+week%22"))["hits"]!.AsArray(), hit =>
            hit!["id"]!.GetValue<string>() == id
        );
    }

    [Fact, Trait("level", "quick")]
    public async Task A_changed_headline_redirects_the_old_address()
    {
        var id = await site.PostArticleAsync(Article("Mayor to step down", "He says so.", "2026-05-03T08:00:00Z"));
        var before = await site.WaitForPathAsync(id);
        Assert.StartsWith("/news/politics/2026/05/03/mayor-to-step-down-", before);
        await site.ExpectAsync("the page", async () =>
            (await site.Reader.GetAsync(before)).StatusCode == HttpStatusCode.OK
        );

        await site.PostArticleAsync(
            Article("Mayor stays after all", "He says so now.", "2026-05-03T10:00:00Z", "News / Local")
        );
        await site.ExpectAsync("the redirect", async () =>
        {
            using var old = await site.Reader.GetAsync(before);
            return old.StatusCode == HttpStatusCode.MovedPermanently
                && old.Headers.Location!.ToString().Contains("/news/local/2026/05/03/mayor-stays-after-all-");
        });
        Assert.Contains("Mayor stays after all", await site.GetTextAsync("/news/local"));
        Assert.DoesNotContain("Mayor to step down", await site.GetTextAsync("/news/politics"));
    }

    [Fact, Trait("level", "quick")]
    public async Task A_deleted_article_disappears_everywhere_until_it_is_revived()
    {
        // A running site may have articles of earlier test runs.
        var others = await FoundAsync();
        var id = await site.PostArticleAsync(
            Article("Rumour about the harbour", "Perhaps it is so.", "2026-05-03T08:00:00Z")
        );
        var path = await site.WaitForPathAsync(id);
        await site.ExpectAsync("it in search", async () => await FoundAsync() == others + 1);

        using (
            var answer = await site.Operator.PostAsJsonAsync(
                $"/api/articles/{id}/kill",
                new
                {
                    reason = "Letter of 3 May",
                    note = "Removed <after> a court order.",
                    kind = "Legal",
                }
            )
        )
            Assert.Equal(HttpStatusCode.Accepted, answer.StatusCode);
        await site.ExpectAsync("451", async () =>
            (await site.Reader.GetAsync(path)).StatusCode == HttpStatusCode.UnavailableForLegalReasons
        );
        Assert.Contains("Removed &lt;after> a court order.", (await site.GetTextAsync(path)).Replace("&gt;", ">"));
        await site.ExpectAsync("it out of search", async () => await FoundAsync() == others);
        Assert.DoesNotContain(id, await site.GetTextAsync("/"));
        Assert.DoesNotContain(id, await site.GetTextAsync("/feed.xml"));

        using (var answer = await site.Operator.PostAsync($"/api/articles/{id}/revive", null))
            Assert.Equal(HttpStatusCode.Accepted, answer.StatusCode);
        await site.ExpectAsync("it back", async () =>
            (await site.GetArticlePageAsync(id))?.Contains("Perhaps it is so.") == true
        );

        async Task<int> FoundAsync() =>
            (await site.SearchAsync("q=%22Rumour+about+the+harbour%22"))["total"]!.GetValue<int>();
    }

    [Fact, Trait("level", "quick")]
    public async Task Right_to_left_articles_have_their_direction_and_addresses_in_their_own_script()
    {
        var id = await site.PostArticleAsync(
            new
            {
                guid = guid + "-fa",
                language = "fa",
                section = "ایران / جامعه",
                headline = "پل تازه بر رود گشوده شد",
                body = "<p>پل تازه‌ای روز سه‌شنبه بر رود گشوده شد.</p>",
            }
        );
        var path = await site.WaitForPathAsync(id);
        Assert.Contains("پل-تازه-بر-رود-گشوده-شد", Uri.UnescapeDataString(path));
        var page = await site.GetArticlePageAsync(id);
        Assert.Contains("dir=\"rtl\"", page);
        Assert.Contains("lang=\"fa\"", page);
        await site.ExpectAsync("it in search", async () =>
            (await site.SearchAsync("q=" + Uri.EscapeDataString("گشوده رود")))["hits"]!
                .AsArray()
                .Any(hit => hit!["id"]!.GetValue<string>() == id)
        );
    }
}
