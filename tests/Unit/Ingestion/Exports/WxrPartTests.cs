using System.Xml.Linq;
using Broadsheet.Clients.Comments;
using Broadsheet.Ingestion.Exports;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Xunit;

namespace Broadsheet.Tests.Unit.Ingestion.Exports;

public sealed class WxrPartTests
{
    private static readonly XNamespace Wp = "http://wordpress.org/export/1.2/";
    private static readonly DateTimeOffset Time = new(2026, 7, 1, 22, 30, 0, TimeSpan.Zero);
    private static readonly ExportItem Post = new(7, "post", "publish", "Title", Time) { Link = "https://a.example/t" };

    // The elements of WordPress 6.8, in its order. Its importer reads them by these names.
    [Fact]
    public async Task A_file_has_the_elements_of_WordPress_in_their_order()
    {
        var post = Post with
        {
            Terms =
            [
                new(TermKind.Section, 1, "a", "A"),
                new(TermKind.Topic, 2, "b", "B"),
                new(TermKind.Author, 3, "c", "C"),
            ],
            Fields = [("key", "value"), ("empty", null)],
            Thread = new(IsOpen: true, [new("x", "Ada", "Text", Time)]),
        };

        var channel = await WriteAsync(post);

        Assert.Equal(
            "title link description pubDate language wxr_version base_site_url base_blog_url author category tag "
                + "generator item",
            ListNames(channel)
        );
        Assert.Equal(
            "title link pubDate creator guid description encoded encoded post_id post_date post_date_gmt post_modified "
                + "post_modified_gmt comment_status ping_status post_name status post_parent menu_order post_type "
                + "post_password is_sticky category category postmeta comment",
            ListNames(channel.Element("item")!)
        );
        Assert.Equal(
            "comment_id comment_author comment_author_email comment_author_url comment_author_IP comment_date "
                + "comment_date_gmt comment_content comment_approved comment_type comment_parent comment_user_id",
            ListNames(channel.Descendants(Wp + "comment").Single())
        );
        Assert.Equal("2026-07-02 00:30:00", channel.Descendants(Wp + "post_date").Single().Value);
        Assert.Equal("2026-07-01 22:30:00", channel.Descendants(Wp + "post_date_gmt").Single().Value);
    }

    [Theory]
    [InlineData("a]]>b", "a]]>b")]
    [InlineData("a\u0001b\uFFFF", "ab")]
    [InlineData("tab\t🙂 می\u200Cرود", "tab\t🙂 می\u200Cرود")]
    public async Task Any_text_gives_valid_XML_and_loses_only_what_XML_forbids(string text, string read)
    {
        var channel = await WriteAsync(Post with { Fields = [("key", text)] });

        Assert.Equal(read, channel.Descendants(Wp + "meta_value").Single().Value);
    }

    [Fact]
    public async Task A_reply_gets_a_higher_number_than_the_comment_that_it_answers_whatever_its_date()
    {
        ExportedComment[] comments =
        [
            new("a", "", "first", Time),
            new("b", "", "reply", Time.AddDays(-1)) { ParentId = "a", ReplyToId = "a" },
            new("c", "", "answer", Time.AddDays(-2)) { ParentId = "a", ReplyToId = "b" },
            new("d", "", "orphan", Time) { ParentId = "rejected", ReplyToId = "rejected" },
        ];

        var channel = await WriteAsync(Post with { Thread = new(IsOpen: false, comments) });

        var ids = channel.Descendants(Wp + "comment_id").Select(id => (long)id).ToList();
        Assert.Equal(ids.Distinct().Order(), ids);
        Assert.Equal([0, ids[0], ids[1], 0], channel.Descendants(Wp + "comment_parent").Select(id => (long)id));
    }

    [Fact]
    public void Numbers_are_unique_in_a_large_archive_and_the_same_in_the_next_export()
    {
        var ids = new ExportIds();
        var keys = Enumerable.Range(0, 200_000).Select(number => $"key {number}").ToList();

        var numbers = keys.ConvertAll(ids.GetId);

        Assert.Equal(keys.Count, numbers.Distinct().Count());
        Assert.Equal(numbers, keys.ConvertAll(ids.GetId));
        Assert.Equal(numbers[500], new ExportIds().GetId(keys[500]));
    }

    [Fact]
    public void Terms_that_differ_here_get_different_slugs_and_authors_get_logins_that_WordPress_keeps()
    {
        var terms = new ExportTerms(new SiteOptions().GetTaxonomy(), new());
        string[][] sections =
        [
            ["News", "Local"],
            ["Sport", "Local"],
            ["News Local"],
        ];
        string[] authors = ["Zoe Hart", "Zoë Hart", "مریم", "李"];

        var slugs = sections.Select(names => terms.Describe(TermKind.Section, names).Slug).ToList();
        var logins = authors.Select(name => terms.Describe(TermKind.Author, [name]).Slug).ToList();

        Assert.Equal(3, slugs.Distinct().Count());
        Assert.Equal(4, logins.Distinct().Count());
        Assert.Equal("zoe-hart", logins[0]);
        Assert.All(logins, login => Assert.Matches("^[a-z0-9-]{1,50}$", login));
    }

    [Theory]
    [InlineData("Marchés", "marches")]
    [InlineData("C++", "c-plus-plus")]
    [InlineData("پل", "%d9%be%d9%84")]
    public void A_tag_has_a_slug_that_WordPress_finds(string topic, string slug) =>
        Assert.Equal(
            slug,
            new ExportTerms(new SiteOptions().GetTaxonomy(), new()).Describe(TermKind.Topic, [topic]).Slug
        );

    [Fact]
    public void A_long_slug_is_cut_between_letters_and_a_Latin_one_stays_whole()
    {
        var persian = Wxr.EncodeSlug("a" + new string('پ', 80));

        Assert.InRange(persian.Length, 180, 200);
        Assert.Matches("^aپ+$", Uri.UnescapeDataString(persian));
        Assert.Equal(new string('a', 80), Wxr.EncodeSlug(new string('a', 80)));
    }

    private static string ListNames(XElement parent) =>
        string.Join(' ', parent.Elements().Select(element => element.Name.LocalName));

    private static async Task<XElement> WriteAsync(ExportItem item)
    {
        using var items = new MemoryStream();
        using var file = new MemoryStream();
        var part = new WxrPart(new() { TimeZone = "Europe/Berlin" }, items);
        await part.TryAddAsync([item], long.MaxValue, default);
        await part.WriteAsync(file, Time, default);
        file.Position = 0;
        return XDocument.Load(file).Root!.Element("channel")!;
    }
}
