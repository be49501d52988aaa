using System.Net;
using System.Security;
using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Library;

/// <summary>An uploaded picture of one test, and the article that may show it.</summary>
public sealed class TestPicture(TestSite site)
{
    public TestStory Story { get; } = new(site);

    /// <summary>A word that only this picture's caption has.</summary>
    public string Word { get; } = "p" + Guid.NewGuid().ToString("N");

    public string Id { get; private set; } = "";

    /// <summary>A JPEG with a caption, a credit and a place.</summary>
    public static byte[] CreateFile(string caption) =>
        TaggedPictures.Create(
            TaggedPictures.Xmp($"<dc:description>{SecurityElement.Escape(caption)}</dc:description>"),
            TaggedPictures.Iim(Encoding.UTF8, (110, "Courier"))
        );

    public static async Task<TestPicture> UploadAsync(TestSite site, string caption = "Ferry")
    {
        var picture = new TestPicture(site);
        using var file = new ByteArrayContent(CreateFile($"{caption} {picture.Word}"));
        using var response = await site.Operator.PostAsync("/api/media?name=IMG_0042.jpg", file);
        Assert.Equal(HttpStatusCode.Created, response.StatusCode);
        picture.Id = (string)JsonNode.Parse(await response.Content.ReadAsStringAsync())!["id"]!;
        return picture;
    }

    /// <summary>Publishes the article with the picture as its lead and in its text. Returns its path.</summary>
    public async Task<string> PublishAsync(string section = "News")
    {
        await Story.PostAsync(
            new
            {
                section,
                pictures = new[] { new { mediaId = Id, caption = "Lead " + Word } },
                body = $"{Story.Body}<figure><img src=\"/media/{Id}\"><figcaption>Inside {Word}</figcaption></figure>",
            }
        );
        await Story.WaitForPageAsync(Id);
        return await site.WaitForPathAsync(Story.Id);
    }

    public Task<TestStory.Reply> SendAsync(string method, object? body = null, string? header = null) =>
        Story.SendAsync($"{method} /api/media/{Id}", body, header);

    /// <summary>The ids that a search of the library lists.</summary>
    public async Task<List<string>> SearchAsync(string query, string? header = null) =>
        [
            .. JsonNode.Parse((await Story.SendAsync("GET /api/media?" + query, null, header)).Text)!["items"]!
                .AsArray()
                .Select(item => (string)item!["id"]!),
        ];

    /// <summary>The status with which readers get a rendition.</summary>
    public async Task<int> GetStatusAsync(string name = "320.jpg")
    {
        using var response = await site.Reader.GetAsync($"/media/{Id}/{name}");
        return (int)response.StatusCode;
    }
}
