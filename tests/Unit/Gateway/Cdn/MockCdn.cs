using System.Collections.Concurrent;
using System.Net;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Broadsheet.Tests.Unit.Gateway.Cdn;

/// <summary>
/// A CDN with a purge endpoint on loopback. It caches by the tags of responses and has the documented limits of Fastly,
/// or of Cloudflare's Free plan: a bucket of 25 requests that gains five a minute.
/// </summary>
internal sealed class MockCdn(bool isFastly, TimeProvider time) : IAsyncDisposable
{
    private const int MaxTag = 1_024;
    private const int MaxHeader = 16_384;
    private const int Bucket = 25;

    private readonly ConcurrentDictionary<string, string[]> cached = new();
    private double tokens = Bucket;
    private long filledAt = time.GetTimestamp();
    private WebApplication server = null!;

    public string Address => server.Urls.Single() + "/purge";

    public string TokenHeader => isFastly ? "Fastly-Key" : "Authorization";

    public string Token { get; set; } = "secret";

    /// <summary>A response instead of the purge, or null.</summary>
    public Func<string[], IResult?> Interfere { get; set; } = _ => null;

    /// <summary>Tags of each accepted request.</summary>
    public ConcurrentQueue<string[]> Purges { get; } = new();

    public IEnumerable<string> PurgedTags => Purges.SelectMany(tags => tags);

    /// <summary>Requests that got 429.</summary>
    public int Throttled { get; private set; }

    public Task StartAsync()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Logging.ClearProviders();
        server = builder.Build();
        server.MapPost("/purge", Purge);
        return server.StartAsync();
    }

    /// <summary>The status that a reader gets. A 200 stays until one of its tags is purged.</summary>
    public async Task<HttpStatusCode> GetAsync(HttpClient origin, string path)
    {
        if (cached.ContainsKey(path))
            return HttpStatusCode.OK;
        using var response = await origin.GetAsync(path);
        var tags = response.Headers.TryGetValues(isFastly ? "Surrogate-Key" : "Cache-Tag", out var values)
            ? values.Single()
            : "";
        if (response is { StatusCode: HttpStatusCode.OK, Headers.CacheControl.Public: true })
            cached[path] =
            [
                .. tags[..Math.Min(tags.Length, MaxHeader)]
                    .Split(isFastly ? ' ' : ',')
                    .TakeWhile(tag => tag.Length <= MaxTag),
            ];
        return response.StatusCode;
    }

    public ValueTask DisposeAsync() => server?.DisposeAsync() ?? ValueTask.CompletedTask;

    private IResult Purge(HttpRequest request, JsonObject body)
    {
        if (request.Headers[TokenHeader].ToString() != Token)
            return Results.Unauthorized();
        (tokens, filledAt) = (
            Math.Min(Bucket, tokens + time.GetElapsedTime(filledAt).TotalMinutes * 5),
            time.GetTimestamp()
        );
        if (!isFastly && tokens < 1)
        {
            Throttled++;
            request.HttpContext.Response.Headers.RetryAfter = "12";
            return Results.StatusCode(429);
        }
        tokens--;
        var header = request.Headers["Surrogate-Key"].ToString();
        var tags = isFastly ? header.Split(' ') : [.. body["tags"]!.AsArray().GetValues<string>()];
        if (tags.Length > (isFastly ? 256 : 100) || header.Length > MaxHeader || tags.Any(tag => tag.Length > MaxTag))
            return Results.BadRequest();
        if (Interfere(tags) is { } instead)
            return instead;
        foreach (var page in cached.Where(page => page.Value.Intersect(tags).Any()))
            cached.TryRemove(page);
        Purges.Enqueue(tags);
        return isFastly ? Results.Json(tags.ToDictionary(tag => tag, _ => "1")) : Results.Json(new { success = true });
    }
}
