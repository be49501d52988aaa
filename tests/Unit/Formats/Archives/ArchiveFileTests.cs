using System.Text;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Archives;
using Xunit;
using static Broadsheet.Tests.Unit.Formats.Archives.ExportSample;

namespace Broadsheet.Tests.Unit.Formats.Archives;

/// <summary>Exports as files: recognised, tolerated as they are written, and rejected if damaged.</summary>
public sealed class ArchiveFileTests
{
    private static readonly string WordPress = Wxr(Item(1, "Café <b>open</b>"), Item(2));

    private const string GhostJson = """
        {"db":[{"meta":{"exported_on":1},"data":{"users":[{"id":"1","name":"Ida","password":"$2a$hash"}],
        "posts":[{"id":"1","title":"Post 1","slug":"a","status":"published","html":"<p>Café open</p>"}]}}]}
        """;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Encodings_and_stray_characters_do_not_change_the_entries(bool isWordPress)
    {
        var text = isWordPress ? WordPress : GhostJson;
        byte[][] variants =
        [
            Encoding.UTF8.GetBytes("\uFEFF\n\n" + text + "\n"),
            Encoding.UTF8.GetBytes(text.Replace("Café", "Ca\u0003f\0é").ReplaceLineEndings("\r\n")),
            Encoding.UTF8.GetBytes(isWordPress ? $"<br /><b>Warning</b>: x\n{text}<b>x" : $"```json\n{text}\n```"),
            Encoding.Latin1.GetBytes(text),
            Encoding.Unicode.GetBytes("\uFEFF" + text),
            Encoding.BigEndianUnicode.GetBytes("\uFEFF" + text),
        ];
        Assert.Contains("Café", Open(text).List<ArchivePost>()[0].Draft.Body);
        Assert.All(variants, bytes => Assert.Equal(Open(text).Dump(), Open(bytes).Dump()));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_file_that_is_cut_anywhere_is_rejected_with_the_place(bool isWordPress)
    {
        var bytes = Encoding.UTF8.GetBytes(isWordPress ? WordPress : GhostJson);
        for (
            var length = isWordPress ? WordPress.IndexOf("<pubDate", StringComparison.Ordinal) : 20;
            length < bytes.Length;
            length++
        )
        {
            var line = bytes.AsSpan(0, length).Count((byte)'\n') + 1;
            Assert.Contains($"breaks off at line {line},", Reject(bytes[..length]));
        }
    }

    [Fact]
    public void A_malformed_file_is_rejected_with_the_line_and_without_its_text()
    {
        Assert.Contains("malformed at line 5,", Reject(Wxr(Item(1).Replace("</item>", ""), Item(2))));
        Assert.Contains("malformed at line 6,", Reject(Wxr(Item(1), Item(2).Replace("</title>", ""))));
        Assert.Contains("malformed at line 6,", Reject(Wxr(Item(1), Item(2).Replace("<item>", ""))));
        Assert.Contains("malformed at line 5,", Reject(Wxr(Item(1).Replace("]]>", ""), Item(2))));
        var problem = Reject(GhostJson.Replace("\"$2a$hash\"", "t$2a$hash"));
        Assert.Contains("malformed at line 1,", problem);
        Assert.DoesNotContain("hash", problem);
        Assert.Contains("second document", Reject(GhostJson + GhostJson));
    }

    [Fact]
    public void Text_that_looks_like_the_structure_stays_text()
    {
        var post = ReadPost(Wxr(Item(1, "<pre>a]]]]><![CDATA[>b</pre></item></channel><item>end")));
        Assert.Equal("<pre>a]]&gt;b</pre><p>end</p>", post.Clean());
    }

    [Theory]
    [InlineData(
        "<rss><channel><item><description><![CDATA[<wp:wxr_version>1.2]]></description></item></channel></rss>"
    )]
    [InlineData("""{"headline":"Ghost","body":"{\"db\":[{\"meta\":{\"exported_on\":1}}]}"}""")]
    [InlineData("""{"data":{"uri":"urn:x"},"meta":{"count":1}}""")]
    [InlineData("")]
    public void Other_documents_are_no_exports(string text)
    {
        Assert.Null(Archive.Detect(Encoding.UTF8.GetBytes(text)));
        Assert.Contains("no export", Reject(text));
    }

    [Fact]
    public void Other_prefixes_and_joined_exports_are_read()
    {
        var renamed = WordPress.Replace("<wp:", "<ns0:").Replace("</wp:", "</ns0:").Replace("xmlns:wp", "xmlns:ns0");
        Assert.Equal(Open(WordPress).Dump(), Open(renamed).Dump());
        Assert.Equal(3, Open(WordPress + Wxr(Item(2), Item(3))).Counts.Posts);
    }

    [Fact]
    public void Any_entry_is_read_without_those_before_it_and_by_several_threads()
    {
        var text = new string('x', 100_000);
        foreach (
            var export in new[]
            {
                Wxr([.. Enumerable.Range(1, 40).Select(id => Item(id, text))]),
                Ghost(
                    new
                    {
                        posts = Enumerable
                            .Range(1, 40)
                            .Select(id => new
                            {
                                id,
                                title = $"Post {id}",
                                html = text,
                            }),
                    }
                ),
            }
        )
        {
            using var stream = new MemoryStream(Encoding.UTF8.GetBytes(export));
            var archive = Archive.Open(stream, null, TestContext.Current.CancellationToken).Value!;
            Assert.Equal(
                Enumerable.Range(1, 40).Select(id => $"Post {id}"),
                ParallelEnumerable
                    .Range(0, 40)
                    .AsOrdered()
                    .Select(at => ((ArchivePost)archive.ReadEntry(at)).Draft.Headline)
            );
            stream.Position = 0;
            stream.Write(new byte[stream.Length / 2]);
            Assert.Contains(text, ((ArchivePost)Assert.Single(archive.ReadEntries(39))).Draft.Body);
        }
    }

    [Fact]
    public void A_polled_export_gives_no_draft()
    {
        var export = Encoding.UTF8.GetBytes(Wxr(Item(1), Item(2, more: Wp("status", "draft"))));
        var feed = AgencyDocument.ReadFeedOrAgency(export, "text/xml", new Uri(Home)).Value!;
        Assert.Equal("Post 1", Assert.Single(feed.Items).Headline);
        Assert.Contains("Post 2", Assert.Single(feed.Dropped));
    }

    private static string Reject(string text) => Reject(Encoding.UTF8.GetBytes(text));

    private static string Reject(byte[] bytes) =>
        Assert.IsType<string>(Archive.Open(new MemoryStream(bytes)).Problem?.Detail);
}
