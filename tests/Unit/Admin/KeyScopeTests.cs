using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.Unit.Ingestion;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.Unit.Admin;

/// <summary>The calls of the API that a key of each scope may make.</summary>
public sealed class KeyScopeTests
{
    private static readonly (string Method, string Path, string Scope)[] Calls =
    [
        ("GET", "/api/articles", "read"),
        ("GET", "/api/export", "read"),
        ("GET", "/api/articles/abcdefgh23456777", "read"),
        ("GET", "/api/articles/abcdefgh23456777/versions", "read"),
        ("GET", "/api/articles/abcdefgh23456777/versions/1", "read"),
        ("GET", "/api/articles/abcdefgh23456777/diff?from=1&to=2", "read"),
        ("GET", "/api/articles/abcdefgh23456777/plans", "read"),
        ("GET", "/api/articles/abcdefgh23456777/proposals", "read"),
        ("GET", "/api/articles/abcdefgh23456777/kill", "read"),
        ("GET", "/api/media/0123456789abcdef0123456789abcdef/kill", "read"),
        ("GET", "/api/articles/abcdefgh23456777/posts", "read"),
        ("GET", "/api/articles/abcdefgh23456777/posts/abcdefgh23456777", "read"),
        ("POST", "/api/articles/abcdefgh23456777/posts", "write"),
        ("PATCH", "/api/articles/abcdefgh23456777/posts/abcdefgh23456777", "write"),
        ("DELETE", "/api/articles/abcdefgh23456777/posts/abcdefgh23456777", "write"),
        ("POST", "/api/articles", "write"),
        ("PUT", "/api/articles/abcdefgh23456777", "write"),
        ("PATCH", "/api/articles/abcdefgh23456777", "write"),
        ("POST", "/api/articles/abcdefgh23456777/notes", "write"),
        ("POST", "/api/articles/abcdefgh23456777/plans", "write"),
        ("PUT", "/api/articles/abcdefgh23456777/plans/1", "write"),
        ("DELETE", "/api/articles/abcdefgh23456777/plans/1", "write"),
        ("POST", "/api/articles/abcdefgh23456777/proposals/1/take", "write"),
        ("POST", "/api/articles/abcdefgh23456777/proposals/1/ignore", "write"),
        ("PUT", "/api/articles/abcdefgh23456777/pin", "write"),
        ("DELETE", "/api/articles/abcdefgh23456777/pin", "write"),
        ("DELETE", "/api/articles/abcdefgh23456777", "kill"),
        ("POST", "/api/articles/abcdefgh23456777/kill", "kill"),
        ("POST", "/api/articles/abcdefgh23456777/revive", "kill"),
        ("POST", "/api/media/0123456789abcdef0123456789abcdef/kill", "kill"),
        ("POST", "/api/articles/abcdefgh23456777/erase", "operate"),
        ("POST", "/api/documents", "write"),
        ("POST", "/api/media", "write"),
        ("GET", "/api/sources", "operate"),
        ("POST", "/api/sources", "operate"),
        ("GET", "/api/mirrors", "operate"),
        ("GET", "/api/keys", "operate"),
        ("POST", "/api/keys", "operate"),
        ("DELETE", "/api/keys/0123", "operate"),
        ("GET", "/api/failed", "operate"),
        ("POST", "/api/failed/retry", "operate"),
        ("GET", "/api/backup/keys", "operate"),
        ("POST", "/api/backup/keys", "operate"),
        ("GET", "/api/status/settings", "operate"),
        ("POST", "/api/rebuild/nothing", "operate"),
        ("GET", "/api/samples", "operate"),
        ("DELETE", "/api/samples", "operate"),
    ];

    [Fact]
    public async Task A_key_opens_only_the_calls_of_its_scopes()
    {
        await using var service = await IngestionFixture.StartAsync();
        using var configured = service.CreateClient();
        foreach (var scope in new[] { "read", "write", "kill", "operate" })
        {
            using var made = await configured.PostAsJsonAsync(
                "/api/keys",
                new { label = scope, scopes = new[] { scope } }
            );
            var key = JsonNode.Parse(await made.Content.ReadAsStringAsync())!["key"]!.GetValue<string>();
            using var client = service.CreateClient(key);
            foreach (var call in Calls)
            {
                using var request = new HttpRequestMessage(new HttpMethod(call.Method), call.Path);
                using var answer = await client.SendAsync(request);
                Assert.Equal(
                    (scope, call.Method, call.Path, call.Scope != scope),
                    (scope, call.Method, call.Path, answer.StatusCode == HttpStatusCode.Forbidden)
                );
            }
            using var signedIn = await client.PostAsync("/ops/sign-in", new FormUrlEncodedContent([new("key", key)]));
            Assert.Equal(
                scope == "operate" ? HttpStatusCode.Redirect : HttpStatusCode.Unauthorized,
                signedIn.StatusCode
            );
        }
        using var unknown = await configured.PostAsJsonAsync("/api/keys", new { scopes = new[] { "everything" } });
        Assert.Equal(HttpStatusCode.BadRequest, unknown.StatusCode);
    }
}
