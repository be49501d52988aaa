using System.Net;
using System.Text.RegularExpressions;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>Services only answer requests of the site's own processes.</summary>
public abstract partial class InternalAccessTests
{
    /// <summary>Methods and paths of the services that strangers must not reach.</summary>
    protected static readonly (string Method, string Path)[] InternalRequests =
    [
        ("GET", "/api/inner/mirrors"),
        ("POST", "/api/inner/purges"),
        ("POST", "/articles/previews"),
        ("POST", "/render"),
        ("POST", "/terms/usage"),
        ("POST", "/articles/refilings"),
        ("POST", "/render/front"),
        ("POST", "/render/fronts"),
        ("GET", "/articles/export"),
        ("GET", "/articles/0123456789abcdef/versions"),
        ("GET", "/backup/articles"),
        ("GET", "/backup/newsroom/people"),
        ("GET", "/"),
        ("GET", "/api/search?q="),
        ("GET", "/ops/sources"),
        ("GET", "/articles/media/0123456789abcdef0123456789abcdef"),
        ("PUT", "/articles/media/0123456789abcdef0123456789abcdef?medium=%7B%7D"),
        ("GET", "/api/search/related/0123456789abcdef"),
    ];

    /// <summary>These requests are refused without the token and with an invented one.</summary>
    protected static async Task AssertAllRejectedAsync(Uri service)
    {
        using var stranger = new HttpClient { BaseAddress = service };
        foreach (var (method, path) in InternalRequests)
        foreach (var token in new[] { null, "made-up-by-a-stranger-0123456789" })
        {
            using var request = new HttpRequestMessage(new HttpMethod(method), path);
            if (token is not null)
                request.Headers.Add("Broadsheet-Token", token);
            using var answer = await stranger.SendAsync(request);
            Assert.True(
                answer.StatusCode == HttpStatusCode.Forbidden,
                $"{method} {service}{path}: {(int)answer.StatusCode}"
            );
        }
    }

    /// <summary>Addresses in a log.</summary>
    [GeneratedRegex(@"Now listening on: (http://127\.0\.0\.1:\d+)")]
    protected static partial Regex Listening();
}
