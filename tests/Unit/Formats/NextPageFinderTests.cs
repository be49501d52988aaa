using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Pages;
using Broadsheet.Text.Html;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>Links to the next page of an article, and links to other articles that look alike.</summary>
public sealed class NextPageFinderTests
{
    [Theory]
    [InlineData("/2026/harbour", "?page=2", 2)]
    [InlineData("/2026/harbour/", "2/", 2)]
    [InlineData("/2026/harbour/2/", "/2026/harbour/3/", 3)]
    [InlineData("/harbour-123.html", "harbour-123-p2.html", 2)]
    [InlineData("/harbour?id=7", "/harbour?id=7&page=2", 2)]
    [InlineData("/harbour?id=7&page=9", "/harbour?id=7&page=10", 10)]
    [InlineData("/harbour,1.html", "/harbour,2.html", 2)]
    public void The_next_page_differs_in_its_number(string here, string link, int number) =>
        Assert.Equal(number, Find(here, link)?.Number);

    [Theory]
    [InlineData("/2026/05/03/harbour", "/2026/05/04/otters")]
    [InlineData("/articles/1001", "/articles/1002")]
    [InlineData("/harbour", "/harbour?page=3")]
    [InlineData("/harbour", "/harbour/comment-page-2")]
    [InlineData("/harbour?page=2", "/harbour")]
    [InlineData("/harbour", "https://other.example/harbour?page=2")]
    public void Other_links_lead_to_other_articles(string here, string link) => Assert.Null(Find(here, link));

    private static NextPage? Find(string here, string link)
    {
        var address = new Uri(new Uri("https://paper.example"), here);
        var page = HtmlCleaner.Parse($"<link rel='next' href='{link}'><p>Text</p><a href='/about'>x</a>").Value!;
        return NextPageFinder.Find(page, address, address);
    }
}
