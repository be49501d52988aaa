using System.Net;
using System.Security.Cryptography;
using System.Text;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Ingestion.Sources.WebSub;
using Broadsheet.Stores.Documents;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Broadsheet.Tests.Unit.Ingestion;

/// <summary>
/// Bodies of requests without a key are never read. Each test request has <c>Expect: 100-continue</c> and sends no
/// body. The server would answer <c>100 Continue</c> if any code read the body.
/// </summary>
public sealed class UnauthenticatedRequestTests : IAsyncLifetime
{
    private static readonly string[] MediaTypes =
    [
        "application/json",
        "application/x-ndjson",
        "text/plain",
        "application/xml",
        "application/x-www-form-urlencoded",
        "multipart/form-data; boundary=x",
        "image/png",
    ];

    private IngestionFixture service = null!;

    public async ValueTask InitializeAsync() =>
        service = await IngestionFixture.StartAsync(("Ingestion:Fetch:TimeLimit", "00:00:02"));

    public ValueTask DisposeAsync() => service.DisposeAsync();

    [Fact, Trait("duration", "slow")]
    public async Task Requests_without_a_key_are_answered_before_their_body_is_read()
    {
        var asksForKey = new HashSet<(string Method, string Path)>();
        foreach (var (method, path) in GetEndpoints())
        foreach (var type in MediaTypes)
        foreach (var length in new[] { "Content-Length: 10000000", "Transfer-Encoding: chunked" })
        {
            // These take a small form from anybody: the key itself, and the request of a subscriber. Another test holds
            // its size.
            if (
                path is "/ops/sign-in" or "/websub"
                && type.EndsWith("urlencoded", StringComparison.Ordinal)
                && length.StartsWith("Transfer", StringComparison.Ordinal)
            )
                continue;
            using var connection = await service.ConnectAsync();
            await connection.WriteAsync(CreateHead(method, path, type, length));
            var name = $"{method} {path} as {type}, {length}";
            var status = (await connection.ReadHeadAsync(name)).Split(' ')[1];
            Assert.True(status is not ("100" or ['5', ..]), $"{name}: {status}");
            if (status == "401")
                asksForKey.Add((method, path));
        }
        // All but these, and the addresses of the process itself.
        (string, string)[] open =
        [
            ("GET", "/api/openapi.json"),
            ("GET", "/api/inner/mirrors"),
            ("GET", "/websub/aaaaaaaaaaaa"),
            ("POST", "/websub"),
            ("POST", "/websub/aaaaaaaaaaaa"),
            ("GET", "/ops"),
            ("POST", "/ops/sign-in"),
        ];
        var own = GetEndpoints(withOthers: false)
            .Where(one => !one.Path.StartsWith("/health/", StringComparison.Ordinal))
            .ToList();
        Assert.Equal(open.Order(), own.Where(one => !asksForKey.Contains(one)).Order());
        Assert.True(own.Count > 30, $"Only {own.Count} addresses are mapped.");
    }

    [Fact]
    public async Task A_hub_delivery_with_an_unknown_token_is_refused_before_its_body_is_read()
    {
        using var connection = await service.ConnectAsync();
        await connection.WriteAsync(
            CreateHead("POST", "/websub/" + new string('0', 48), "application/rss+xml", "Content-Length: 15000000")
        );
        Assert.StartsWith("HTTP/1.1 410", await connection.ReadHeadAsync("An invented token"));
    }

    [Fact]
    public async Task A_hub_delivery_is_accepted_unless_it_is_too_large_or_too_slow()
    {
        var subscription = await SubscribeAsync("aaaa");
        using var client = service.CreateClient(key: null);
        const string Feed =
            "<rss version='2.0'><channel><title>x</title><item><guid>one</guid><title>Pushed</title><description>Text</description></item></channel></rss>";
        using (var taken = await client.SendAsync(CreateDelivery(subscription, Feed)))
            Assert.Equal(HttpStatusCode.Accepted, taken.StatusCode);
        var source = await service
            .Services.GetRequiredService<ISourceStore>()
            .FindAsync("aaaa", CancellationToken.None);
        subscription = await service
            .Services.GetRequiredService<DocumentCollection<Subscription>>()
            .FindAsync("aaaa", CancellationToken.None);
        Assert.Equal((1L, 1L), (source!.State.Accepted, subscription!.Deliveries));

        using (var connection = await service.ConnectAsync())
        {
            await connection.WriteAsync(
                CreateHead("POST", "/websub/" + subscription.Token, "application/rss+xml", "Content-Length: 16000000")
            );
            Assert.StartsWith("HTTP/1.1 413", await connection.ReadHeadAsync("A delivery that is too large"));
        }
        using (var connection = await service.ConnectAsync())
        {
            await connection.WriteAsync(
                CreateHead("POST", "/websub/" + subscription.Token, "application/rss+xml", "Content-Length: 1000")
            );
            Assert.StartsWith("HTTP/1.1 100", await connection.ReadHeadAsync("A slow delivery"));
            await connection.WriteAsync(new string('x', 999));
            Assert.StartsWith("HTTP/1.1 408", await connection.ReadHeadAsync("A slow delivery"));
        }
    }

    [Fact]
    public async Task Concurrent_deliveries_of_one_hub_are_limited()
    {
        var (one, other) = (await SubscribeAsync("aaaa"), await SubscribeAsync("bbbb"));
        var connections = new List<IngestionConnection>();
        try
        {
            // Two are read, four wait and the others are refused, in any order.
            for (var number = 0; number < 20; number++)
            {
                connections.Add(await service.ConnectAsync());
                await connections[^1]
                    .WriteAsync(
                        CreateHead("POST", "/websub/" + one.Token, "application/rss+xml", "Content-Length: 1000")
                    );
            }
            var heads = connections.ConvertAll(connection => connection.ReadHeadAsync("A delivery among many"));
            var refused = 0;
            while (refused < 14)
            {
                var head = await Task.WhenAny(heads);
                heads.Remove(head);
                refused += (await head).StartsWith("HTTP/1.1 503", StringComparison.Ordinal) ? 1 : 0;
            }
            // Other subscriptions are not delayed.
            using var client = service.CreateClient(key: null);
            using var taken = await client.SendAsync(
                CreateDelivery(other, "<rss version='2.0'><channel><title>x</title></channel></rss>")
            );
            Assert.Equal(HttpStatusCode.Accepted, taken.StatusCode);
        }
        finally
        {
            connections.ForEach(connection => connection.Dispose());
        }
    }

    [Fact]
    public async Task Sign_in_accepts_only_a_small_form_and_writes_no_temporary_files()
    {
        using var client = service.CreateClient(key: null);
        foreach (
            var (content, status) in new (HttpContent, HttpStatusCode)[]
            {
                (new FormUrlEncodedContent([new("key", new string('x', 5_000))]), HttpStatusCode.RequestEntityTooLarge),
                (new FormUrlEncodedContent([new("key", "wrong")]), HttpStatusCode.Unauthorized),
                (new FormUrlEncodedContent([new("key", IngestionFixture.ApiKey)]), HttpStatusCode.Redirect),
            }
        )
        {
            using var answer = await client.PostAsync("/ops/sign-in", content);
            Assert.Equal(status, answer.StatusCode);
        }
        // A client that is still sending may see the closed connection instead of the answer, so these stop in time.
        using (var connection = await service.ConnectAsync())
        {
            await connection.WriteAsync(
                CreateHead("POST", "/ops/sign-in", "application/x-www-form-urlencoded", "Transfer-Encoding: chunked")
            );
            Assert.StartsWith("HTTP/1.1 100", await connection.ReadHeadAsync("A form of unknown length"));
            await connection.WriteAsync($"{500_000:x}\r\nkey={new string('x', 5_000)}");
            Assert.StartsWith("HTTP/1.1 413", await connection.ReadHeadAsync("A form that is too long"));
        }
        using (var connection = await service.ConnectAsync())
        {
            await connection.WriteAsync(
                CreateHead("POST", "/ops/sign-in", "multipart/form-data; boundary=x", "Content-Length: 3000000")
            );
            Assert.StartsWith("HTTP/1.1 415", await connection.ReadHeadAsync("A file"));
        }
        Assert.Empty(Directory.GetFiles(IngestionFixture.TemporaryFolder));
    }

    [Fact]
    public async Task A_client_blocked_after_wrong_keys_is_refused_before_its_form_is_read()
    {
        using var client = service.CreateClient(key: null);
        for (var attempt = 0; attempt < 5; attempt++)
            using (await client.PostAsync("/ops/sign-in", new FormUrlEncodedContent([new("key", "wrong")]))) { }
        using var connection = await service.ConnectAsync();
        await connection.WriteAsync(
            CreateHead("POST", "/ops/sign-in", "application/x-www-form-urlencoded", "Content-Length: 100")
        );
        Assert.StartsWith("HTTP/1.1 429", await connection.ReadHeadAsync("After five wrong keys"));
    }

    [Fact]
    public async Task An_uploaded_source_list_is_read_in_memory_up_to_its_limit()
    {
        var (client, proof) = await SignInAsync();
        using (client)
        {
            MultipartFormDataContent Form(int bytes) =>
                new()
                {
                    { new StringContent(proof), "proof" },
                    {
                        new StringContent(
                            "<opml version='2.0'><body><outline text='A' xmlUrl='http://127.0.0.1:1/'/></body></opml>"
                                + new string(' ', bytes)
                        ),
                        "file",
                        "list.opml"
                    },
                };
            using var taken = await client.PostAsync("/ops/sources/import", Form(3_000_000));
            Assert.Equal(HttpStatusCode.Redirect, taken.StatusCode);
            // So the client does not send a body that the server refuses by closing the connection.
            client.DefaultRequestHeaders.ExpectContinue = true;
            using var large = await client.PostAsync("/ops/sources/import", Form(6_000_000));
            Assert.Equal(HttpStatusCode.RequestEntityTooLarge, large.StatusCode);
            using var elsewhere = await client.PostAsync("/ops/sources/find", Form(1));
            Assert.Equal(HttpStatusCode.UnsupportedMediaType, elsewhere.StatusCode);
        }
        Assert.Empty(Directory.GetFiles(IngestionFixture.TemporaryFolder));
        Assert.Single(await service.Services.GetRequiredService<ISourceStore>().ListAsync(CancellationToken.None));
    }

    private async Task<(HttpClient Client, string Proof)> SignInAsync()
    {
        var client = service.CreateClient(key: null);
        using var signedIn = await client.PostAsync(
            "/ops/sign-in",
            new FormUrlEncodedContent([new("key", IngestionFixture.ApiKey)])
        );
        client.DefaultRequestHeaders.Add("Cookie", signedIn.Headers.GetValues("Set-Cookie").Single().Split(';')[0]);
        var page = await client.GetStringAsync("/ops/sources");
        return (client, page.Split("name=\"proof\" value=\"")[1].Split('"')[0]);
    }

    private async Task<Subscription> SubscribeAsync(string source)
    {
        var later = DateTimeOffset.UtcNow.AddDays(1);
        await service
            .Services.GetRequiredService<ISourceStore>()
            .AddAsync(
                new FeedSource
                {
                    Id = source,
                    Name = source,
                    Address = $"http://127.0.0.1:1/{source}",
                    State = new SourceState { NextPoll = later },
                },
                CancellationToken.None
            );
        var subscription = Subscription.Create(source, new Uri("http://127.0.0.1:1/"), source, later);
        await service
            .Services.GetRequiredService<DocumentCollection<Subscription>>()
            .SetAsync(subscription, CancellationToken.None);
        return subscription;
    }

    private static HttpRequestMessage CreateDelivery(Subscription subscription, string feed)
    {
        var request = new HttpRequestMessage(HttpMethod.Post, "/websub/" + subscription.Token)
        {
            Content = new StringContent(feed, Encoding.UTF8, "application/rss+xml"),
        };
        var (secret, content) = (Encoding.UTF8.GetBytes(subscription.Secret), Encoding.UTF8.GetBytes(feed));
        var signature = Convert.ToHexStringLower(HMACSHA256.HashData(secret, content));
        request.Headers.Add("X-Hub-Signature", "sha256=" + signature);
        return request;
    }

    private static string CreateHead(string method, string path, string type, string length) =>
        $"{method} {path} HTTP/1.1\r\nHost: a.example\r\nContent-Type: {type}\r\n{length}\r\nExpect: 100-continue\r\n\r\n";

    // Each address with each of its methods, and with the methods that bring bodies.
    private IEnumerable<(string Method, string Path)> GetEndpoints(bool withOthers = true)
    {
        var mapped = new HashSet<(string, string)>();
        foreach (var endpoint in service.Endpoints)
        {
            var segments = endpoint.RoutePattern.PathSegments.Select(segment =>
                string.Concat(segment.Parts.Select(ToPathText))
            );
            var own = endpoint.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods ?? [];
            foreach (var method in own.Union(withOthers ? ["POST", "PUT"] : []))
                mapped.Add((method, "/" + string.Join('/', segments)));
        }
        // Only the site's processes reach these, with the service token, which this fixture does not ask for.
        foreach (
            var (method, inner) in new[]
            {
                ("POST", Broadsheet.Contracts.PurgePoll.Path),
                ("POST", Broadsheet.Contracts.WaitingWritesQuery.Path),
                ("POST", Broadsheet.Site.Members.MembershipChange.Path),
                ("GET", Broadsheet.Contracts.SiteRecordPage.Path),
                ("GET", Broadsheet.Site.Design.SiteDesign.FilesPath + "aaaaaaaaaaaa"),
                ("GET", Broadsheet.Hosting.Modules.ModuleSettingsClient.Path + "aaaaaaaaaaaa"),
                ("PUT", Broadsheet.Hosting.Modules.ModuleSettingsClient.Path + "aaaaaaaaaaaa"),
            }
        )
        {
            Assert.DoesNotContain(Broadsheet.Gateway.Routing.ApiRoutes.PublicPaths, path =>
                inner.StartsWith(path.Split('{')[0], StringComparison.Ordinal)
            );
            mapped.Remove((method, inner));
        }
        return mapped;
    }

    private static string ToPathText(RoutePatternPart part) =>
        part switch
        {
            RoutePatternLiteralPart literal => literal.Content,
            RoutePatternSeparatorPart separator => separator.Content,
            RoutePatternParameterPart { Name: "documentName" } => "openapi",
            RoutePatternParameterPart { ParameterPolicies: [{ Content: "int" }] } => "1",
            RoutePatternParameterPart { ParameterPolicies: [{ Content: "length(32)" }] } => new('a', 32),
            _ => "aaaaaaaaaaaa",
        };
}
