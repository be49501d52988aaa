using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit;

namespace Broadsheet.Tests.EndToEnd.Https;

/// <summary>
/// A real proxy with a file of <c>deploy/https</c>, on loopback. Caddy gets its certificates from Pebble, the ACME
/// server for tests, whose DNS server resolves every name to 127.0.0.1.
/// </summary>
internal sealed class ReverseProxy(Uri gateway) : IAsyncDisposable
{
    private readonly string folder = TestEnvironment.CreateFolder("proxy");
    private readonly int httpPort = LoopbackPorts.Reserve(4);
    private readonly int httpsPort = LoopbackPorts.Reserve(4);
    private readonly List<ServerProcess> servers = [];
    private readonly X509Certificate2Collection roots = [];

    /// <summary>Lifetime of the certificates that Pebble issues.</summary>
    public TimeSpan Validity { get; init; } = TimeSpan.FromDays(90);

    /// <summary>The logs of all servers so far.</summary>
    public string Output => string.Join('\n', servers.Select(server => server.Output));

    private string CertificateFile => Path.Combine(folder, "certificate.pem");

    private string KeyFile => Path.Combine(folder, "key.pem");

    /// <summary>Starts the proxy for a file, given by its path below <c>deploy/https</c>.</summary>
    public async Task StartAsync(string file)
    {
        var path = Path.Combine(TestEnvironment.Root, "deploy/https", file);
        await CreateCertificateAsync();
        await (file.EndsWith("Caddyfile", StringComparison.Ordinal) ? StartCaddyAsync(path) : StartNginxAsync(path));
    }

    /// <summary>
    /// A client that reaches the proxy under every name, from the address <paramref name="from"/>. It checks names,
    /// dates and chains of certificates, and reports the serial number of each.
    /// </summary>
    public HttpClient CreateClient(string from = "127.0.0.1", Action<string>? onCertificate = null)
    {
        var handler = new SocketsHttpHandler
        {
            UseProxy = false,
            AllowAutoRedirect = false,
            ConnectCallback = async (context, cancellation) =>
            {
                var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
                socket.Bind(new IPEndPoint(IPAddress.Parse(from), 0));
                var port = context.DnsEndPoint.Port == 443 ? httpsPort : httpPort;
                await socket.ConnectAsync(IPAddress.Loopback, port, cancellation);
                return new NetworkStream(socket, ownsSocket: true);
            },
        };
        handler.SslOptions.AllowTlsResume = false;
        handler.SslOptions.CertificateChainPolicy = CreateChainPolicy();
        handler.SslOptions.RemoteCertificateValidationCallback = (_, certificate, _, errors) =>
        {
            onCertificate?.Invoke(certificate!.GetSerialNumberString());
            return errors == SslPolicyErrors.None;
        };
        return new(handler) { BaseAddress = new("https://" + ProxiedSite.Domain), Timeout = TestSite.DefaultTimeout };
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        foreach (var server in servers)
            await server.DisposeAsync();
    }

    private async Task StartCaddyAsync(string path)
    {
        var directory = await StartPebbleAsync();
        var options = $"default_bind 127.0.0.1\nhttp_port {httpPort}\nhttps_port {httpsPort}\n";
        // The example is a block for the Caddyfile of somebody else.
        if (path.Contains("/examples/", StringComparison.Ordinal))
            path = await WriteAsync(
                "Caddyfile",
                $"{{\nadmin off\ncert_issuer acme {directory}\n{options}}}\n{await ReadExampleAsync(path)}"
            );
        await StartServerAsync(
            "usr/bin/caddy",
            ["run", "--config", path, "--adapter", "caddyfile"],
            httpsPort,
            new()
            {
                ["BROADSHEET_GATEWAY"] = gateway.Authority,
                ["BROADSHEET_ACME_DIRECTORY"] = directory,
                ["BROADSHEET_CADDY_OPTIONS"] = options,
                ["SSL_CERT_FILE"] = CertificateFile,
                ["XDG_DATA_HOME"] = folder,
                ["XDG_CONFIG_HOME"] = folder,
                // Go uses no proxy for loopback. So a broken Caddyfile cannot reach a public certificate authority.
                ["HTTPS_PROXY"] = $"http://127.0.0.1:{httpPort + 1}",
                ["NO_PROXY"] = "localhost",
            }
        );
    }

    private async Task<string> StartPebbleAsync()
    {
        var port = LoopbackPorts.Reserve(4);
        var (acme, management, dns) = ($"127.0.0.1:{port}", $"127.0.0.1:{port + 1}", $"127.0.0.1:{port + 2}");
        await StartServerAsync(
            "usr/bin/pebble-challtestsrv",
            [
                $"-dns01={dns}",
                $"-management=127.0.0.1:{port + 3}",
                "-http01=",
                "-https01=",
                "-tlsalpn01=",
                "-defaultIPv6=",
            ],
            port + 2,
            []
        );
        var pebble = new
        {
            listenAddress = acme,
            managementListenAddress = management,
            httpPort,
            tlsPort = httpsPort,
            certificate = CertificateFile,
            privateKey = KeyFile,
            certificateValidityPeriod = (int)Validity.TotalSeconds,
        };
        var file = await WriteAsync("pebble.json", JsonSerializer.Serialize(new { pebble }));
        await StartServerAsync(
            "usr/bin/pebble",
            ["-config", file, "-dnsserver", dns],
            port,
            new()
            {
                ["PEBBLE_VA_NOSLEEP"] = "1",
                ["PEBBLE_WFE_NONCEREJECT"] = "0",
                // A renewal must pass a challenge again.
                ["PEBBLE_AUTHZREUSE"] = "0",
            }
        );
        using var client = new HttpClient(
            new SocketsHttpHandler { UseProxy = false, SslOptions = { CertificateChainPolicy = CreateChainPolicy() } }
        );
        var root = await Poll.ForAsync<string>("Pebble's root certificate", async () =>
            await client.GetStringAsync($"https://{management}/roots/0")
        );
        roots.Clear();
        roots.ImportFromPem(root);
        return $"https://{acme}/dir";
    }

    private async Task StartNginxAsync(string path)
    {
        var example = (await ReadExampleAsync(path))
            .Replace("listen 80;", $"listen 127.0.0.1:{httpPort};", StringComparison.Ordinal)
            .Replace("listen 443 ", $"listen 127.0.0.1:{httpsPort} ", StringComparison.Ordinal)
            .Replace("listen [::]", "# ", StringComparison.Ordinal)
            .Replace("/etc/letsencrypt/live/news.invalid/fullchain.pem", CertificateFile, StringComparison.Ordinal)
            .Replace("/etc/letsencrypt/live/news.invalid/privkey.pem", KeyFile, StringComparison.Ordinal);
        var temporary = string.Concat(
            "client_body proxy fastcgi uwsgi scgi".Split(' ').Select(kind => $"{kind}_temp_path {kind};\n")
        );
        var file = await WriteAsync(
            "nginx.conf",
            "daemon off; master_process off; pid nginx.pid; error_log stderr; events {}\n"
                + $"user {Environment.UserName};\nhttp {{\naccess_log off;\n{temporary}{example}}}"
        );
        await StartServerAsync("usr/sbin/nginx", ["-p", folder, "-e", "stderr", "-c", file], httpsPort, []);
    }

    private async Task<string> ReadExampleAsync(string path) =>
        (await File.ReadAllTextAsync(path))
            .Replace(".example", ".invalid", StringComparison.Ordinal)
            .Replace("127.0.0.1:8080", gateway.Authority, StringComparison.Ordinal);

    private Task StartServerAsync(string program, string[] arguments, int port, Dictionary<string, string> environment)
    {
        var file = ProxiedSite.RequireProgram(program);
        servers.Add(new(Path.GetFileName(file), file, arguments, environment, folder, async () =>
            {
                using var connection = new TcpClient();
                await connection.ConnectAsync(IPAddress.Loopback, port);
                return true;
            }));
        return servers[^1].StartAsync();
    }

    // For nginx, and for Pebble's own endpoints.
    private async Task CreateCertificateAsync()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=Test", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        names.AddDnsName(ProxiedSite.Domain);
        names.AddDnsName(ProxiedSite.Mirror);
        request.CertificateExtensions.Add(names.Build());
        roots.Add(request.CreateSelfSigned(DateTimeOffset.UtcNow.AddHours(-1), DateTimeOffset.UtcNow.AddDays(1)));
        await File.WriteAllTextAsync(CertificateFile, roots[0].ExportCertificatePem());
        await File.WriteAllTextAsync(KeyFile, key.ExportPkcs8PrivateKeyPem());
    }

    private X509ChainPolicy CreateChainPolicy()
    {
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
        };
        policy.CustomTrustStore.AddRange(roots);
        return policy;
    }

    private async Task<string> WriteAsync(string name, string text)
    {
        var path = Path.Combine(folder, name);
        await File.WriteAllTextAsync(path, text);
        return path;
    }
}
