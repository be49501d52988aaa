using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Web;

namespace Broadsheet.Newsroom.Articles;

/// <summary>
/// Calls the public article API on behalf of the request's actor, with the actor's rights. A rejection or an outage is
/// returned as a problem.
/// </summary>
internal sealed class ArticleClient(
    IHttpClientFactory clients,
    IConfiguration configuration,
    HttpContext context,
    UiText text
)
{
    /// <summary>Name of the HTTP client.</summary>
    public const string ClientName = "newsroom-ingestion";

    private Actor? Substitute { get; init; }

    private TimeSpan? Limit { get; init; }

    /// <summary>A client that acts for another actor than the request's.</summary>
    public ArticleClient For(Actor actor) => new(clients, configuration, context, text) { Substitute = actor };

    /// <summary>A client that gives up sooner, for a part of a page that the page can do without.</summary>
    public ArticleClient Within(TimeSpan limit) =>
        new(clients, configuration, context, text) { Substitute = Substitute, Limit = limit };

    public Task<Result<T>> GetAsync<T>(string url)
        where T : class => SendAsync<T>(HttpMethod.Get, url);

    /// <summary>Sends a request whose response is not read, or is read as a JSON object.</summary>
    public Task<Result<JsonObject>> SendAsync(HttpMethod method, string url, object? body = null, int version = 0) =>
        SendAsync<JsonObject>(method, url, body, version);

    /// <summary>Sends a request and reads its JSON or its bytes. An empty response counts as an empty object.</summary>
    /// <param name="method">The method.</param>
    /// <param name="url">Path and query, like <c>/api/articles?limit=1</c>.</param>
    /// <param name="body">An <see cref="HttpContent"/>, or a value to send as JSON.</param>
    /// <param name="version">The version for <c>If-Match</c>; 0 for none.</param>
    public async Task<Result<T>> SendAsync<T>(HttpMethod method, string url, object? body = null, int version = 0)
        where T : class
    {
        using var request = new HttpRequestMessage(method, url);
        if (body is not null)
            request.Content = body as HttpContent ?? JsonContent.Create(body, options: JsonDefaults.Options);
        if (version > 0)
            request.Headers.IfMatch.Add(new($"\"{version.ToString(CultureInfo.InvariantCulture)}\""));
        var actor = Substitute ?? context.Features.Get<Actor>()!;
        Authorize(request, actor);
        try
        {
            var client = clients.CreateClient(ClientName);
            client.Timeout = Limit ?? client.Timeout;
            using var response = await client.SendAsync(request, context.RequestAborted);
            // The API speaks of keys. A person's role was checked before, so the section is the reason.
            if (
                response.StatusCode == System.Net.HttpStatusCode.Forbidden
                && actor is { Authorization: null, Sections: not null }
            )
                return new Problem(text["error.section"], StatusCodes.Status403Forbidden);
            if (response.IsSuccessStatusCode && typeof(T) == typeof(byte[]))
                return (T)(object)await response.Content.ReadAsByteArrayAsync(context.RequestAborted);
            var json = await response.Content.ReadAsStringAsync(context.RequestAborted) is { Length: > 0 } content
                ? content
                : "{}";
            return response.IsSuccessStatusCode
                ? Result.Success(JsonSerializer.Deserialize<T>(json, JsonDefaults.Options)!)
                : new Problem((string?)JsonNode.Parse(json)?["detail"] ?? text["error.down"], (int)response.StatusCode);
        }
        catch (Exception exception)
            when (exception is HttpRequestException or TaskCanceledException { InnerException: TimeoutException })
        {
            return new Problem(text["error.down"], StatusCodes.Status503ServiceUnavailable);
        }
    }

    /// <summary>Gives the actor's rights to a request that the caller sends itself, as for a download.</summary>
    public void Authorize(HttpRequestMessage request) =>
        Authorize(request, Substitute ?? context.Features.Get<Actor>()!);

    private void Authorize(HttpRequestMessage request, Actor actor)
    {
        request.Headers.TryAddWithoutValidation(
            "Authorization",
            actor.Authorization ?? $"Bearer {ServiceToken.DeriveNewsroomKey(configuration)}"
        );
        if (actor.Authorization is not null)
            return;
        (Permissions Permission, string Scope)[] scopes =
        [
            (Permissions.Read, KeyScope.Read),
            (Permissions.Publish, KeyScope.Write),
            (Permissions.Kill, KeyScope.Kill),
            (Permissions.Administer, KeyScope.Operate),
        ];
        var granted = scopes.Where(pair => actor.May(pair.Permission)).Select(pair => pair.Scope);
        new OnBehalfOf(actor.Name, string.Join(' ', granted), actor.Sections).WriteTo(request);
    }
}
