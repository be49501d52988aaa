using System.IO.Compression;
using System.Text;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Library;

/// <summary>PDF and office documents are downloads that follow their articles. Unused files can be deleted.</summary>
public abstract class DocumentTests(TestSite site)
{
    private readonly TestStory story = new(site);

    private byte[] Pdf => Encoding.ASCII.GetBytes($"%PDF-1.4\n<script>alert('{story.Marker}')</script>\n%%EOF");

    [Fact, Trait("level", "quick")]
    public async Task A_document_is_a_download_that_leaves_with_a_kill_and_is_deleted_by_an_erasure()
    {
        var file = await UploadAsync(Pdf, "Council%20agenda.pdf");
        var url = file["url"]!;
        Assert.Equal($"/media/{file["id"]}/council-agenda.pdf", url);
        await story.PostAsync(new { body = $"{story.Body}<p><a href=\"{url}\">Agenda</a></p>" });
        await story.WaitForPageAsync($"<a href=\"{url}\">Agenda");

        using var response = await site.Reader.GetAsync(url);

        Assert.Equal(Pdf, await response.Content.ReadAsByteArrayAsync());
        Assert.Equal("attachment", response.Content.Headers.ContentDisposition?.DispositionType);
        Assert.Equal("application/pdf", response.Content.Headers.ContentType?.MediaType);
        Assert.Equal(["nosniff"], response.Headers.GetValues("X-Content-Type-Options"));
        Assert.Equal(404, await GetStatusAsync(site, url.Replace(".pdf", ".html")));
        Assert.Contains(file["id"]!, (await SendAsync(site, "GET /api/media?kind=document&q=agenda")).Text);
        Assert.Equal(story.Id, (await SendAsync(site, $"GET /api/media/{file["id"]}/uses"))["articles.0.articleId"]);
        await story.SendAsync("POST /kill", new { reason = "Exempt papers" });
        Assert.Equal(410, await GetStatusAsync(site, url));
        await story.SendAsync("POST /erase");
        Assert.Equal(404, await GetStatusAsync(site, url));
        Assert.Equal(404, (await SendAsync(site, $"GET /api/media/{file["id"]}")).Status);
    }

    [Theory]
    [InlineData("csv", "text/csv")]
    [InlineData("txt", "text/plain")]
    public async Task A_text_file_is_a_download_that_no_browser_takes_for_a_page(string extension, string type)
    {
        var content = Encoding.UTF8.GetBytes($"<script>alert('{story.Marker}')</script>");
        var url = (await UploadAsync(content, "votes." + extension))["url"]!;

        using var response = await site.Reader.GetAsync(url);

        Assert.Equal(content, await response.Content.ReadAsByteArrayAsync());
        Assert.Equal("attachment", response.Content.Headers.ContentDisposition?.DispositionType);
        Assert.Equal(type, response.Content.Headers.ContentType?.MediaType);
        Assert.Equal(["nosniff"], response.Headers.GetValues("X-Content-Type-Options"));
        Assert.Equal(404, await GetStatusAsync(site, Path.ChangeExtension(url, "html")));
    }

    [Fact]
    public async Task A_document_stays_while_a_static_page_links_to_it()
    {
        var url = (await UploadAsync(Pdf, "a.pdf"))["url"]!;
        var body = $"{story.Body}<p><a href=\"{url}\">Rates</a></p>";
        await story.PostAsync(new { body });
        await SendAsync(site, "POST /api/site/pages", new { title = story.Marker, body });

        await story.SendAsync("PATCH", new { status = "Withdrawn" });

        Assert.Equal(200, await GetStatusAsync(site, url));
    }

    [Theory]
    [InlineData("word/document.xml", "", ".docx")]
    [InlineData("xl/workbook.xml", "", ".xlsx")]
    [InlineData("ppt/presentation.xml", "", ".pptx")]
    [InlineData("mimetype", "application/vnd.oasis.opendocument.text", ".odt")]
    [InlineData("mimetype", "application/epub+zip", null)]
    [InlineData("word/document.xml word/vbaProject.bin", "", null)]
    [InlineData("index.html", "", null)]
    public async Task An_office_document_is_known_by_its_content(string entries, string content, string? extension)
    {
        using var file = new MemoryStream();
        using (var zip = new ZipArchive(file, ZipArchiveMode.Create))
            foreach (var name in entries.Split(' '))
            {
                using var writer = new StreamWriter(zip.CreateEntry(name).Open());
                writer.Write(content);
            }

        var reply = await UploadAsync(file.ToArray(), "minutes.pdf");

        Assert.Equal((extension is null ? 415 : 201, extension), (reply.Status, Path.GetExtension(reply["url"])));
    }

    [Theory]
    [InlineData("<html><script>alert(1)</script>", "page.pdf", 415)]
    [InlineData("<svg xmlns='http://www.w3.org/2000/svg'/>", "logo.svg", 415)]
    [InlineData("", "empty.pdf", 415)]
    [InlineData("PK\u0003\u0004 cut off", "minutes.docx", 422)]
    [InlineData("\u00d0\u00cf\u0011\u00e0\u00a1\u00b1\u001a\u00e1", "setup.msi", 415)]
    [InlineData("\u00d0\u00cf\u0011\u00e0\u00a1\u00b1\u001a\u00e1", "Budget.XLS", 201)]
    [InlineData("\r\n%PDF-1.7", "scan", 201)]
    [InlineData("ward;votes\r\nK\u00f6ln;<5", "Votes.CSV", 201)]
    [InlineData("\u00ff\u00fea\0,\0b\0", "unicode.csv", 201)]
    [InlineData("<b>Minutes</b> about <html>\f\u001a", "minutes.txt", 201)]
    [InlineData("MZ\u0090\0\u0003", "setup.txt", 415)]
    [InlineData("\u00ef\u00bb\u00bf\n<!DOCTYPE HTML><title>Not found</title>", "votes.csv", 415)]
    [InlineData("", "empty.txt", 415)]
    [InlineData("Plain words", "words.html", 415)]
    public async Task Only_documents_are_taken(string content, string name, int status) =>
        Assert.Equal(status, (await UploadAsync(Encoding.Latin1.GetBytes(content), name)).Status);

    [Fact]
    public async Task A_file_is_deleted_only_while_nothing_uses_it_and_can_be_uploaded_again()
    {
        var (unused, published) = (await TestPicture.UploadAsync(site), await TestPicture.UploadAsync(site));
        await published.PublishAsync();

        Assert.Equal(409, (await published.SendAsync("DELETE")).Status);
        Assert.Equal(204, (await unused.SendAsync("DELETE")).Status);

        await site.SettleAsync();
        Assert.Equal((404, 404), (await unused.GetStatusAsync(), (await unused.SendAsync("DELETE")).Status));
        Assert.Equal(200, await published.GetStatusAsync());
        Assert.Equal(
            201,
            (await SendAsync(site, "POST /api/media", TestPicture.CreateFile("Ferry " + unused.Word))).Status
        );
    }

    [Fact]
    public async Task A_picture_for_sharing_counts_as_used()
    {
        var picture = await TestPicture.UploadAsync(site);
        await story.PostAsync(new { sharePicture = new { mediaId = picture.Id } });
        await story.WaitForPageAsync(picture.Id);

        Assert.Equal(409, (await picture.SendAsync("DELETE")).Status);
        Assert.Equal(story.Id, (await SendAsync(site, $"GET /api/media/{picture.Id}/uses"))["articles.0.articleId"]);
    }

    private Task<TestStory.Reply> UploadAsync(byte[] content, string name) =>
        SendAsync(site, "POST /api/media/documents?name=" + name, content);
}
