using System.Net;
using System.Net.Sockets;
using Broadsheet.Tests.EndToEnd.Https;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit;

namespace Broadsheet.Tests.EndToEnd.Paywalls;

/// <summary>nginx as a CDN that keeps all that it may, and ignores cookies, queries and <c>Vary</c> on pages.</summary>
internal sealed class CachingProxy(Uri gateway) : IAsyncDisposable
{
    private ServerProcess? server;

    public Uri Address { get; } = new($"http://127.0.0.1:{LoopbackPorts.Reserve()}");

    public async Task StartAsync()
    {
        var (program, folder) = (ProxiedSite.RequireProgram("usr/sbin/nginx"), TestEnvironment.CreateFolder("cdn"));
        var temporary = string.Concat(
            "client_body proxy fastcgi uwsgi scgi".Split().Select(kind => $"{kind}_temp_path {kind};")
        );
        await File.WriteAllTextAsync(
            Path.Combine(folder, "nginx.conf"),
            $$"""
            daemon off; master_process off; pid nginx.pid; error_log stderr; user {{Environment.UserName}}; events {}
            http {
                access_log off; {{temporary}}
                proxy_cache_path cache keys_zone=pages:1m;
                map $uri $key { ~search $request_uri; default $uri; }
                server {
                    listen {{Address.Authority}};
                    location / {
                        proxy_pass http://{{gateway.Authority}};
                        proxy_http_version 1.1; proxy_set_header Connection "";
                        proxy_cache pages; proxy_cache_key $key; proxy_cache_valid any 1h; proxy_ignore_headers Vary;
                        add_header Proxy-Cache $upstream_cache_status;
                    }
                }
            }
            """
        );
        server = new(
            "nginx",
            program,
            ["-p", folder, "-e", "stderr", "-c", "nginx.conf"],
            new Dictionary<string, string>(),
            folder,
            async () =>
            {
                using var connection = new TcpClient();
                await connection.ConnectAsync(IPAddress.Loopback, Address.Port);
                return true;
            }
        );
        await server.StartAsync();
    }

    /// <inheritdoc />
    public ValueTask DisposeAsync() => server?.DisposeAsync() ?? ValueTask.CompletedTask;
}
