using System.Diagnostics;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>A running site. Tests use only its public address and a key, like readers and operators.</summary>
public abstract partial class TestSite : IAsyncLifetime
{
    /// <summary>Time after which a test fails because something is missing.</summary>
    public static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(60);

    // The first pause of a wait.
    private static readonly TimeSpan ShortestPause = TimeSpan.FromMilliseconds(20);

    /// <summary>The key that every site under test is given.</summary>
    protected const string TestKey = "test-key-of-the-end-to-end-suite-0123456789";

    /// <summary>Name of the shape, for messages.</summary>
    public abstract string Shape { get; }

    /// <summary>Public address.</summary>
    public abstract Uri Address { get; }

    /// <summary>A mirror, under another name of this machine.</summary>
    public Uri Mirror => new($"http://localhost:{Address.Port}");

    /// <summary>The host of a mirror that cannot be reached, because the name does not exist (RFC 6761).</summary>
    public const string UnreachableMirror = "mirror.invalid";

    /// <summary>Key of the API.</summary>
    public virtual string Key => TestKey;

    /// <summary>Host name by which the site reaches a server of the tests; null if it cannot.</summary>
    public virtual string? TestHostName => "127.0.0.1";

    /// <summary>Plain client: no redirects followed, nothing decompressed, no key.</summary>
    public HttpClient Reader { get; private set; } = null!;

    /// <summary>Client with the key.</summary>
    public HttpClient Operator { get; private set; } = null!;

    /// <inheritdoc />
    public async ValueTask InitializeAsync()
    {
        await StartAsync();
        Reader = NewClient();
        Operator = NewClient();
        Operator.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", Key);
    }

    /// <inheritdoc />
    public virtual ValueTask DisposeAsync()
    {
        Reader?.Dispose();
        Operator?.Dispose();
        GC.SuppressFinalize(this);
        return ValueTask.CompletedTask;
    }

    /// <summary>Starts the site.</summary>
    protected abstract Task StartAsync();

    private HttpClient NewClient() =>
        new(
            new SocketsHttpHandler
            {
                AllowAutoRedirect = false,
                UseProxy = false,
                // Cookies are off, so that a test that signs in does not sign in the others.
                UseCookies = false,
                PooledConnectionLifetime = TimeSpan.FromMinutes(1),
            }
        )
        {
            BaseAddress = Address,
            Timeout = TimeSpan.FromSeconds(30),
        };

    /// <summary>Posts an article and returns its id.</summary>
    public async Task<string> PostArticleAsync(object article)
    {
        using var answer = await Operator.PostAsJsonAsync("/api/articles", article);
        return await ReadAcceptedIdAsync(answer);
    }

    /// <summary>Posts a saved page and returns the article's id.</summary>
    public async Task<string> PostDocumentAsync(string text, string mediaType = "text/plain")
    {
        using var answer = await Operator.PostAsync(
            "/api/documents",
            new StringContent(text, Encoding.UTF8, mediaType)
        );
        return await ReadAcceptedIdAsync(answer);
    }

    /// <summary>The id in a 202 answer.</summary>
    public static async Task<string> ReadAcceptedIdAsync(HttpResponseMessage answer)
    {
        var body = await answer.Content.ReadAsStringAsync();
        Assert.True(answer.StatusCode == HttpStatusCode.Accepted, $"{(int)answer.StatusCode}: {body}");
        return JsonNode.Parse(body)!["id"]!.GetValue<string>();
    }

    /// <summary>The article's page, following the permanent link; null while there is none.</summary>
    public async Task<string?> GetArticlePageAsync(string id)
    {
        using var link = await Reader.GetAsync($"/articles/{id}");
        if (link.StatusCode != HttpStatusCode.Found)
            return null;
        using var page = await Reader.GetAsync(link.Headers.Location);
        return page.IsSuccessStatusCode ? await page.Content.ReadAsStringAsync() : null;
    }

    /// <summary>The path of the article's page; waits for it.</summary>
    public async Task<string> WaitForPathAsync(string id) => await WaitForAsync($"a page of {id}", async () =>
        {
            using var link = await Reader.GetAsync($"/articles/{id}");
            return link.StatusCode == HttpStatusCode.Found ? link.Headers.Location!.ToString() : null;
        });

    /// <summary>Gets the body at a path as text.</summary>
    public async Task<string> GetTextAsync(string path)
    {
        using var answer = await Reader.GetAsync(path);
        return await answer.Content.ReadAsStringAsync();
    }

    /// <summary>Ids of all articles that a section lists, over all its pages.</summary>
    public async Task<List<string>> ReadListedIdsAsync(string section)
    {
        var ids = new List<string>();
        for (var address = section; address is not null; )
        {
            using var answer = await Reader.GetAsync(address);
            Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
            var page = await answer.Content.ReadAsStringAsync();
            ids.AddRange(IdsInHeadings().Matches(page).Select(match => match.Groups[1].Value));
            address = Next().Match(page) is { Success: true } next ? WebUtility.HtmlDecode(next.Groups[1].Value) : null;
        }
        return ids;
    }

    /// <summary>The receipts of an article.</summary>
    public async Task<JsonNode> GetReceiptsAsync(string id) =>
        JsonNode.Parse(await Operator.GetStringAsync($"/api/articles/{id}"))!;

    /// <summary>Searches with a query string, and waits if the site asks for it.</summary>
    public async Task<JsonNode> SearchAsync(string query)
    {
        while (true)
        {
            using var answer = await Reader.GetAsync("/api/search?" + query);
            if (answer.IsSuccessStatusCode)
                return JsonNode.Parse(await answer.Content.ReadAsStringAsync())!;
            if (answer.StatusCode != HttpStatusCode.TooManyRequests)
                return new JsonObject { ["total"] = -1, ["hits"] = new JsonArray() };
            // For a running site, all tests are one client, so they may exceed its limit. The answer says when to try
            // again.
            await Task.Delay(answer.Headers.RetryAfter!.Delta!.Value);
        }
    }

    /// <summary>
    /// Repeats a question until the answer is not null or false, and returns it. Fails with <paramref name="what"/>
    /// after <see cref="DefaultTimeout"/>.
    /// </summary>
    public static async Task<T> WaitForAsync<T>(string what, Func<Task<T?>> ask, TimeSpan? patience = null)
        where T : class
    {
        var started = Stopwatch.GetTimestamp();
        var limit = patience ?? DefaultTimeout;
        Exception? last = null;
        while (Stopwatch.GetElapsedTime(started) < limit)
        {
            try
            {
                if (await ask() is { } answer)
                    return answer;
            }
            catch (HttpRequestException exception)
            {
                last = exception;
            }
            // Long waits ask less often, so that the questions do not slow down what they wait for.
            await Task.Delay(ShortestPause + Stopwatch.GetElapsedTime(started) / 20);
        }
        throw new TimeoutException($"Not seen within {limit.TotalSeconds} s: {what}. {last?.Message}");
    }

    /// <summary>Repeats a question until the answer is true, and returns the time that it took.</summary>
    public static async Task<TimeSpan> WaitUntilAsync(string what, Func<Task<bool>> ask, TimeSpan? patience = null)
    {
        var started = Stopwatch.GetTimestamp();
        await WaitForAsync(what, async () => await ask() ? "" : null, patience);
        return Stopwatch.GetElapsedTime(started);
    }

    [GeneratedRegex("<a rel=\"next\" href=\"([^\"]*)\"")]
    private static partial Regex Next();

    [GeneratedRegex("""<h[23][^>]*>\s*<a [^>]*href="[^"]*-([a-z0-9]{16})"[^>]*>""")]
    private static partial Regex IdsInHeadings();
}
