using System.IO.Pipelines;
using System.Text;
using Broadsheet.Commands;
using Broadsheet.Contracts;
using Broadsheet.Formats;
using Broadsheet.Formats.Archives;
using Broadsheet.Ingestion.Intake.Api;
using Xunit;

namespace Broadsheet.Tests.Unit.Intake;

/// <summary>Many articles in one request or file.</summary>
public sealed class ArticleLinesTests
{
    private static async Task<List<string?>> ReadLinesAsync(byte[] body)
    {
        var lines = new List<string?>();
        await foreach (
            var line in ArticleLinesApi.ReadLinesAsync(
                PipeReader.Create(new MemoryStream(body)),
                CancellationToken.None
            )
        )
            lines.Add(line is null ? null : Encoding.UTF8.GetString(line));
        return lines;
    }

    [Fact]
    public async Task Lines_may_end_in_LF_or_CRLF_and_the_last_line_needs_no_ending() =>
        Assert.Equal(["{\"a\":1}", "", "{}", "last"], await ReadLinesAsync("{\"a\":1}\r\n\n {} \nlast"u8.ToArray()));

    [Fact]
    public async Task A_line_over_the_size_limit_is_skipped_and_later_lines_are_read()
    {
        var body = new MemoryStream();
        body.Write("first\n"u8);
        body.Write(Enumerable.Repeat((byte)'x', 2 * ArticleFile.MaxBytes + 7).ToArray());
        body.Write("\nafter\n"u8);
        Assert.Equal(["first", null, "after"], await ReadLinesAsync(body.ToArray()));
    }

    [Theory]
    [InlineData("a.json", """{"headline":"One","body":"<p>x</p>"}""", "One")]
    [InlineData(
        "n.JSON",
        """{"uri":"urn:1","type":"text","headline":"From the wire","body_text":"Text."}""",
        "From the wire"
    )]
    [InlineData("a.ndjson", "{\"headline\":\"One\"}\n\n{\"headline\":\"Two\"}\n", "One|Two")]
    [InlineData(
        "a.xml",
        "<nitf><body><body.head><hedline><hl1>Hall</hl1></hedline></body.head><body.content><p>x</p></body.content></body></nitf>",
        "Hall"
    )]
    [InlineData(
        "a.html",
        "<html><body><article><h1>A page of the paper</h1><p>It rained on Tuesday, said the mayor, and it will rain again on Wednesday.</p></article></body></html>",
        "A page of the paper"
    )]
    public void A_file_is_read_by_its_extension_and_content(string name, string content, string headlines)
    {
        var read = ArticleFile
            .ReadDocument(name, Encoding.UTF8.GetBytes(content))
            .Then(document => Result.Success(document.Items));
        Assert.True(read.Ok, read.Problem?.Detail);
        Assert.Equal(headlines, string.Join('|', read.Value.Select(draft => draft.Headline)));
    }

    [Theory]
    [InlineData("a.json", "")]
    [InlineData("a.json", "{\"headline\":")]
    [InlineData("a.ndjson", "{\"headline\":\"One\"}\nnot json\n")]
    [InlineData("a.xml", "<html/>")]
    [InlineData("a.pdf", "%PDF")]
    [InlineData("noending", "x")]
    public void A_file_without_a_valid_article_is_refused_with_a_reason(string name, string content) =>
        Assert.True(ArticleFile.ReadDocument(name, Encoding.UTF8.GetBytes(content)).Problem!.Detail.Length > 15);

    [Fact]
    public void The_import_progress_shows_counts_speed_and_remaining_time() =>
        Assert.Equal(
            "[#######.......................] 2,500 of 10,000 files, 25 rejected, 500 a second, 15 s left",
            ImportProgress.FormatLine(2_500, 10_000, 25, TimeSpan.FromSeconds(5))
        );
}
