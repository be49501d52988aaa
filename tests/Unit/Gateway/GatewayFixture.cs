using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Gateway;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.Logging;
using Xunit;

namespace Broadsheet.Tests.Unit.Gateway;

/// <summary>
/// The complete gateway on real ports. The services behind it are fakes on an internal port; they record their
/// requests.
/// </summary>
public class GatewayFixture : IAsyncLifetime
{
    /// <summary>Response of internal addresses.</summary>
    public const string InternalContent = "inner address";

    /// <summary>The token that services require.</summary>
    public const string Token = "the-token-of-the-services-0123456789";

    private WebApplication app = null!;
    private int servicePort;

    public HttpClient Client { get; private set; } = null!;

    public int Port { get; private set; }

    /// <summary>The TLS address, with the certificate in <see cref="CertificateFile"/>.</summary>
    public int SecurePort { get; private set; }

    /// <summary>The certificate's file. The key is beside it, in a file that ends with <c>.key</c>.</summary>
    public string CertificateFile { get; } = Path.Combine(AppContext.BaseDirectory, $"edge-{Guid.NewGuid():N}.pem");

    /// <summary>Requests to the services: method, raw path, headers.</summary>
    public ConcurrentQueue<(string Method, string Target, IHeaderDictionary Headers)> ServiceRequests { get; } = new();

    public IServiceProvider Services => app.Services;

    public async ValueTask InitializeAsync()
    {
        servicePort = LoopbackPorts.Reserve();
        var builder = WebApplication
            .CreateBuilder(new WebApplicationOptions { EnvironmentName = "Production" })
            .AddDefaults("test")
            .AddSite();
        builder.Logging.ClearProviders();
        ReplaceCertificate();
        builder.WebHost.UseUrls("http://127.0.0.1:0", $"http://127.0.0.1:{servicePort}", "https://127.0.0.1:0");
        builder.Configuration["Gateway:CertificateFile"] = CertificateFile;
        builder.Configuration["Gateway:CertificateKeyFile"] = CertificateFile + ".key";
        builder.Configuration["Data"] = Path.Combine(AppContext.BaseDirectory, "gateway-data");
        builder.Configuration["Services:rendering"] = $"http://127.0.0.1:{servicePort}";
        builder.Configuration["Services:storage"] = $"http://127.0.0.1:{servicePort}";
        builder.Configuration["Services:ingestion"] = $"http://127.0.0.1:{servicePort}";
        builder.Configuration["Services:search"] = $"http://127.0.0.1:{LoopbackPorts.Reserve()}";
        builder.Configuration["Services:Token"] = Token;
        builder.Configuration["Gateway:TrustedProxies:0"] = "10.0.0.0/8";
        Configure(builder);
        GatewayService.Add(builder);
        builder.AddBus(GatewayService.Consumers);
        app = builder.Build();
        app.MapWhen(
            context => context.Connection.LocalPort == servicePort,
            services =>
            {
                services.Use(
                    (context, next) =>
                    {
                        if (IsRecording)
                            ServiceRequests.Enqueue(
                                (
                                    context.Request.Method,
                                    context
                                        .Features.Get<Microsoft.AspNetCore.Http.Features.IHttpRequestFeature>()!
                                        .RawTarget,
                                    new HeaderDictionary(context.Request.Headers.ToDictionary())
                                )
                            );
                        return next(context);
                    }
                );
                services.UseRouting();
                services.UseEndpoints(MapServices);
            }
        );
        app.UseDefaults();
        GatewayService.Map(app);
        await app.StartAsync();
        var urls = app.Urls.Select(url => new Uri(url)).ToList();
        Port = urls.Single(url => url.Scheme == "http" && url.Port != servicePort).Port;
        SecurePort = urls.Single(url => url.Scheme == "https").Port;
        Client = CreateClient();
        await TestWait.UntilAsync(async () => (await Client.GetAsync("/health/ready")).IsSuccessStatusCode);
    }

    public HttpClient CreateClient() =>
        new(new SocketsHttpHandler { AllowAutoRedirect = false, UseProxy = false })
        {
            BaseAddress = new Uri($"http://127.0.0.1:{Port}"),
        };

    public async ValueTask DisposeAsync()
    {
        Client.Dispose();
        await app.StopAsync();
        await app.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    /// <summary>Applies settings before the gateway is registered.</summary>
    protected virtual void Configure(WebApplicationBuilder builder) { }

    /// <summary>Replaces the certificate and returns the thumbprint of the new one.</summary>
    public string ReplaceCertificate() => WriteCertificate(CertificateFile);

    /// <summary>Writes a new self-signed certificate and its key, and returns its thumbprint.</summary>
    public static string WriteCertificate(string path)
    {
        using var key = RSA.Create(2048);
        using var certificate = new CertificateRequest(
            "CN=localhost",
            key,
            HashAlgorithmName.SHA256,
            RSASignaturePadding.Pkcs1
        ).CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        foreach (
            var (file, text) in new[]
            {
                (path + ".key", key.ExportPkcs8PrivateKeyPem()),
                (path, certificate.ExportCertificatePem()),
            }
        )
        {
            File.WriteAllText(file + ".new", text);
            File.Move(file + ".new", file, overwrite: true);
        }
        return certificate.Thumbprint;
    }

    /// <summary>Sends a request target byte for byte and returns the complete response.</summary>
    public async Task<string> SendRawAsync(string target, string method = "GET", string headers = "")
    {
        using var client = new TcpClient();
        await client.ConnectAsync(IPAddress.Loopback, Port);
        await using var stream = client.GetStream();
        await stream.WriteAsync(
            Encoding.Latin1.GetBytes(
                $"{method} {target} HTTP/1.1\r\nHost: example.org\r\nConnection: close\r\n{headers}\r\n"
            )
        );
        using var reader = new StreamReader(stream, Encoding.Latin1);
        return await reader.ReadToEndAsync();
    }

    /// <summary>Asserts that a response is a problem document with this status and a sentence.</summary>
    public static async Task AssertProblemAsync(HttpResponseMessage answer, int status)
    {
        var body = await answer.Content.ReadAsStringAsync();
        Assert.Equal(
            (status, "application/problem+json"),
            ((int)answer.StatusCode, answer.Content.Headers.ContentType?.MediaType)
        );
        var problem = JsonNode.Parse(body)!;
        Assert.Equal(status, problem["status"]!.GetValue<int>());
        Assert.InRange(problem["detail"]!.GetValue<string>().Length, 16, 200);
    }

    /// <summary>Maps the responses of the fake services.</summary>
    protected virtual void MapServices(IEndpointRouteBuilder routes)
    {
        // Storage's internal addresses, on the port that Rendering shares in one process.
        routes.MapGet("/articles/export", () => InternalContent);
        routes.MapGet("/articles/{id}/versions", (string id) => InternalContent);
        routes.Map("/articles/media/{id}", (string id) => InternalContent);
        routes.MapGet("/media/{id}/{name}", (HttpContext context, string id, string name) =>
        {
            context.Response.Headers.CacheControl = "public, max-age=31536000, immutable";
            return Results.Bytes(
                new byte[1000],
                "image/avif",
                entityTag: new Microsoft.Net.Http.Headers.EntityTagHeaderValue($"\"{id}\""),
                enableRangeProcessing: true
            );
        });
        routes.MapMethods("/api/articles/{**rest}", ["GET", "DELETE"], (HttpContext context) =>
            $"{context.Request.Method} {context.Request.Path}"
        );
        routes.MapPost("/api/articles", async (HttpContext context) =>
        {
            var length = 0L;
            var buffer = new byte[64 * 1024];
            while (await context.Request.Body.ReadAsync(buffer) is > 0 and var read)
                length += read;
            return Results.Accepted(value: length);
        });
        routes.MapPost("/api/documents/early", () => Results.Problem("Send less.", statusCode: 413));
        routes.MapPost("/api/documents/limited", async (HttpContext context) =>
        {
            context
                .Features.Get<Microsoft.AspNetCore.Http.Features.IHttpMaxRequestBodySizeFeature>()!
                .MaxRequestBodySize = 1_000_000;
            try
            {
                await context.Request.Body.CopyToAsync(Stream.Null);
                return Results.Ok();
            }
            catch (BadHttpRequestException exception)
            {
                return Results.Problem("Send less.", statusCode: exception.StatusCode);
            }
        });
        routes.MapGet("/api/sources", () => Results.Problem("Send a key.", statusCode: 401));
        routes.MapGet("/server", (HttpContext context) =>
        {
            context.Response.Headers.Server = "inner/1.0";
            context.Response.Headers.SetCookie = "a=b";
            return "x";
        });
        routes.MapGet("/dated", (HttpContext context) =>
        {
            context.Response.Headers.LastModified = "Fri, 02 Jan 2026 03:04:05 GMT";
            context.Response.Headers[PageHeaderNames.InlineStyles] = "sha256-" + new string('A', 43) + "=";
            context.Response.Headers.Link = "</style.css>; rel=preload";
            context.Response.Headers.ContentLanguage = "en";
            return WritePageAsync(
                context,
                200,
                "public, max-age=0, must-revalidate",
                "article:dated",
                new string('y', 700)
            );
        });
        routes.MapGet("/long", (HttpContext context) =>
            WritePageAsync(
                context,
                200,
                "public, max-age=0, must-revalidate",
                "article:long",
                string.Join(' ', Enumerable.Range(0, 10_000))
            )
        );
        routes.MapGet("/_", (HttpContext context) =>
            WritePageAsync(context, 404, "no-store", "", "Rendering's own page for what is missing")
        );
        routes.MapGet("/missing", (HttpContext context) =>
            WritePageAsync(context, 404, "no-store", "", "Not found " + new string('x', 500))
        );
        routes.MapGet("/breaks", (HttpContext context) => context.Abort());
        routes.MapGet("/old", (HttpContext context) =>
        {
            context.Response.Headers.Location = "/new";
            return WritePageAsync(context, 301, "public, max-age=0", "article:b", "");
        });
        routes.MapGet("/articles/{id:length(16)}", (HttpContext context, string id) =>
            WritePageAsync(context, 302, "no-store", "", "permanent link of " + id)
        );
        routes.Map("/{**path}", (HttpContext context) =>
            WritePageAsync(
                context,
                200,
                "public, max-age=0, must-revalidate",
                "home,article:a",
                $"page {context.Request.Path}{context.Request.QueryString} {new string('x', 500)}"
            )
        );
    }

    /// <summary>Whether <see cref="ServiceRequests"/> is filled.</summary>
    protected virtual bool IsRecording => true;

    protected static Task WritePageAsync(HttpContext context, int status, string cacheControl, string tags, string text)
    {
        context.Response.StatusCode = status;
        context.Response.ContentType = "text/html; charset=utf-8";
        context.Response.Headers.CacheControl = cacheControl;
        if (status == 200)
            context.Response.Headers.ETag = $"\"{(uint)text.GetHashCode(StringComparison.Ordinal):x}\"";
        if (tags.Length > 0)
            context.Response.Headers[PageHeaderNames.CacheTag] = tags;
        return context.Response.WriteAsync(text);
    }
}
