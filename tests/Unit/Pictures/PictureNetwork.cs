using System.Collections.Concurrent;
using System.Net;
using System.Text;
using Broadsheet.Clients.Storage;

namespace Broadsheet.Tests.Unit.Pictures;

/// <summary>Servers with pictures, one server that stalls, and a fake Storage.</summary>
internal sealed class PictureNetwork : HttpMessageHandler, IHttpClientFactory
{
    private readonly ConcurrentDictionary<string, byte[]> served = new();

    public ConcurrentDictionary<string, string> StoredMedia { get; } = new();

    public ConcurrentQueue<string> FetchedAddresses { get; } = new();

    public SemaphoreSlim Stalled { get; } = new(0);

    public TaskCompletionSource EndOfStall { get; } = new();

    public bool StorageIsAway { get; set; }

    public bool RejectsAnimations { get; set; }

    public string? KilledId { get; set; }

    /// <summary>Answers requests for the renditions of a lead picture, given its id.</summary>
    public Func<string, Task> PrepareLead { get; set; } = _ => Task.CompletedTask;

    public void Serve(string path, byte[] content) => served[path] = content;

    public HttpClient CreateClient(string name) =>
        new(this, disposeHandler: false)
        {
            BaseAddress = name == nameof(StorageClient) ? new Uri("http://storage/") : null,
            Timeout = Timeout.InfiniteTimeSpan,
        };

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        var address = request.RequestUri!;
        if (address is { Host: "storage", Segments: [.., var id, "lead"] })
        {
            await PrepareLead(id.TrimEnd('/')).WaitAsync(cancellationToken);
            return new HttpResponseMessage(HttpStatusCode.NoContent);
        }
        if (address.Host == "storage")
            return RespondAsStorage(request);
        FetchedAddresses.Enqueue(address.AbsoluteUri);
        if (address.Host == "stalls.example")
        {
            Stalled.Release();
            await EndOfStall.Task.WaitAsync(cancellationToken);
        }
        return served.TryGetValue(address.PathAndQuery, out var content)
            ? new HttpResponseMessage { Content = new ByteArrayContent(content) }
            : new HttpResponseMessage(HttpStatusCode.NotFound);
    }

    private HttpResponseMessage RespondAsStorage(HttpRequestMessage request)
    {
        if (StorageIsAway)
            throw new HttpRequestException("Connection refused");
        var id = request.RequestUri!.Segments[^1];
        if (id == KilledId)
            return new HttpResponseMessage(HttpStatusCode.Gone);
        if (RejectsAnimations && request.RequestUri.Query.Contains("isAnimated", StringComparison.Ordinal))
            return new HttpResponseMessage(HttpStatusCode.BadRequest);
        if (request.Method == HttpMethod.Put)
        {
            StoredMedia[id] = Uri.UnescapeDataString(request.RequestUri.Query["?medium=".Length..]);
            return new HttpResponseMessage(HttpStatusCode.NoContent);
        }
        return StoredMedia.TryGetValue(id, out var json)
            ? new HttpResponseMessage { Content = new StringContent(json, Encoding.UTF8, "application/json") }
            : new HttpResponseMessage(HttpStatusCode.NotFound);
    }
}
