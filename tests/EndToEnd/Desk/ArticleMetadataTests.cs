using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Desk;

/// <summary>An article's date, its end, and what search engines and social networks show of it.</summary>
public sealed class ArticleMetadataTests(OneProcessSite site)
{
    private readonly TestStory story = new(site);

    [Fact]
    public async Task The_checklist_quotes_the_terms_of_the_lead_and_of_pictures_in_the_text()
    {
        var lead = await TestPicture.UploadAsync(site);
        var inText = await TestPicture.UploadAsync(site);
        var article = story.Create(
            new
            {
                pictures = new[] { new { mediaId = lead.Id, alt = "" } },
                body = $"<img src=\"/media/{inText.Id}\" alt=\"\">",
            }
        );
        var draft = await TestDraft.CreateAsync(site, new { article });
        Assert.DoesNotContain("Check the terms", (await draft.SendAsync("GET /check")).Text);

        await lead.SendAsync("PATCH", new { rights = "NORWAY OUT" });
        await inText.SendAsync("PATCH", new { rights = "NO ARCHIVE" });
        Assert.Matches("IMG_0042.jpg: NO ARCHIVE.*NORWAY OUT", (await draft.SendAsync("GET /check")).Text);
        await draft.PublishAsync();
    }

    [Fact, Trait("level", "quick")]
    public async Task Search_and_sharing_have_their_own_title_description_and_picture()
    {
        var picture = await TestPicture.UploadAsync(site);
        var draft = await TestDraft.CreateAsync(
            site,
            new
            {
                article = story.Create(
                    new
                    {
                        metaTitle = "Found <here>",
                        metaDescription = "In short.",
                        sharePicture = new { mediaId = picture.Id },
                    }
                ),
            }
        );
        var id = (await draft.PublishAsync())["articleId"]!;

        var page = (await site.GetArticlePageAsync(id))!;
        Assert.Contains("<title>Found &lt;here&gt; |", page);
        Assert.Contains("og:title\" content=\"Found &lt;here&gt;\"", page);
        Assert.Contains("name=\"description\" content=\"In short.\"", page);
        Assert.Matches($"og:image\" content=\"[^\"]*{picture.Id}", page);
        Assert.Contains("<h1>First", page);
        Assert.DoesNotContain("<img", page);
        await SendAsync(site, $"POST /api/media/{picture.Id}/kill");
        await site.SettleAsync();
        Assert.DoesNotContain(picture.Id, await site.GetArticlePageAsync(id));
    }

    [Theory]
    [InlineData("noIndex", true, "<meta name=\"robots\" content=\"noindex\">")]
    [InlineData("canonicalUrl", "https://first.example/a", "rel=\"canonical\" href=\"https://first.example/a\"")]
    public async Task An_article_that_is_not_to_be_indexed_here_leaves_the_sitemaps(
        string field,
        object value,
        string tag
    )
    {
        await story.PostAsync();
        await site.SettleAsync();
        var sitemaps = new[] { "/sitemap-news.xml", $"/sitemap-{site.Now:yyyy-MM}.xml" };
        await Assert.AllAsync(sitemaps, async path =>
            Assert.Contains(story.Id, await site.Reader.GetStringAsync(path))
        );

        await story.SendAsync("PATCH", new Dictionary<string, object> { [field] = value });

        await story.WaitForPageAsync(tag);
        await site.SettleAsync();
        await Assert.AllAsync(sitemaps, async path =>
            Assert.DoesNotContain(story.Id, await site.Reader.GetStringAsync(path))
        );
    }

    [Fact]
    public async Task A_bad_value_is_rejected_in_a_whole_article_and_in_a_patch()
    {
        var sent = await story.PostAsync(new { noIndex = "maybe" });
        await story.PostAsync();

        Assert.Equal((400, "noIndex"), (sent.Status, sent["field"]));
        Assert.Equal(400, (await story.SendAsync("PATCH", new { noIndex = "maybe" })).Status);
        Assert.Equal(400, (await story.SendAsync("PATCH", new { canonicalUrl = "javascript:alert(1)" })).Status);
        Assert.Equal(400, (await story.SendAsync("PATCH", new { unpublishAt = site.Now.AddDays(-1) })).Status);
    }

    [Fact]
    public async Task An_article_leaves_the_site_at_its_expiry_and_can_be_published_again()
    {
        var unpublishAt = site.Now.AddHours(2);
        var draft = await TestDraft.CreateAsync(site, new { article = story.Create(new { unpublishAt }) });
        Assert.Equal(400, (await draft.SendAsync("POST /publish", new { time = unpublishAt.AddHours(1) })).Status);
        var id = (await draft.PublishAsync())["articleId"]!;
        Assert.NotNull(await site.GetArticlePageAsync(id));

        await site.AdvancePastAsync(unpublishAt);

        Assert.Null(await site.GetArticlePageAsync(id));
        Assert.Equal(
            "published",
            (await SendAsync(site, $"PATCH /api/articles/{id}", new { status = "Published" }))["state"]
        );
    }

    [Fact]
    public async Task A_draft_is_published_and_redated_with_a_date_in_the_past()
    {
        var draft = await TestDraft.CreateAsync(site, new { article = story.Create() });
        Assert.Equal(400, (await draft.SendAsync("POST /publish", new { firstPublished = "2999-01-01" })).Status);

        var id = (await draft.PublishAsync(new { firstPublished = "2019-03-04T09:00" }))["articleId"]!;
        Assert.Contains("/2019/03/04/", await site.WaitForPathAsync(id));

        await draft.PublishAsync(new { firstPublished = "2019-03-06T09:00" });
        Assert.Contains("/2019/03/06/", await site.WaitForPathAsync(id));
    }

    [Fact]
    public async Task The_desk_sorts_filters_by_date_and_opens_a_public_URL()
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        foreach (var (headline, day) in new[] { ("Bravo", 10), ("alpha", 11), ("Charlie", 12) })
            await new TestStory(site).PostAsync(new { headline, firstPublished = $"2001-05-{day}T23:30:00Z" });
        await story.PostAsync();
        var path = await site.WaitForPathAsync(story.Id);
        const string List = "/newsroom?view=published&from=2001-05-10&until=";

        Assert.Matches("(?s)>Charlie<.*>alpha<.*>Bravo<", await editor.GetPageAsync(List + "2001-05-12"));
        Assert.Matches("(?s)>Bravo<.*>alpha<.*>Charlie<", await editor.GetPageAsync(List + "2001-05-12&sort=changed"));
        Assert.Matches("(?s)>alpha<.*>Bravo<.*>Charlie<", await editor.GetPageAsync(List + "2001-05-12&sort=headline"));
        Assert.DoesNotMatch($">Charlie<|{story.Marker}", await editor.GetPageAsync(List + "2001-05-11"));
        Assert.Equal(400, (await SendAsync(site, "GET /api/articles?publishedSince=soon")).Status);
        var url = Uri.EscapeDataString(new Uri(site.Address, $"{path}?utm_source={new string('x', 300)}").AbsoluteUri);
        using var found = await editor.Http.GetAsync("/newsroom?q=" + url);
        Assert.Equal($"/newsroom/articles/{story.Id}", found.Headers.Location?.OriginalString);
    }
}
