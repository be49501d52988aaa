using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Extensions;
using Microsoft.Extensions.Logging;

namespace Broadsheet.Tests.Unit.Search;

/// <summary>
/// Stands before the tests' OpenSearch, which has no security plugin. It asks for a password over TLS, with a
/// certificate of its own authority, and can fail in the ways of a cluster.
/// </summary>
internal sealed class OpenSearchProxy : IAsyncDisposable
{
    public const string Password = "p@ss/w:rd-hunter2";

    private readonly HttpClient http = new();
    private readonly WebApplication app;

    private OpenSearchProxy(Uri server)
    {
        http.BaseAddress = server;
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        (Authority, var certificate) = CreateCertificates();
        builder.WebHost.ConfigureKestrel(kestrel =>
            kestrel.Listen(IPAddress.Loopback, 0, listener => listener.UseHttps(certificate))
        );
        app = builder.Build();
        app.Run(ForwardAsync);
    }

    /// <summary>The certificate of the authority, as PEM.</summary>
    public string Authority { get; }

    public string Host => new Uri(app.Urls.Single()).Authority;

    /// <summary>Whether every connection is broken off.</summary>
    public bool IsDown { get; set; }

    /// <summary>Gets the path and body of a request. A result is sent instead of asking OpenSearch.</summary>
    public Func<string, string, (int Status, string Body)?> Intercept { get; set; } = (_, _) => null;

    public static async Task<OpenSearchProxy> StartAsync(Uri server)
    {
        var proxy = new OpenSearchProxy(server);
        await proxy.app.StartAsync();
        return proxy;
    }

    public async ValueTask DisposeAsync()
    {
        await app.DisposeAsync();
        http.Dispose();
    }

    private async Task ForwardAsync(HttpContext context)
    {
        if (IsDown)
        {
            context.Abort();
            return;
        }
        using var reader = new StreamReader(context.Request.Body);
        var (path, body) = (context.Request.GetEncodedPathAndQuery(), await reader.ReadToEndAsync());
        var credentials = "Basic " + Convert.ToBase64String(Encoding.UTF8.GetBytes("search:" + Password));
        var answer =
            context.Request.Headers.Authorization == credentials ? Intercept(path, body) : (401, "Unauthorized");
        if (answer is null)
        {
            using var request = new HttpRequestMessage(new(context.Request.Method), path);
            if (body.Length > 0)
                request.Content = new StringContent(body, Encoding.UTF8, "application/json");
            using var response = await http.SendAsync(request);
            answer = ((int)response.StatusCode, await response.Content.ReadAsStringAsync());
        }
        context.Response.StatusCode = answer.Value.Status;
        await context.Response.WriteAsync(answer.Value.Body);
    }

    private static (string Authority, X509Certificate2 Node) CreateCertificates()
    {
        var (from, until) = (DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        using ECDsa authorityKey = ECDsa.Create(ECCurve.NamedCurves.nistP256),
            key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var root = new CertificateRequest($"CN={Guid.NewGuid():N}", authorityKey, HashAlgorithmName.SHA256);
        root.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority());
        using var authority = root.CreateSelfSigned(from, until.AddDays(1));
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        var request = new CertificateRequest("CN=node", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(names.Build());
        using var signed = request.Create(authority, from, until, [1]);
        return (authority.ExportCertificatePem(), signed.CopyWithPrivateKey(key));
    }
}
