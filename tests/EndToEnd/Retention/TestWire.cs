using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Json.Nodes;
using Broadsheet.Content.Pictures;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Tests.EndToEnd.Retention;

/// <summary>A polled feed that lists all its items for ever, each with a numbered picture.</summary>
internal sealed class TestWire(TestSite site) : IAsyncDisposable
{
    private readonly ConcurrentDictionary<string, int> items = new();
    private LocalWebServer server = null!;

    /// <summary>The source's URL in the API.</summary>
    public string Url { get; private set; } = "";

    /// <summary>Words at the end of every item.</summary>
    public string Ending { get; set; } = "";

    private string Address => $"http://127.0.0.1:{server.Port}/";

    public static string GetPictureId(int number) => ImageNormalizer.GetId(CreatePicture(number), null);

    public static async Task<TestWire> StartAsync(TestSite site)
    {
        var wire = new TestWire(site);
        wire.server = await LocalWebServer.StartAsync(wire.RespondAsync);
        var added = await ApiCall.SendAsync(
            site,
            "POST /api/sources",
            new
            {
                policy = TestSite.AgencyPolicy,
                name = "Wire",
                address = wire.Address,
            }
        );
        wire.Url = "/api/sources/" + added["id"];
        return wire;
    }

    /// <summary>Adds an item, and returns its id when it has a page.</summary>
    public async Task<string> AddAsync(string headline, int picture = 0)
    {
        items[headline] = picture;
        await ApiCall.SendAsync(site, $"POST {Url}/poll");
        var latest = JsonNode.Parse(await site.Operator.GetStringAsync(Url))!["latest"]!.AsArray();
        var id = (string)latest.Single(item => (string?)item!["headline"] == headline)!["id"]!;
        await site.WaitForPathAsync(id);
        return id;
    }

    public Task<TestStory.Reply> SetRetentionAsync(int? retentionDays) =>
        ApiCall.SendAsync(
            site,
            "PUT " + Url,
            new
            {
                name = "Wire",
                address = Address,
                retentionDays,
            }
        );

    public ValueTask DisposeAsync() => server.DisposeAsync();

    private static byte[] CreatePicture(int number) => SamplePictures.Jpeg(320 + number, 200);

    private async Task RespondAsync(HttpContext context)
    {
        if (int.TryParse(context.Request.Query["picture"], CultureInfo.InvariantCulture, out var number))
        {
            context.Response.ContentType = "image/jpeg";
            await context.Response.Body.WriteAsync(CreatePicture(number));
            return;
        }
        var listed = items.Select(item => new
        {
            id = item.Key,
            title = item.Key,
            content_text = $"About {item.Key}. {Ending}",
            image = $"{Address}{item.Key}.jpg?picture={item.Value}",
        });
        await context.Response.WriteAsJsonAsync(
            new
            {
                version = "https://jsonfeed.org/version/1.1",
                language = "en",
                items = listed,
            }
        );
    }
}
