using System.Collections.Concurrent;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Tests.EndToEnd.Addresses;

/// <summary>A partner, a CDN, hubs, a feed and an agency's queue. Requests count by their first segment.</summary>
internal sealed class OutsideWorld : IAsyncDisposable
{
    private readonly ConcurrentQueue<string> requests = new();
    private LocalWebServer server = null!;

    public string Url => $"http://127.0.0.1:{server.Port}";

    public static async Task<OutsideWorld> StartAsync()
    {
        var world = new OutsideWorld();
        world.server = await LocalWebServer.StartAsync(context => world.Respond(context.Request).ExecuteAsync(context));
        return world;
    }

    public int Count(string segment) => requests.Count(first => first == segment);

    public ValueTask DisposeAsync() => server.DisposeAsync();

    private IResult Respond(HttpRequest request)
    {
        var segment = request.Path.Value!.Split('/')[1];
        requests.Enqueue(segment);
        if (request.Method != "GET")
            return Results.NoContent();
        if (segment == "wireq")
            return Results.Text(
                """
                {"entries":[{"urn":"urn:example:ferry","version":1,"version_created":"2026-01-01T10:00:00Z",
                "pubstatus":"usable","language":"en","headline":"A ferry","article_html":"<p>It sails.</p>",
                "_wireq_receipt":"one"}]}
                """,
                "application/json"
            );
        return Results.Text(
            $"""
            <feed xmlns="http://www.w3.org/2005/Atom"><title>Tides</title>
            <link rel="hub" href="{Url}/hub"/><link rel="self" href="{Url}/feed"/>
            <entry><id>1</id><title>High water</title><content>At noon.</content></entry></feed>
            """,
            "application/atom+xml"
        );
    }
}
