using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Tests.Unit.Social.Fakes;

/// <summary>The posts and faults that the three fakes share.</summary>
public abstract class FakeNetwork(string name, Func<DateTimeOffset> clock)
{
    public const string Token = "4711:token-of_the-tests";

    private readonly Lock gate = new();
    private readonly List<(DateTimeOffset Due, Received Call)> late = [];
    private int lastId = 1000;

    public string Name => name;

    /// <summary>The faults of the next requests that would change a post.</summary>
    public ConcurrentQueue<FakeFault> Faults { get; } = new();

    /// <summary>The method, path and fields of every request.</summary>
    public ConcurrentQueue<string> Requests { get; } = new();

    public ConcurrentDictionary<string, FakePost> Posts { get; } = new();

    /// <summary>Requests wait for it.</summary>
    public Task Outage { get; set; } = Task.CompletedTask;

    public bool RejectsPictures { get; set; }

    public string AcceptedToken { get; set; } = Token;

    public bool HasLateRequests => late.Count > 0;

    protected DateTimeOffset Now => clock();

    public List<FakePost> List(string articleId) =>
        [
            .. Posts
                .Values.Where(post => post.Text.EndsWith("/articles/" + articleId, StringComparison.Ordinal))
                .OrderBy(post => post.Id, StringComparer.Ordinal),
        ];

    public void FinishLateRequests()
    {
        lock (gate)
            foreach (var request in late.FindAll(request => request.Due <= Now))
            {
                late.Remove(request);
                Answer(request.Call);
            }
    }

    public async Task HandleAsync(HttpContext context)
    {
        var call = await ReadAsync(context.Request);
        Requests.Enqueue($"{call.Method} {call.Path} {call.Fields.ToJsonString()}");
        await Outage.WaitAsync(context.RequestAborted);
        FinishLateRequests();
        var fault = ChangesPost(call) && Faults.TryDequeue(out var next) ? next : FakeFault.None;
        var reply = new Reply(502, null);
        lock (gate)
        {
            if (fault is FakeFault.None or FakeFault.LostResponse)
                reply = Answer(call);
            if (fault == FakeFault.LateRequest)
                late.Add((Now.AddMinutes(1), call));
        }
        if (fault == FakeFault.LostResponse)
        {
            context.Abort();
            return;
        }
        reply = fault switch
        {
            FakeFault.RateLimit => Limit(context.Response.Headers, TimeSpan.FromMinutes(5)),
            FakeFault.ProxyNotFound => new(404, null),
            FakeFault.BlockPage => new(200, null),
            _ => reply,
        };
        context.Response.StatusCode = reply.Status;
        await (
            reply.Json is null
                ? context.Response.WriteAsync("<html>No</html>")
                : context.Response.WriteAsJsonAsync(reply.Json)
        );
    }

    protected abstract bool ChangesPost(Received request);

    protected abstract Reply Answer(Received request);

    protected abstract Reply Limit(IHeaderDictionary headers, TimeSpan pause);

    protected string CreateId() => $"{++lastId}";

    protected IEnumerable<FakePost> ListBefore(string? id, string? limit) =>
        Posts
            .Values.Where(post => id is null || string.CompareOrdinal(post.Id, id) < 0)
            .OrderByDescending(post => post.Id, StringComparer.Ordinal)
            .Take(int.TryParse(limit, out var count) ? count : 20);

    private static async Task<Received> ReadAsync(HttpRequest request)
    {
        var fields = request.HasJsonContentType() ? (await JsonNode.ParseAsync(request.Body))!.AsObject() : [];
        var form = request.HasFormContentType ? await request.ReadFormAsync() : FormCollection.Empty;
        foreach (var field in request.Query.Concat(form))
            fields[field.Key] = field.Value.ToString();
        using var file = new MemoryStream();
        await (form.Files is [var upload] ? upload.OpenReadStream() : request.Body).CopyToAsync(file);
        return new(
            request.Method,
            request.Path.Value!,
            fields,
            file.Length > 0 ? file.ToArray() : null,
            request.Headers.Authorization,
            request.Headers["Idempotency-Key"]
        );
    }

    protected sealed record Reply(int Status, object? Json);

    protected sealed record Received(
        string Method,
        string Path,
        JsonObject Fields,
        byte[]? File,
        string? Authorization,
        string? Key
    )
    {
        public string? this[string field] => Fields[field]?.ToString();
    }
}
