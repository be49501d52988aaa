using Broadsheet.Ingestion.Exports;
using Xunit;

namespace Broadsheet.Tests.Unit.Ingestion.Exports;

public sealed class WordPressPathsTests
{
    private const int Id = 560313191;
    private const string Target = "/?p=560313191";

    private readonly WordPressPaths paths = new();

    [Theory]
    [InlineData("/old-post/")]
    [InlineData("/2025/Old-Post")]
    [InlineData("/2025/03/04/old%2Dpost/")]
    [InlineData("/news/local/old-post.html")]
    [InlineData("/index.php/2025/03/old-post/")]
    [InlineData("/2025/old-post-2/")]
    [InlineData("/archives/560313191")]
    [InlineData("/2025/%D9%BE%D9%84/", "پل")]
    [InlineData("/2025/%d9%be%d9%84/", "پل")]
    [InlineData("/Мост", "мост")]
    public void A_URL_that_ends_like_a_permalink_is_set_aside_wherever_it_leads(string url, string slug = "old-post")
    {
        paths.AddPost(Id, slug, []);

        Assert.Equal(RedirectConflict.Possible, paths.FindConflict(url, "/elsewhere"));
    }

    [Theory]
    [InlineData("/old-post/2025/")]
    [InlineData("/2025-03-old-post")]
    [InlineData("/topics/old-post/")]
    [InlineData("/story_560313191.cms")]
    public void A_former_URL_that_a_custom_structure_can_make_is_set_aside(string url)
    {
        paths.AddPost(Id, "old-post", [url]);

        Assert.Equal(RedirectConflict.Possible, paths.FindConflict(url, Target));
    }

    [Theory]
    [InlineData("/?p=11")]
    [InlineData("/?name=old-post")]
    [InlineData("/archives/11")]
    [InlineData("/2025/bold-poster/")]
    public void A_former_URL_that_no_structure_can_make_is_redirected(string url)
    {
        paths.AddPost(Id, "old-post", [url]);

        Assert.Equal(RedirectConflict.None, paths.FindConflict(url, Target));
    }

    [Theory]
    [InlineData("/Category/News", "/news", "Certain")]
    [InlineData(Target, Target, "Certain")]
    [InlineData("/Shop", "/shop/", "Certain")]
    [InlineData("/archives/category/news", "/news", "Possible")]
    [InlineData("/index.php/about", "/about", "Possible")]
    [InlineData("/shop", "https://shop.example/shop", "None")]
    [InlineData("/company/about", "/about", "None")]
    [InlineData("/category/olds", "/news", "None")]
    [InlineData("/topics/ferry", "/tag/ferry/", "None")]
    [InlineData("/uploads/ferry.jpg", "/media/a.jpg", "None")]
    [InlineData("/news/2025/03/04/ferry-0123456789abcdef", Target, "None")]
    public void Only_URLs_that_WordPress_serves_conflict(string from, string to, string conflict)
    {
        paths.AddPost(Id, "ferry", []);
        paths.AddUrl("/category/news/");
        paths.AddUrl("/about");

        Assert.Equal(conflict, paths.FindConflict(from, to).ToString());
    }
}
