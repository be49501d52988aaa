using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>
/// A visitor of the newsroom without a browser. It keeps cookies, sends Origin and follows no redirects.
/// </summary>
public sealed class NewsroomClient : IDisposable
{
    /// <summary>The password of everybody whom <see cref="CreateAsync"/> creates.</summary>
    public const string Password = "a password of the tests";

    /// <summary>A visitor who is not signed in, or who has the cookies of another.</summary>
    public NewsroomClient(Uri address, CookieContainer? cookies = null)
    {
        Cookies = cookies ?? new();
        Http = new(
            new SocketsHttpHandler
            {
                AllowAutoRedirect = false,
                UseProxy = false,
                CookieContainer = Cookies,
            }
        )
        {
            BaseAddress = address,
            Timeout = TestSite.DefaultTimeout,
        };
        Http.DefaultRequestHeaders.Add("Origin", address.GetLeftPart(UriPartial.Authority));
    }

    public HttpClient Http { get; }

    public CookieContainer Cookies { get; }

    /// <summary>The person's id, as in <c>/api/people</c>.</summary>
    public string Id { get; private set; } = "";

    public string Name { get; private init; } = "";

    public string Email { get; private init; } = "";

    /// <summary>Invites a new person, who accepts and is signed in.</summary>
    /// <param name="site">The site.</param>
    /// <param name="role">writer, editor or administrator.</param>
    /// <param name="sections">Paths with spaces between them, like <c>sport news/local</c>; null for all.</param>
    /// <param name="name">The name; by default a unique one.</param>
    public static async Task<NewsroomClient> CreateAsync(
        TestSite site,
        string role = "editor",
        string? sections = null,
        string? name = null
    )
    {
        var unique = Guid.NewGuid().ToString("N")[..8];
        var client = new NewsroomClient(site.Address)
        {
            Name = name ?? $"{role} {unique}",
            Email = $"{role}-{unique}@example.org",
        };
        var token = await InviteAsync(site, client.Email, role, sections);
        await client.SubmitAsync("/newsroom/join", ("token", token), ("name", client.Name), ("password", Password));
        var people = JsonNode.Parse(await site.Operator.GetStringAsync("/api/people"))!["people"]!.AsArray();
        client.Id = (string)people.Single(person => (string?)person!["email"] == client.Email)!["id"]!;
        return client;
    }

    /// <summary>Invites somebody by the API, and returns the token of the link.</summary>
    public static async Task<string> InviteAsync(TestSite site, string email, string role, string? sections = null)
    {
        var invitation = new
        {
            email,
            role,
            sections = sections?.Split(' '),
        };
        var link = await ReadJsonAsync(await site.Operator.PostAsJsonAsync("/api/people/invitations", invitation));
        return ((string)link["url"]!).Split("token=")[1];
    }

    /// <summary>Posts a form, whatever the response.</summary>
    public Task<HttpResponseMessage> PostFormAsync(string path, params (string Name, string Value)[] fields) =>
        Http.PostAsync(path, new FormUrlEncodedContent(fields.Select(f => KeyValuePair.Create(f.Name, f.Value))));

    /// <summary>Posts a form that must redirect, and returns the URL to which it does.</summary>
    public async Task<string> SubmitAsync(string path, params (string Name, string Value)[] fields)
    {
        using var response = await PostFormAsync(path, fields);
        Assert.True(response.Headers.Location is not null, await DescribeAsync(response));
        return response.Headers.Location.OriginalString;
    }

    /// <summary>Gets a page that must exist, as HTML.</summary>
    public Task<string> GetPageAsync(string path) => Http.GetStringAsync(path);

    /// <summary>Sends JSON, whatever the response.</summary>
    public Task<HttpResponseMessage> SendAsync(HttpMethod method, string path, object? body = null) =>
        Http.SendAsync(new(method, path) { Content = body is null ? null : JsonContent.Create(body) });

    /// <summary>Sends JSON that must be accepted, and returns the response. An empty one is an empty object.</summary>
    public async Task<JsonNode> SendJsonAsync(HttpMethod method, string path, object? body = null) =>
        await ReadJsonAsync(await SendAsync(method, path, body));

    public Task<JsonNode> GetJsonAsync(string path) => SendJsonAsync(HttpMethod.Get, path);

    public Task<JsonNode> PostJsonAsync(string path, object? body = null) => SendJsonAsync(HttpMethod.Post, path, body);

    /// <inheritdoc />
    public void Dispose() => Http.Dispose();

    private static async Task<JsonNode> ReadJsonAsync(HttpResponseMessage response)
    {
        using (response)
        {
            Assert.True(response.IsSuccessStatusCode, await DescribeAsync(response));
            return JsonNode.Parse(await response.Content.ReadAsStringAsync() is { Length: > 0 } json ? json : "{}")!;
        }
    }

    private static async Task<string> DescribeAsync(HttpResponseMessage response) =>
        $"{response.RequestMessage?.RequestUri}: {response.StatusCode} " + await response.Content.ReadAsStringAsync();
}
