using System.Text;
using Broadsheet.Formats.Agency;
using Broadsheet.Ingestion.Intake.Files;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Intake;

/// <summary>Files that belong together in the drop folder: pictures, packages, and stories in parts.</summary>
public sealed class DropFolderReaderTests : IDisposable
{
    private static readonly DateTimeOffset Written = new(2026, 5, 3, 10, 0, 0, TimeSpan.Zero);

    private const string Story = """
        <nitf><head><docdata><doc-id id-string="n-1"/></docdata></head><body><body.head><hedline><hl1>Bridge opens</hl1></hedline></body.head>
        <body.content><p>It is open.</p><media media-type="image"><media-reference source="bridge.jpg"/><media-caption>The bridge.</media-caption></media></body.content></body></nitf>
        """;

    private readonly string folder = Directory.CreateTempSubdirectory("drop").FullName;
    private readonly FakeTimeProvider time = new(Written + TimeSpan.FromSeconds(2));

    public void Dispose() => Directory.Delete(folder, recursive: true);

    private void Write(string name, string content)
    {
        File.WriteAllText(Path.Combine(folder, name), content);
        File.SetLastWriteTimeUtc(Path.Combine(folder, name), Written.UtcDateTime);
    }

    private Task<IReadOnlyList<DroppedDocument>> ReadAsync()
    {
        var files = new DirectoryInfo(folder).GetFiles().OrderBy(file => file.Name, StringComparer.Ordinal).ToList();
        return new DropFolderReader(TimeSpan.FromSeconds(10), "UTC", time, NullLogger.Instance).ReadAsync(
            [.. files.Where(file => !DropFolderReader.IsPicture(file))],
            files.Where(DropFolderReader.IsPicture).ToDictionary(file => file.Name),
            TestContext.Current.CancellationToken
        );
    }

    [Fact]
    public async Task A_picture_beside_the_XML_that_names_it_belongs_to_the_article()
    {
        Write("story.xml", Story);
        Write("bridge.jpg", "pixels");
        var document = Assert.Single(await ReadAsync());
        Assert.Equal(["story.xml", "bridge.jpg"], document.Files.Select(file => file.Name));
        var file = Assert.Single(document.Content.Value!.Files);
        Assert.Equal(
            (file.Address, "The bridge."),
            (
                Assert.Single(document.Content.Value.Items[0].Pictures).Address,
                document.Content.Value.Items[0].Pictures[0].Caption
            )
        );
        Assert.True(AttachedFile.IsAttached(file.Address));
    }

    [Fact]
    public async Task An_article_waits_a_while_for_its_picture_and_then_goes_without()
    {
        Write("story.xml", Story);
        Assert.Empty(await ReadAsync());
        time.Advance(DropFolderReader.CompanionWait);
        Assert.Equal("Bridge opens", Assert.Single(await ReadAsync()).Content.Value!.Items[0].Headline);
    }

    [Fact]
    public async Task JSON_in_a_Markdown_fence_does_not_count_as_broken_off()
    {
        Write("story.json", "```json\n{\"headline\":\"Bridge opens\"}\n```\n");
        Assert.Equal("Bridge opens", Assert.Single(await ReadAsync()).Content.Value!.Items[0].Headline);
    }

    [Fact]
    public async Task A_file_that_breaks_off_waits_for_its_end_and_is_then_refused()
    {
        Write("story.xml", Story[..150]);
        Assert.Empty(await ReadAsync());
        time.Advance(DropFolderReader.CompanionWait);
        Assert.Contains("breaks off", Assert.Single(await ReadAsync()).Content.Problem!.Detail);
    }

    [Fact]
    public async Task The_whole_items_of_a_file_that_breaks_off_are_taken()
    {
        Write(
            "list.json",
            """[{"uri":"u1","headline":"Bridge opens","body_text":"It is open."},{"uri":"u2","headline":"Ferry sa"""
        );
        time.Advance(DropFolderReader.CompanionWait);
        var document = Assert.Single(await ReadAsync()).Content.Value!;
        Assert.Equal("Bridge opens", Assert.Single(document.Items).Headline);
        Assert.Contains("breaks off", Assert.Single(document.Dropped));
    }

    [Theory]
    [InlineData("utf-16")]
    [InlineData("utf-8")]
    [InlineData("iso-8859-1")]
    public async Task An_article_in_JSON_is_read_in_every_encoding(string name)
    {
        var encoding = Encoding.GetEncoding(name);
        await File.WriteAllBytesAsync(
            Path.Combine(folder, "own.json"),
            [
                .. encoding.GetPreamble(),
                .. encoding.GetBytes("""{"headline":"Mühle dreht sich","body":"Sie läuft."}"""),
            ],
            TestContext.Current.CancellationToken
        );
        Assert.Equal("Mühle dreht sich", Assert.Single(await ReadAsync()).Content.Value!.Items[0].Headline);
    }

    [Fact]
    public async Task A_package_joins_its_items_that_are_files_beside_it()
    {
        string Item(string id, string kind, string content) =>
            $"""<newsItem xmlns="http://iptc.org/std/nar/2006-10-01/" guid="{id}"><itemMeta><itemClass qcode="ninat:{kind}"/><pubStatus qcode="stat:usable"/></itemMeta><contentMeta><headline>{id}</headline></contentMeta><contentSet>{content}</contentSet></newsItem>""";
        Write(
            "1-text.xml",
            Item("Bridge opens", "text", "<inlineXML><html><body><p>It is open.</p></body></html></inlineXML>")
        );
        Write(
            "2-picture.xml",
            Item(
                "The bridge",
                "picture",
                "<remoteContent href=\"https://cdn.example/b.jpg\" contenttype=\"image/jpeg\"/>"
            )
        );
        Write(
            "3-other.xml",
            Item("Ferry stops", "text", "<inlineXML><html><body><p>It stopped.</p></body></html></inlineXML>")
        );
        Write(
            "4-package.xml",
            "<packageItem guid=\"p\"><groupSet><group><itemRef residref=\"Bridge opens\"/><itemRef residref=\"The bridge\"/></group></groupSet></packageItem>"
        );
        var documents = await ReadAsync();
        Assert.Equal(2, documents.Count);
        var joined = documents.Single(document => document.Files.Count == 3).Content.Value!;
        Assert.Equal("https://cdn.example/b.jpg", Assert.Single(Assert.Single(joined.Items).Pictures).Address);
    }

    [Fact]
    public async Task The_parts_of_a_story_in_several_files_are_one_article()
    {
        string Part(int number, string text) =>
            $"\u0001a040{number}----\r\nr a BC-Budget,{(number == 1 ? "1st" : "2nd")} Take 05-03 0120\r\n\u0002^Budget passes in Oster<\r\n   OSTER (AP) _ {text}\r\n\u0003AP-NY-05-03-26 140{number}EDT\r\n";
        Write("b.txt", Part(2, "The end."));
        Assert.Empty(await ReadAsync());
        Write("c.txt", Part(1, "The beginning."));
        var document = Assert.Single(await ReadAsync());
        Assert.Contains("The end", Assert.Single(document.Content.Value!.Items).Body);
        Assert.Equal(2, document.Files.Count);
    }
}
