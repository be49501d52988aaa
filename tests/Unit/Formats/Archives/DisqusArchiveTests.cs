using System.IO.Compression;
using System.Text;
using Broadsheet.Formats.Archives;
using Broadsheet.Ingestion.Imports;
using Xunit;
using static Broadsheet.Tests.Unit.Formats.Archives.ExportSample;

namespace Broadsheet.Tests.Unit.Formats.Archives;

/// <summary>An export of Disqus, and the batches that it becomes.</summary>
public sealed class DisqusArchiveTests
{
    [Fact]
    public void Posts_join_their_threads_and_parents_by_the_internal_id()
    {
        var file = Export(
            Post(11, 2, "<parent dsq:id='10'></parent>"),
            Thread(1, $"<id>7 {Home}/?p=7</id><isClosed>true</isClosed>"),
            Thread(2),
            Post(10, 2),
            Post(12, 2, "<parent dsq:id=\"11\" />"),
            Post(13, 9)
        );

        var threads = Open(file).ReadThreads().ToList();

        Assert.Equal([("1", 0), ("2", 3), ("9", 1)], threads.Select(thread => (thread.Id, thread.Count)));
        Assert.Equal((true, Home + "/?p=7"), (threads[0].IsClosed, threads[0].PostGuid));
        Assert.Equal(
            ["10//", "11/10/", "12/10/11"],
            threads[1].Comments.Select(comment => $"{comment.Id}/{comment.Parent}/{comment.ReplyTo}")
        );
    }

    [Fact]
    public void Spam_and_deleted_posts_are_counted()
    {
        var file = Export(
            Thread(1),
            Thread(2, "<isDeleted>true</isDeleted>"),
            Post(10, 1, "<isSpam>true</isSpam>"),
            Post(11, 1, "<isDeleted>true</isDeleted>"),
            Post(12, 1, "<message><![CDATA[<isSpam>true</isSpam></post>]]></message><isSpam>false</isSpam>"),
            Post(13, 2)
        );

        var threads = Open(file).ReadThreads().ToList();

        Assert.Equal(["12"], threads.SelectMany(thread => thread.Comments).Select(comment => comment.Id));
        Assert.Equal(["spam", "deleted", "deleted"], threads.SelectMany(thread => thread.Skipped.Keys));
    }

    [Fact]
    public void A_stray_character_a_bad_date_and_a_missing_id_lose_no_comment()
    {
        var withoutId = Post(11, 1, "<message>Be\bll</message>").Replace("<post dsq:id=\"11\">", "<post>");
        var file = "`" + Export(Thread(1), Post(10, 1, "<createdAt>2020-x03</createdAt>"), withoutId);

        var comments = Open(file).ReadThreads().Single().Comments.ToList();

        Assert.Equal([("Words.", 4), ("Bell", 5)], comments.Select(comment => (comment.Text, comment.Created.Day)));
        Assert.Equal(comments[1].Id, Open(Export(Thread(1), withoutId)).ReadThreads().Single().Comments.Single().Id);
    }

    [Fact]
    public void A_truncated_export_is_rejected() =>
        Assert.Contains(
            "truncated",
            Archive.Open(new MemoryStream(Encoding.UTF8.GetBytes(Export(Thread(1))[..^12]))).Problem!.Detail
        );

    [Theory]
    [InlineData("<disqus xmlns='http://disqus.com'>", ArchiveFormat.Disqus)]
    [InlineData("<rss><item><description><![CDATA[<disqus>]]>", null)]
    [InlineData("{\"body\": \"<disqus>\"}", null)]
    public void An_export_is_recognised_by_its_root_also_in_gzip(string text, ArchiveFormat? format)
    {
        Assert.Equal(format, ExportDetector.Detect(Encoding.UTF8.GetBytes(text)));
        Assert.Equal(format, ExportDetector.Detect(Pack(text)));
    }

    [Fact]
    public async Task Unpacking_stops_at_the_limit()
    {
        using var packed = new MemoryStream(Pack(new string(' ', 3_000_000)));
        using var target = new MemoryStream();

        var problem = await ExportFile.UnpackAsync(packed, target, 1_000_000, TestContext.Current.CancellationToken);

        Assert.Contains("larger than 1 MB", problem!.Detail);
        Assert.InRange(target.Length, 0, 1_000_000);
    }

    [Fact]
    public void Batches_split_a_long_thread_and_hold_no_address()
    {
        var link = $"<link>{Home}/post/?page=2&amp;to=ada%40post.example</link>";
        var file = Export([Thread(1, link), .. Enumerable.Range(1, 501).Select(id => Post(id, 1))]);

        var batches = CommentBatcher.Read(Open(file), null).ToList();

        var parts = batches.ConvertAll(batch => Assert.Single(batch.Threads));
        Assert.Equal([(501, 500), (0, 1)], parts.Select(part => (part.Count, part.Comments.Count)));
        Assert.Equal("/post?page=2", parts[0].UrlKey);
        Assert.Matches("^[0-9a-f]{32}$", parts[0].Comments[0].AddressHash);
        Assert.DoesNotMatch(@"post\.example|192\.0\.2", System.Text.Json.JsonSerializer.Serialize(batches));
    }

    [Theory]
    [InlineData("http://www.tide.example", "/post-1")]
    [InlineData("https://bell.example", null)]
    public void The_URL_of_the_old_site_limits_links_to_its_host(string site, string? key) =>
        Assert.Equal(
            key,
            CommentBatcher.Read(Open(Export(Thread(1), Post(2, 1))), new(site)).Single().Threads.Single().UrlKey
        );

    private static byte[] Pack(string text)
    {
        using var packed = new MemoryStream();
        using (var packer = new GZipStream(packed, CompressionLevel.Fastest))
            packer.Write(Encoding.UTF8.GetBytes(text));
        return packed.ToArray();
    }

    private static string Export(params string[] children) =>
        "<?xml version=\"1.0\"?>\n<disqus xmlns=\"http://disqus.com\" xmlns:dsq=\"http://disqus.com/disqus-internals\">"
        + $"<category dsq:id=\"1\"><title>General</title></category>{string.Join('\n', children)}</disqus>";

    private static string Thread(int id, string more = "") =>
        $"<thread dsq:id=\"{id}\">{more}<id/><forum>tide</forum><category dsq:id=\"1\"/><link>{Home}/post-{id}/</link>"
        + "<createdAt>2020-03-04T08:00:00Z</createdAt></thread>";

    private static string Post(int id, int thread, string more = "") =>
        $"<post dsq:id=\"{id}\">{more}<id/><message>Words.</message><createdAt>2020-03-05T08:00:00Z</createdAt>"
        + "<author><email>ada@post.example</email><name>Ada</name></author><ipAddress>192.0.2.7</ipAddress>"
        + $"<thread dsq:id=\"{thread}\"/></post>";
}
