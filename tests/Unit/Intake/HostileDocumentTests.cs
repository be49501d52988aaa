using System.Text;
using Broadsheet.Api;
using Broadsheet.Content.Articles;
using Broadsheet.Contracts;
using Broadsheet.Formats;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Feeds;
using Broadsheet.Formats.Pages;
using Broadsheet.Hosting;
using Broadsheet.Tests.Unit.Formats.Archives;
using Broadsheet.Text.Html;
using Broadsheet.Text.Json;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.Unit.Intake;

/// <summary>
/// Documents that attack the readers: entity bombs, 10,000 nested elements, huge numbers of everything. Each is refused
/// with a reason, however it is sent, and takes at most 64 MB.
/// </summary>
public sealed class HostileDocumentTests
{
    private const int MaxAllocatedBytes = 64 * 1024 * 1024;
    private static readonly Uri Address = new("https://paper.example/feed");

    private static readonly string BillionLaughs =
        "<?xml version=\"1.0\"?><!DOCTYPE rss [<!ENTITY lol \"lol\">"
        + string.Concat(
            Enumerable
                .Range(1, 9)
                .Select(level =>
                    $"<!ENTITY lol{level} \"{string.Concat(Enumerable.Repeat(level == 1 ? "&lol;" : $"&lol{level - 1};", 10))}\">"
                )
        )
        + "]>"
        + Rss("&lol9;");
    private static readonly string QuadraticEntities =
        $"<!DOCTYPE rss [<!ENTITY a \"{new string('a', 50_000)}\">]>"
        + Rss(string.Concat(Enumerable.Repeat("&a;", 50_000)));
    private static readonly string ExternalFileEntity =
        "<!DOCTYPE rss [<!ENTITY x SYSTEM \"file:///etc/passwd\">]>" + Rss("&x;");
    private static readonly string ExternalHttpEntity =
        "<!DOCTYPE rss [<!ENTITY x PUBLIC \"-//x\" \"http://127.0.0.1:0/entity\">]>" + Rss("&x;");
    private static readonly string ParameterEntities =
        "<!DOCTYPE rss [<!ENTITY % a \"aaaaaaaaaa\"><!ENTITY % b \"%a;%a;%a;%a;\"><!ENTITY % c \"%b;%b;%b;%b;\">%c;]>"
        + Rss("x");
    private static readonly string SmuggledEntity =
        "<!DOCTYPE rss [<!ENTITY % all \"<!ENTITY &#x25; send SYSTEM 'http://127.0.0.1:0/?%file;'>\">%all;]>"
        + Rss("x");
    private static readonly string ManyEntities =
        "<!DOCTYPE rss ["
        + string.Concat(Enumerable.Range(0, 50_000).Select(number => $"<!ENTITY e{number} \"x\">"))
        + "]>"
        + Rss("x");
    private static readonly string DeepXml =
        "<rss><channel><item><title>x</title>" + string.Concat(Enumerable.Repeat("<a>", 10_000));
    private static readonly string DeepNews =
        "<newsItem xmlns=\"http://iptc.org/std/nar/2006-10-01/\">" + string.Concat(Enumerable.Repeat("<a>", 10_000));
    private static readonly string DeepHtml = "<html><body>" + string.Concat(Enumerable.Repeat("<div>", 10_000)) + "x";
    private static readonly string DeepArrays = new string('[', 10_000);
    private static readonly string DeepObjects = string.Concat(Enumerable.Repeat("{\"a\":", 10_000));
    private static readonly string DeepFeed =
        "{\"version\":\"https://jsonfeed.org/version/1.1\",\"title\":\"x\",\"items\":[{\"id\":\"1\",\"content_text\":\"x\",\"_a\":"
        + DeepObjects;

    private static string Rss(string title) =>
        $"<rss version=\"2.0\"><channel><title>x</title><item><guid>1</guid><title>{title}</title></item></channel></rss>";

    public static TheoryData<string, string, string> EntityBombs =>
        new()
        {
            { "billion laughs", BillionLaughs, "XML bombs" },
            { "quadratic blow-up", QuadraticEntities, "XML bombs" },
            { "parameter entities", ParameterEntities, "XML bombs" },
            { "smuggled declaration", SmuggledEntity, "XML bombs" },
            { "external entity", ExternalFileEntity, "external entity" },
            { "external entity over http", ExternalHttpEntity, "external entity" },
            { "50,000 entities", ManyEntities, "entities" },
        };

    [Theory]
    [MemberData(nameof(EntityBombs))]
    public void Malicious_XML_entities_in_a_polled_feed_are_refused(string name, string document, string words)
    {
        Assert.NotEmpty(name);
        AssertRefused(
            () => FeedReader.Read(Encoding.UTF8.GetBytes(document), "application/rss+xml", Address).Problem,
            words
        );
    }

    [Theory]
    [MemberData(nameof(EntityBombs))]
    public void Malicious_XML_entities_in_a_posted_agency_document_are_refused(
        string name,
        string document,
        string words
    )
    {
        Assert.NotEmpty(name);
        AssertRefused(
            () =>
                AgencyDocument
                    .Read(
                        document
                            .Replace("<rss version=\"2.0\">", "<nitf>", StringComparison.Ordinal)
                            .Replace("</rss>", "</nitf>", StringComparison.Ordinal)
                    )
                    .Problem,
            words
        );
    }

    [Fact]
    public void Harmless_entities_and_document_types_of_old_feeds_are_read()
    {
        foreach (
            var declared in new[]
            {
                "[<!ENTITY id \"tag:example.com,\">]",
                "PUBLIC \"-//Netscape Communications//DTD RSS 0.91//EN\" \"http://127.0.0.1:0/publish/formats/rss-0.91.dtd\"",
                "[<!ENTITY % HTMLlat1 PUBLIC \"-//W3C//ENTITIES Latin 1 for XHTML//EN\" \"http://127.0.0.1:0/TR/xhtml1/DTD/xhtml-lat1.ent\"> %HTMLlat1;]",
            }
        )
            Assert.Equal(
                "The harbour",
                FeedReader
                    .Read(Encoding.UTF8.GetBytes($"<!DOCTYPE rss {declared}>{Rss("The harbour")}"), null, Address)
                    .Value?.Items[0]
                    .Headline
            );
    }

    [Fact]
    public void Deep_nesting_in_a_polled_feed_is_refused()
    {
        AssertRefused(() => FeedReader.Read(Encoding.UTF8.GetBytes(DeepXml), null, Address).Problem, "nested");
        AssertRefused(() => FeedReader.Read(Encoding.UTF8.GetBytes(DeepFeed), null, Address).Problem, "nested");
    }

    [Fact]
    public void Deep_nesting_in_a_posted_document_is_refused()
    {
        AssertRefused(() => AgencyDocument.Read(DeepNews).Problem, "nested");
        AssertRefused(() => AgencyDocument.Read(DeepObjects).Problem, "nested");
        AssertRefused(
            () => HtmlPageReader.Read(Encoding.UTF8.GetBytes(DeepHtml), "text/html", Address).Problem,
            "nested"
        );
        AssertRefused(
            () =>
                HtmlPageReader
                    .Read(
                        Encoding.UTF8.GetBytes(
                            "<script type='application/ld+json'>" + DeepArrays + "</script>" + DeepHtml
                        ),
                        "text/html",
                        Address
                    )
                    .Problem,
            "nested"
        );
    }

    [Fact]
    public void Deep_nesting_in_a_posted_article_is_refused()
    {
        AssertRefused(() => JsonInput.Parse<ArticleRequest>(Encoding.UTF8.GetBytes(DeepObjects)).Problem, "nested");
        AssertRefused(() => JsonInput.Parse<ArticleRequest>(Encoding.UTF8.GetBytes(DeepArrays)).Problem, "nested");
        AssertRefused(
            () =>
                JsonInput
                    .Parse<ArticleRequest>(Encoding.UTF8.GetBytes("{\"headline\":\"x\",\"pictures\":" + DeepArrays))
                    .Problem,
            "nested"
        );
        AssertRefused(
            () =>
                ArticleNormalizer
                    .ToArticle(new ArticleDraft { Headline = "x", Body = DeepHtml }, Defaults, DateTimeOffset.UnixEpoch)
                    .Problem,
            "nested"
        );
    }

    [Fact]
    public void A_deeply_nested_feed_item_is_refused_and_the_others_are_read()
    {
        var feed = FeedReader.Read(
            Encoding.UTF8.GetBytes(
                $"<rss><channel><item><title>one</title><description>{HtmlCleaner.Escape(DeepHtml)}</description></item><item><title>two</title><description>Text.</description></item></channel></rss>"
            ),
            null,
            Address
        );
        Assert.Equal(2, feed.Value!.Items.Count);
        Assert.Contains(
            "nested",
            ArticleNormalizer.ToArticle(feed.Value.Items[0], Defaults, DateTimeOffset.UnixEpoch).Problem?.Detail
        );
        Assert.True(ArticleNormalizer.ToArticle(feed.Value.Items[1], Defaults, DateTimeOffset.UnixEpoch).Ok);
    }

    [Fact]
    public void Oversized_documents_are_refused_with_a_reason()
    {
        AssertRefused(
            () =>
                FeedReader
                    .Read(
                        Encoding.UTF8.GetBytes("<rss>" + string.Concat(Enumerable.Repeat("<a/>", 1_100_000))),
                        null,
                        Address
                    )
                    .Problem,
            "more than 100,000 tags",
            600 * 1024 * 1024
        );
        AssertRefused(
            () => HtmlPageReader.Read(new byte[HtmlPageReader.MaxBytes + 1], "text/html", Address).Problem,
            "MiB"
        );
        AssertRefused(
            () =>
                HtmlPageReader
                    .Read(
                        Encoding.UTF8.GetBytes(
                            "<p" + string.Concat(Enumerable.Range(0, 100_000).Select(number => $" a{number}=x")) + ">x"
                        ),
                        "text/html",
                        Address
                    )
                    .Problem,
            ""
        );
        AssertRefused(
            () => HtmlCleaner.Clean(new string('x', HtmlCleaner.MaxMarkup + 1), Address).Problem,
            "characters"
        );
        AssertRefused(
            () => HtmlCleaner.Clean(string.Concat(Enumerable.Repeat("<b>", 300_000)), Address).Problem,
            "nested"
        );
    }

    [Fact]
    public async Task An_endless_request_body_is_read_only_up_to_the_limit()
    {
        var request = new DefaultHttpContext().Request;
        var endless = new EndlessStream();
        request.Body = endless;
        var result = await RequestBody.ReadBytesAsync(request);
        Assert.Equal(413, result.Problem?.Status);
        Assert.Contains("larger than 5 MB", result.Problem?.Detail);
        Assert.InRange(endless.Count, ArticleFile.MaxBytes, ArticleFile.MaxBytes + 64 * 1024);
    }

    [Theory]
    [InlineData("gzip")]
    [InlineData("br")]
    [InlineData("deflate")]
    public async Task A_compressed_request_body_is_refused_unread(string encoding)
    {
        var request = new DefaultHttpContext().Request;
        var endless = new EndlessStream();
        request.Body = endless;
        request.Headers.ContentEncoding = encoding;
        var result = await RequestBody.ReadBytesAsync(request);
        Assert.Equal((415, 0), (result.Problem?.Status, endless.Count));
        Assert.Contains(encoding, result.Problem?.Detail);
    }

    private static SourceDefaults Defaults => new() { Key = "test", Name = "Test" };

    private static void AssertRefused(Func<Problem?> read, string words, long most = MaxAllocatedBytes)
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        var problem = read();
        var cost = GC.GetAllocatedBytesForCurrentThread() - before;
        Assert.NotNull(problem);
        Assert.Contains(words, problem.Detail);
        Assert.True(problem.Detail.Length > 20, problem.Detail);
        Assert.InRange(cost, 0, most);
    }

    private sealed class EndlessStream : ForwardOnlyStream
    {
        public int Count { get; private set; }

        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            Count += buffer.Length;
            return ValueTask.FromResult(buffer.Length);
        }
    }
}
