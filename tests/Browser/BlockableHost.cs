using System.Security.Cryptography.X509Certificates;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Tests.Browser;

/// <summary>An HTTPS proxy in front of a site, which can behave as a censor or as a CDN.</summary>
internal sealed class BlockableHost(TestSite site) : IAsyncDisposable
{
    private LocalWebServer? server;
    private int port;

    public string Origin => $"https://127.0.0.1:{port}";

    /// <summary>Answers in place of the site.</summary>
    public RequestDelegate? Interceptor { get; set; }

    public bool StripsHeaders { get; set; }

    public static Task WriteBlockPageAsync(HttpContext context, int status)
    {
        context.Response.StatusCode = context.Request.Path == "/blocked" ? 200 : status;
        context.Response.Headers.Location = "/blocked";
        context.Response.Headers.CacheControl = "no-cache";
        context.Response.ContentType = "text/html";
        return context.Response.WriteAsync("<html lang=\"en\"><h1>Foreign page</h1></html>");
    }

    /// <summary>Starts, or restarts on the same port.</summary>
    public async Task StartAsync(X509Certificate2 certificate)
    {
        await DisposeAsync();
        server = await LocalWebServer.StartAsync(context => (Interceptor ?? ForwardAsync)(context), certificate, port);
        port = server.Port;
    }

    public async Task ForwardAsync(HttpContext context)
    {
        if (context.Request.Path == "/live")
        {
            context.Response.StatusCode = StatusCodes.Status204NoContent;
            return;
        }
        using var response = await site.Reader.GetAsync(context.Request.Path + context.Request.QueryString);
        context.Response.StatusCode = (int)response.StatusCode;
        context.Response.ContentType = response.Content.Headers.ContentType?.ToString();
        foreach (var header in response.Headers.Where(_ => !StripsHeaders))
            context.Response.Headers[header.Key] = header.Value.ToArray();
        await response.Content.CopyToAsync(context.Response.Body);
    }

    public async ValueTask DisposeAsync()
    {
        if (server is not null)
            await server.DisposeAsync();
        server = null;
    }
}
