using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Broadsheet.Contracts;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>Cards tell that an article has changed, and their pages change with it.</summary>
public sealed class CardStatusTests : RenderingServiceTestBase
{
    [Theory]
    [InlineData("/")]
    [InlineData("/latest")]
    public async Task The_card_of_a_live_blog_has_the_time_of_its_last_post(string path)
    {
        var blog = First with { Version = 2, Kind = ArticleKind.Live };
        var last = ArticleSamples.Post(blog, 2) with { Updated = blog.Updated.AddHours(10) };
        await Model.StoreAsync([ArticleSamples.Published(blog)], default);
        await Model.StorePostsAsync([ArticleSamples.Post(blog, 1), last], default);

        var (page, tags) = await ReadAsync(path);
        var time = FindCard(page, blog).QuerySelector("time")!.GetAttribute("datetime");
        Assert.Equal($"{last.Updated:s}Z", time);
        Assert.Contains("posts:" + blog.Id, tags);
    }

    [Theory]
    [InlineData(ArticleNoteKind.Update, "Updated", "Update")]
    [InlineData(ArticleNoteKind.Correction, "Corrected", "Correction")]
    [InlineData(ArticleNoteKind.Retraction, "Retraction", "Retraction")]
    public async Task The_gravest_note_is_named_on_the_card_and_below_the_byline(
        ArticleNoteKind kind,
        string label,
        string name
    )
    {
        var note = new ArticleNote
        {
            Kind = kind,
            Time = First.Updated,
            Text = "It was Tuesday.",
            Language = "en",
        };
        var later = note with { Kind = ArticleNoteKind.Update, Time = note.Time.AddHours(1) };
        await Model.StoreAsync([ArticleSamples.Published(First with { Version = 2, Notes = [note, later] })], default);

        var (latest, _) = await ReadAsync("/latest");
        Assert.Equal(label, FindCard(latest, First).QuerySelector(".meta b")!.TextContent);
        var (article, _) = await ReadAsync(First.Path!);
        var link = article.QuerySelector(".about .updated a")!;
        Assert.Equal(name, link.TextContent);
        Assert.Contains(note.Text, article.QuerySelector(link.GetAttribute("href")!)!.TextContent);
    }

    [Fact]
    public async Task The_home_page_has_the_tags_of_exactly_the_articles_on_it()
    {
        var articles = Enumerable.Range(10, 200).Select(number => FrontPageSamples.Create(number, 9, number % 3 > 0));
        await Model.StoreAsync([.. articles.Select(article => ArticleSamples.Published(article))], default);

        var (page, tags) = await ReadAsync("/");
        var shown = page.QuerySelectorAll("a[href*='/2026/']").Select(link => link.GetAttribute("href")![^16..]);
        Assert.Equal(
            shown.Distinct().Select(ArticleTag.FromId).Order(),
            tags.Where(tag => tag.StartsWith("article:", StringComparison.Ordinal)).Order()
        );
    }

    private static IElement FindCard(IDocument page, Article article) =>
        page.QuerySelector($".card a[href$='{article.Id}']")!.Closest(".card")!;

    private async Task<(IDocument Page, string[] Tags)> ReadAsync(string path)
    {
        using var response = await Reader.GetAsync(path);
        return (
            new HtmlParser().ParseDocument(await response.Content.ReadAsStringAsync()),
            response.Headers.GetValues(PageHeaderNames.CacheTag).Single().Split(',')
        );
    }
}
