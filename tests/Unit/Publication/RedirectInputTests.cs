using Broadsheet.Publication.Pages;
using Broadsheet.Publication.Redirects;
using Broadsheet.Site;
using Broadsheet.Site.Urls;
using Xunit;

namespace Broadsheet.Tests.Unit.Publication;

public sealed class RedirectInputTests
{
    private static readonly SiteOptions Site = new()
    {
        Address = "https://paper.example",
        Editions = { new() { Language = "fa" } },
    };

    [Theory]
    [InlineData("https://old.example/2023/Slug/#comments", "/2023/Slug")]
    [InlineData("http://old.example?p=11", "/?p=11")]
    [InlineData("/%d9%be//a b/", "/پ/a%20b")]
    [InlineData("/cafe%CC%81", "/café")]
    [InlineData("/a?z=1&utm_source=x&b=c+d&fbclid=2", "/a?b=c%20d&z=1")]
    [InlineData("/a%2fb%3F/100%25/c++?q=a%26b", "/a%2Fb%3F/100%25/c++?q=a%26b")]
    [InlineData("/a?utm=1&ref", "/a?ref&utm=1")]
    [InlineData("old/page", null)]
    [InlineData("mailto:desk@paper.example", null)]
    public void Spellings_of_a_url_have_one_key_which_is_its_own(string url, string? key)
    {
        Assert.Equal(key, FormerUrl.ToKey(url));
        Assert.Equal(key, FormerUrl.ToKey(key ?? url));
    }

    [Theory]
    [InlineData("/old/*", "/old/*")]
    [InlineData("/old/(.+)", "/old/(.+)")]
    [InlineData("^/old/(.*)", null)]
    public void A_literal_url_is_never_a_pattern(string from, string? key) =>
        Assert.Equal(
            key,
            new RedirectRequest
            {
                From = from,
                To = "/news",
                IsLiteral = true,
            }
                .Parse(Site)
                .Value?.Key
        );

    [Theory]
    [InlineData("/old/*")]
    [InlineData("/old/(.+)")]
    [InlineData("^/old/(.*)$")]
    public void An_exported_rule_is_imported_with_the_same_key(string key) =>
        Assert.Equal(
            key,
            RedirectFile.Read(RedirectCsv.WriteRow(key, new("/news", 301))).Value!.Rules[0].Parse(Site).Value?.Key
        );

    [Fact]
    public void Former_urls_that_are_left_out_are_reported()
    {
        var changes = new List<string>();
        Assert.Equal(["/a/", "/?p=1"], FormerUrl.Clean(["https://old.example/a/", "/a", "/", "a", "/?p=1"], changes));
        Assert.Contains("left out 2", Assert.Single(changes));
    }

    [Theory]
    [InlineData("/api/x", false)]
    [InlineData("/Newsroom", false)]
    [InlineData("/live", false)]
    [InlineData("/?utm_source=x", false)]
    [InlineData("/apiary", true)]
    [InlineData("/live/election", true)]
    [InlineData("/media/2020/a.jpg", true)]
    [InlineData("/articles/slug", true)]
    [InlineData("/health/ready", false)]
    [InlineData("/health/tips", true)]
    public void Only_urls_that_never_reach_the_table_are_rejected(string from, bool isAccepted) =>
        Assert.Equal(
            isAccepted,
            new RedirectRequest { From = from, To = "/news" }
                .Parse(Site)
                .Ok
        );

    [Theory]
    [InlineData("https://paper.example/a b?c#d", "/a%20b?c#d")]
    [InlineData("https://paper.example//other.example", "/other.example")]
    [InlineData("https://paper.example.org/a", "https://paper.example.org/a")]
    [InlineData("https://user:secret@other.example/", null)]
    public void A_target_on_this_site_becomes_a_path(string to, string? stored) =>
        Assert.Equal(
            stored,
            new RedirectRequest { From = "/old", To = to }
                .Parse(Site)
                .Value?.Rule.To
        );

    [Theory]
    [InlineData("/a;b,/c,302")]
    [InlineData("from;to;status\r\n\"/a;b\";/c;302\r\n;;\r\n")]
    [InlineData("/a;b\t/c\t302")]
    [InlineData("target,source,regex,code,status\n/c,/a;b,0,302,active")]
    public void A_csv_file_is_read_with_any_delimiter_and_order_of_columns(string file) =>
        Assert.Equal(
            new RedirectRequest
            {
                From = "/a;b",
                To = "/c",
                Status = 302,
            },
            Assert.Single(RedirectFile.Read(file).Value!.Rules)
        );

    [Theory]
    [InlineData("/a,/b\n\"/c,/d\n", "Line 2")]
    [InlineData("from,to\n", "no redirects")]
    public void An_unreadable_csv_file_is_rejected(string file, string words) =>
        Assert.Contains(words, RedirectFile.Read(file).Problem?.Detail);

    [Theory]
    [InlineData("/About Us/Team/", null, "about-us/team")]
    [InlineData("%d8%af%d8%b1", "fa", "fa/در")]
    [InlineData("fa/about", "fa", "fa/about")]
    [InlineData("about/search", null, "about/search")]
    [InlineData("search", "fa", "fa/search-page")]
    [InlineData("fa", null, "fa-page")]
    [InlineData("../about", null, null)]
    public void The_path_of_an_imported_page_is_made_of_free_slugs(string path, string? language, string? key) =>
        Assert.Equal(key, PageKeys.Create(path, language, Site, evadesReserved: true).Value);
}
