using Microsoft.AspNetCore.Http;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <summary>Passes a process's calls on, and withholds one response so that the process can be killed there.</summary>
internal sealed class CallTrap : IDisposable
{
    private readonly HttpClient http = new(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false });
    private volatile TaskCompletionSource<string> caught = new();
    private Func<string, bool> isWanted = _ => false;

    /// <summary>Completes with the first call, like <c>GET /api/me</c>, that is wanted and has taken effect.</summary>
    public Task<string> CatchAsync(Func<string, bool> wanted)
    {
        caught = new(TaskCreationOptions.RunContinuationsAsynchronously);
        isWanted = wanted;
        return caught.Task;
    }

    public async Task ForwardAsync(HttpContext context, Uri service)
    {
        var sent = context.Request;
        using var body = new MemoryStream();
        await sent.Body.CopyToAsync(body);
        using var request = new HttpRequestMessage(new(sent.Method), new Uri(service, sent.Path + sent.QueryString));
        request.Content = body.Length > 0 ? new ByteArrayContent(body.ToArray()) : null;
        foreach (var (name, values) in sent.Headers.Where(header => header.Key is not ("Host" or "Transfer-Encoding")))
            if (!request.Headers.TryAddWithoutValidation(name, values.ToArray()))
                request.Content?.Headers.TryAddWithoutValidation(name, values.ToArray());
        using var response = await http.SendAsync(request);

        var line = $"{sent.Method} {sent.Path}";
        if (!caught.Task.IsCompleted && isWanted(line) && caught.TrySetResult(line))
            await Task.Delay(Timeout.Infinite, context.RequestAborted);
        context.Response.StatusCode = (int)response.StatusCode;
        foreach (var (name, values) in response.Headers.Concat(response.Content.Headers))
            if (name != "Transfer-Encoding")
                context.Response.Headers[name] = values.ToArray();
        await response.Content.CopyToAsync(context.Response.Body);
    }

    public void Dispose() => http.Dispose();
}
