using System.Text;
using Broadsheet.Fetching;
using Broadsheet.Formats.Feeds;
using Broadsheet.Hosting.Backup;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Ingestion.Sources.Admin;
using Broadsheet.Ingestion.Sources.WebSub;
using Xunit;

namespace Broadsheet.Tests.Unit.Sources;

/// <summary>Feeds of a site by its address, and lists of feeds.</summary>
public sealed class FeedDiscoveryTests
{
    [Fact]
    public void Feeds_are_discovered_in_the_head_and_in_the_links_of_a_page()
    {
        var page = new FetchResponse(
            false,
            Encoding.UTF8.GetBytes(
                """
                <html><head><base href="https://news.example/en/"><link rel="Alternate feed" type="application/rss+xml" href="rss.xml"><link rel="alternate" hreflang="fr" href="/fr/">
                <link rel="alternate" type="application/atom+xml" href="//feeds.example/atom"><link rel="alternate" type="application/rss+xml" href="javascript:alert(1)"></head>
                <body><a href="/section/feed/">Feed</a> <a href="/feeding-the-world">Not one</a> <a href="rss.xml">Again</a></body></html>
                """
            ),
            "text/html",
            null,
            null,
            new Uri("https://www.news.example/start")
        );
        Assert.Equal(
            ["https://news.example/en/rss.xml", "https://feeds.example/atom", "https://news.example/section/feed/"],
            Discovery.FindLinkedFeeds(page).Select(address => address.AbsoluteUri)
        );
    }

    [Fact]
    public void Feeds_are_discovered_in_the_header_Link_and_by_types_with_parameters()
    {
        using var response = new HttpResponseMessage();
        response.Headers.TryAddWithoutValidation(
            "Link",
            "</style.css>; rel=preload; type=text/css, </one.xml>; rel=\"alternate\"; type=\"application/atom+xml; charset=utf-8\""
        );
        var page = new FetchResponse(
            false,
            Encoding.UTF8.GetBytes("<link rel=alternate type='application/rss+xml;charset=UTF-8' href=two.xml>"),
            "text/html",
            null,
            null,
            new Uri("https://news.example/en/")
        )
        {
            Headers = response.Headers,
        };
        Assert.Equal(
            ["https://news.example/one.xml", "https://news.example/en/two.xml"],
            Discovery.FindLinkedFeeds(page).Select(address => address.AbsoluteUri)
        );
    }

    [Theory]
    [InlineData("http://News.example/feed?b=%7e1")]
    [InlineData("https://news.example")]
    public void The_topic_of_a_hub_is_the_text_that_the_source_writes(string self)
    {
        string[] headers = [$"<https://hub.example/>; rel=hub, <{self}>; rel=self"];
        Assert.Equal(self, HubLinks.Find(headers, new ParsedFeed(), new Uri("https://news.example/feed"))!.Topic);
    }

    [Theory]
    [InlineData("gazette.example", "https://gazette.example/")]
    [InlineData(" http://gazette.example/feed ", "http://gazette.example/feed")]
    [InlineData("gazette.example/feed.xml", "https://gazette.example/feed.xml")]
    [InlineData("ftp://gazette.example/", null)]
    [InlineData("gazette", null)]
    [InlineData("http//gazette.example/", null)]
    [InlineData("", null)]
    [InlineData(null, null)]
    [InlineData("feed://paper.example/rss", "http://paper.example/rss")]
    [InlineData("feed:https://paper.example/rss", "https://paper.example/rss")]
    public void An_address_may_be_typed_without_its_scheme(string? typed, string? address) =>
        Assert.Equal(address, Discovery.ParseAddress(typed)?.AbsoluteUri);

    [Fact]
    public void An_OPML_export_can_be_imported_again_and_folders_become_sections()
    {
        FeedSource[] sources =
        [
            new()
            {
                Id = "a",
                Name = "A & <B>",
                Address = "https://a.example/?x=1&y=2",
                Section = ["News", "World"],
                Language = "fa",
                Credentials = new Credentials { User = "u", Password = "hidden" },
            },
            new()
            {
                Id = "b",
                Name = "Plain",
                Address = "https://b.example/",
            },
        ];
        var text = Opml.Write("Sources", sources, DateTimeOffset.UnixEpoch);
        Assert.DoesNotContain("hidden", text);
        var read = Opml.Read(Encoding.UTF8.GetBytes(text)).Value!;
        Assert.Equal(
            [("A & <B>", "https://a.example/?x=1&y=2", "News/World", "fa"), ("Plain", "https://b.example/", "", null)],
            read.Select(source => (source.Name!, source.Address!, string.Join('/', source.Section!), source.Language))
        );

        var other = Opml.Read(
            """<opml version="1.0"><head/><body><outline text="Europe"><outline title="France"><outline text="Le Jour" xmlUrl="https://jour.example/rss"/></outline><outline xmlUrl="https://none.example/"/></outline><outline text="Top" xmlUrl="https://top.example/"></outline></body></opml>"""u8.ToArray()
        ).Value!;
        Assert.Equal(
            [("Le Jour", "Europe/France"), ("https://none.example/", "Europe"), ("Top", "")],
            other.Select(source => (source.Name!, string.Join('/', source.Section!)))
        );
    }

    [Theory]
    [InlineData("<html/>")]
    [InlineData("<opml><body>")]
    [InlineData("{}")]
    [InlineData(
        "<!DOCTYPE a [<!ENTITY b SYSTEM 'file:///etc/passwd'>]><opml><body><outline text='&b;' xmlUrl='https://a.example/'/></body></opml>"
    )]
    public void Invalid_OPML_is_refused_with_a_reason(string text) =>
        Assert.True(Opml.Read(Encoding.UTF8.GetBytes(text)).Problem!.Detail.Length > 20);
}
