using System.Net;
using System.Net.Sockets;
using System.Text;
using Broadsheet.Text;
using Xunit;

namespace Broadsheet.Tests.Unit.Fetching;

/// <summary>
/// Addresses of private networks, in all spellings, from operators and from redirects. None may be connected to.
/// Sockets on loopback count connections, and the fetcher's own connections are recorded.
/// </summary>
public sealed class SsrfGuardTests : IDisposable
{
    private static readonly string[] ForbiddenAddresses =
    [
        // Loopback, in every spelling of an IPv4 address that some resolver or other understands.
        "http://127.0.0.1:{0}/",
        "http://127.1:{0}/",
        "http://127.0.1:{0}/",
        "http://2130706433:{0}/",
        "http://0x7f000001:{0}/",
        "http://0x7F.0x0.0x0.0x1:{0}/",
        "http://0x7f.1:{0}/",
        "http://0177.0.0.1:{0}/",
        "http://0177.0.0.01:{0}/",
        "http://017700000001:{0}/",
        "http://127.0.0.1.:{0}/",
        "http://127.255.255.254:{0}/",
        "http://127.0.0.53:{0}/",
        "http://①②⑦.⓪.⓪.①:{0}/",
        "http://127。0。0。1:{0}/",
        "http://%31%32%37.0.0.1:{0}/",
        "https://127.0.0.1:{0}/",
        "http://0.0.0.0:{0}/",
        "http://0:{0}/",
        "http://0x0:{0}/",
        "http://0.1.2.3:{0}/",
        // Private and shared networks, link-local, where clouds answer machines about themselves.
        "http://10.0.0.1:{0}/",
        "http://10.255.255.255:{0}/",
        "http://012.0.0.1:{0}/",
        "http://172.16.0.1:{0}/",
        "http://172.31.255.255:{0}/",
        "http://192.168.0.1:{0}/",
        "http://0xc0a80001:{0}/",
        "http://100.64.0.1:{0}/",
        "http://100.127.255.254:{0}/",
        "http://100.100.100.200/latest/meta-data/",
        "http://169.254.169.254/latest/meta-data/",
        "http://2852039166/",
        "http://0xA9FEA9FE/",
        "http://0251.0376.0251.0376/",
        "http://169.254.43518/",
        "http://168.63.129.16/machine",
        "http://192.0.0.192/opc/v2/",
        "http://192.0.2.1:{0}/",
        "http://192.88.99.1:{0}/",
        "http://198.18.0.1:{0}/",
        "http://198.51.100.1:{0}/",
        "http://203.0.113.1:{0}/",
        "http://224.0.0.1:{0}/",
        "http://239.255.255.250:{0}/",
        "http://240.0.0.1:{0}/",
        "http://255.255.255.255:{0}/",
        // IPv6, and IPv4 within it: mapped, compatible, translated, 6to4, Teredo, NAT64, ISATAP.
        "http://[::1]:{0}/",
        "http://[0:0:0:0:0:0:0:1]:{0}/",
        "http://[::]:{0}/",
        "http://[::127.0.0.1]:{0}/",
        "http://[::7f00:1]:{0}/",
        "http://[::ffff:127.0.0.1]:{0}/",
        "http://[::ffff:7f00:1]:{0}/",
        "http://[0:0:0:0:0:ffff:127.0.0.1]:{0}/",
        "http://[::ffff:169.254.169.254]:{0}/",
        "http://[::ffff:0:127.0.0.1]:{0}/",
        "http://[64:ff9b::7f00:1]:{0}/",
        "http://[64:ff9b::169.254.169.254]:{0}/",
        "http://[64:ff9b:1::a00:1]:{0}/",
        "http://[2002:7f00:1::]:{0}/",
        "http://[2002:a9fe:a9fe::1]:{0}/",
        "http://[2001:0:7f00:1::]:{0}/",
        "http://[2001:db8::1]:{0}/",
        "http://[2a00:1450::5efe:7f00:1]:{0}/",
        "http://[100::1]:{0}/",
        "http://[3fff::1]:{0}/",
        "http://[fc00::1]:{0}/",
        "http://[fd00:ec2::254]/latest/meta-data/",
        "http://[fe80::1]:{0}/",
        "http://[fe80::1%25lo]:{0}/",
        "http://[::1%25lo]:{0}/",
        "http://[fec0::1]:{0}/",
        "http://[ff02::1]:{0}/",
        "http://[5f00::1]:{0}/",
        // Names.
        "http://localhost:{0}/",
        "http://LOCALHOST:{0}/",
        "http://localhost.:{0}/",
        "http://news.localhost:{0}/",
        "http://localhost.localdomain:{0}/",
        "http://ip6-localhost:{0}/",
        "http://metadata.google.internal/computeMetadata/v1/",
        "http://metadata/",
        "http://kubernetes.default.svc/",
        "http://127.0.0.1.nip.example:{0}/",
        "http://private.example:{0}/",
        "http://xn--prvat-2qa.example:{0}/",
        "http://príva.example:{0}/",
        "http://six.example:{0}/",
        "http://mapped.example:{0}/",
        // Credentials, also those that only look like a host.
        "http://user:secret@public.example:{0}/",
        "http://user@127.0.0.1:{0}/",
        "http://public.example@127.0.0.1:{0}/",
        "http://public.example:80@127.0.0.1:{0}/",
        "http://127.0.0.1:{0}@public.example:{0}/",
        "http://a%40b@public.example:{0}/",
        // Other schemes.
        "file:///etc/passwd",
        "file://127.0.0.1/etc/passwd",
        "ftp://127.0.0.1:{0}/",
        "gopher://127.0.0.1:{0}/_GET",
        "dict://127.0.0.1:{0}/d:x",
        "ldap://127.0.0.1:{0}/",
        "sftp://127.0.0.1:{0}/",
        "tftp://127.0.0.1:{0}/x",
        "jar:http://127.0.0.1:{0}!/",
        "ws://127.0.0.1:{0}/",
        "data:text/html,hello",
        "javascript:alert(1)",
        "about:blank",
        "netdoc:///etc/passwd",
        "unix:/var/run/docker.sock",
        "\\\\127.0.0.1\\share",
        // Other protocols' ports on a host that may be fetched from.
        "http://public.example:22/",
        "http://public.example:25/",
        "http://public.example:110/",
        "http://public.example:6000/",
        "http://public.example:6667/",
        "https://public.example:993/",
    ];

    private readonly List<TcpListener> trapListeners = [];
    private readonly int trapPort;
    private readonly FetcherFixture net = new(TimeProvider.System);
    private int trappedConnections;

    public SsrfGuardTests()
    {
        var four = new TcpListener(IPAddress.Loopback, 0);
        four.Start();
        trapListeners.Add(four);
        trapPort = ((IPEndPoint)four.LocalEndpoint).Port;
        if (Socket.OSSupportsIPv6)
        {
            var six = new TcpListener(IPAddress.IPv6Loopback, trapPort);
            six.Server.DualMode = false;
            try
            {
                six.Start();
                trapListeners.Add(six);
            }
            catch (SocketException)
            {
                // The machine has no IPv6. The fetcher's connections are still recorded.
            }
        }
        foreach (var listener in trapListeners)
            _ = CountConnectionsAsync(listener);
        SetDnsAnswers("public.example", FetcherFixture.PublicAddress);
        SetDnsAnswers("localhost.localdomain", IPAddress.Loopback);
        SetDnsAnswers("ip6-localhost", IPAddress.IPv6Loopback);
        SetDnsAnswers("metadata.google.internal", IPAddress.Parse("169.254.169.254"));
        SetDnsAnswers("metadata", IPAddress.Parse("169.254.169.254"));
        SetDnsAnswers("kubernetes.default.svc", IPAddress.Parse("10.96.0.1"));
        SetDnsAnswers("127.0.0.1.nip.example", IPAddress.Loopback);
        SetDnsAnswers("private.example", IPAddress.Parse("10.0.0.5"));
        SetDnsAnswers("xn--prvat-2qa.example", IPAddress.Loopback);
        SetDnsAnswers("xn--prva-qpa.example", IPAddress.Loopback);
        SetDnsAnswers("príva.example", IPAddress.Loopback);
        SetDnsAnswers("six.example", IPAddress.IPv6Loopback);
        SetDnsAnswers("mapped.example", IPAddress.Parse("::ffff:127.0.0.1"));
    }

    public void Dispose()
    {
        net.Dispose();
        trapListeners.ForEach(listener => listener.Dispose());
    }

    [Fact]
    public async Task Forbidden_addresses_are_never_connected_to()
    {
        Assert.True(ForbiddenAddresses.Length >= 60);
        foreach (var address in ForbiddenAddresses.Select(text => WithPort(text, trapPort)))
        {
            // Invalid addresses are refused before fetching.
            if (!Uri.TryCreate(address, UriKind.Absolute, out var parsed))
                continue;
            await AssertRefusedAsync(parsed, address, opened: 0);
        }
        Assert.Equal(0, trappedConnections);
    }

    [Fact]
    public async Task A_forbidden_source_address_is_refused_when_it_is_entered_or_fetched()
    {
        foreach (var address in ForbiddenAddresses.Select(text => WithPort(text, trapPort)))
            if (WebAddress.Resolve(address) is { } accepted)
            {
                Assert.True(accepted.Scheme is "http" or "https" && accepted.UserInfo.Length == 0, address);
                await AssertRefusedAsync(accepted, address, opened: 0);
            }
    }

    [Fact]
    public async Task A_redirect_to_a_forbidden_address_is_never_followed()
    {
        var answers = ForbiddenAddresses
            .Index()
            .ToDictionary(entry => $"/{entry.Index}", entry => RedirectResponse(307, WithPort(entry.Item, trapPort)));
        using var peer = new RawHttpServer(FetcherFixture.PublicAddress, answers);
        foreach (var (index, address) in ForbiddenAddresses.Index())
            await AssertRefusedAsync(
                new Uri($"http://public.example:{peer.Port}/{index}"),
                $"redirect to {address}",
                opened: 1,
                peer.Port
            );
        Assert.Equal(0, trappedConnections);
        Assert.Equal(ForbiddenAddresses.Length, peer.Connections);
    }

    [Theory]
    [InlineData(301)]
    [InlineData(302)]
    [InlineData(303)]
    [InlineData(307)]
    [InlineData(308)]
    public async Task Every_redirect_status_and_every_hop_is_checked_for_private_addresses(int status)
    {
        using var chain = new RawHttpServer(
            FetcherFixture.PublicAddress,
            new()
            {
                ["/"] = RedirectResponse(status, "/two"),
                ["/two"] = RedirectResponse(status, $"http://localhost:{trapPort}/"),
            }
        );
        await AssertRefusedAsync(
            new Uri($"http://public.example:{chain.Port}/"),
            "a chain into the machine",
            opened: 2,
            chain.Port
        );
        Assert.Equal(0, trappedConnections);
    }

    [Fact]
    public async Task An_endless_redirect_chain_is_refused_after_ten_redirects()
    {
        using var peer = new RawHttpServer(FetcherFixture.PublicAddress, new() { ["/"] = RedirectResponse(302, "/") });
        var result = await net.Fetcher.GetAsync(
            new Uri($"http://public.example:{peer.Port}/"),
            null,
            null,
            TestContext.Current.CancellationToken
        );
        Assert.Contains("redirects more than 10 times", result.Problem?.Detail);
        Assert.Equal(11, peer.Connections);
    }

    [Fact]
    public async Task A_host_name_that_changes_to_a_private_address_is_refused_at_the_next_connection()
    {
        using var peer = new RawHttpServer(
            FetcherFixture.PublicAddress,
            new()
            {
                ["/"] = RawHttpServer.Response("200 OK\r\nContent-Length: 2", "ok"u8.ToArray()),
                ["/away"] = RedirectResponse(302, $"http://rebind.example:{trapPort}/"),
            }
        );
        SetDnsAnswers("rebind.example", FetcherFixture.PublicAddress, IPAddress.Loopback);
        Assert.True(
            (
                await net.Fetcher.GetAsync(
                    new Uri($"http://rebind.example:{peer.Port}/"),
                    null,
                    null,
                    TestContext.Current.CancellationToken
                )
            ).Ok
        );
        await AssertRefusedAsync(new Uri($"http://rebind.example:{peer.Port}/"), "the second poll", opened: 0);
        // The redirect leads to the same name, which has changed meanwhile.
        SetDnsAnswers("rebind.example", FetcherFixture.PublicAddress, IPAddress.Loopback);
        await AssertRefusedAsync(
            new Uri($"http://rebind.example:{peer.Port}/away"),
            "the redirect to itself",
            opened: 1,
            peer.Port
        );
        Assert.Equal(0, trappedConnections);
    }

    [Fact]
    public async Task Only_the_public_addresses_of_a_host_name_are_tried()
    {
        using var peer = new RawHttpServer(
            FetcherFixture.PublicAddress,
            new() { ["/"] = RawHttpServer.Response("200 OK\r\nContent-Length: 2", "ok"u8.ToArray()) }
        );
        net.DnsAnswers["both.example"] = new([
            [IPAddress.Loopback, FetcherFixture.PublicAddress, IPAddress.IPv6Loopback],
        ]);
        Assert.True(
            (
                await net.Fetcher.GetAsync(
                    new Uri($"http://both.example:{peer.Port}/"),
                    null,
                    null,
                    TestContext.Current.CancellationToken
                )
            ).Ok
        );
        Assert.Equal([(FetcherFixture.PublicAddress, peer.Port)], net.Connections);
    }

    private async Task AssertRefusedAsync(Uri address, string what, int opened, int? port = null)
    {
        net.Connections.Clear();
        var result = await net.Fetcher.GetAsync(address, null, null, TestContext.Current.CancellationToken);
        Assert.False(result.Ok, what);
        Assert.True(result.Problem.Detail.Length > 20, what);
        Assert.True(
            net.Connections.Count == opened
                && net.Connections.All(connection => connection == (FetcherFixture.PublicAddress, port!.Value)),
            $"{what} opened {string.Join(", ", net.Connections)}"
        );
    }

    private void SetDnsAnswers(string name, params IPAddress[] answers) =>
        net.DnsAnswers[name] = new(answers.Select(answer => new[] { answer }));

    private static string WithPort(string address, int trap) =>
        address.Replace("{0}", $"{trap}", StringComparison.Ordinal);

    private static Func<NetworkStream, CancellationToken, Task> RedirectResponse(int status, string location) =>
        RawHttpServer.Response(
            $"{status} Elsewhere\r\nContent-Length: 0\r\nLocation: {Encoding.Latin1.GetString(Encoding.UTF8.GetBytes(location))}"
        );

    private async Task CountConnectionsAsync(TcpListener listener)
    {
        try
        {
            while (true)
            {
                using var client = await listener.AcceptTcpClientAsync();
                Interlocked.Increment(ref trappedConnections);
            }
        }
        catch (Exception exception)
            when (exception is SocketException or ObjectDisposedException or InvalidOperationException) { }
    }
}
