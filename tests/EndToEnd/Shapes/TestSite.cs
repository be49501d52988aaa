using System.Net;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Hosted;
using Xunit;
using Xunit.Sdk;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>A running site. Tests use only its public address and a key, like readers and operators.</summary>
public abstract partial class TestSite : IAsyncLifetime
{
    /// <summary>Time after which a test fails because something is missing.</summary>
    public static readonly TimeSpan DefaultTimeout = TimeSpan.FromMinutes(2);

    /// <summary>Time that a site gives a feed or a picture to arrive.</summary>
    public static readonly TimeSpan FetchTimeLimit = TimeSpan.FromSeconds(5);

    /// <summary>The key that every site under test is given.</summary>
    protected const string TestKey = "test-key-of-the-end-to-end-suite-0123456789";

    /// <summary>The review policy of the tests' sources, drop folders and agency keys.</summary>
    public const string AgencyPolicy = "review-doubtful";

    private string? agencyKey;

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

    /// <summary>
    /// Whether it runs in the test process. Only then it can settle, and has a clock that tests move.
    /// </summary>
    public bool IsHosted => Activity is not null;

    /// <summary>Whether a browser sends requests, so that a settled site may still be about to get one.</summary>
    public bool HasBrowser { get; set; }

    /// <summary>The time at the site.</summary>
    public DateTimeOffset Now => (Activity?.Clock ?? TimeProvider.System).GetUtcNow();

    /// <summary>Time for which an article waits for its pictures before it is published without them.</summary>
    public TimeSpan PicturePatience => IsHosted ? TimeSpan.FromMinutes(1) : TimeSpan.FromSeconds(1);

    /// <summary>Plain client: no redirects followed, nothing decompressed, no key.</summary>
    public HttpClient Reader { get; private set; } = null!;

    /// <summary>Client with the key.</summary>
    public HttpClient Operator { get; private set; } = null!;

    /// <summary>Watches a hosted site; null for one in other processes.</summary>
    protected virtual SiteActivity? Activity => null;

    /// <inheritdoc />
    public async ValueTask InitializeAsync()
    {
        TestEnvironment.CountSite(GetType().Name);
        await StartAsync();
        Reader = NewClient();
        Operator = NewClient();
        Operator.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", Key);
        await WaitUntilUsableAsync();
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

    /// <summary>Waits for whatever a started site still lacks. The clients exist by then.</summary>
    protected virtual Task WaitUntilUsableAsync() => Task.CompletedTask;

    /// <summary>The settings that every site under test starts from.</summary>
    protected Dictionary<string, string> CreateSettings(string folder) =>
        new()
        {
            ["Site__Address"] = Address.ToString(),
            // Each site has its own port, so every restored one would count as a copy.
            ["Site__MovedTo"] = Address.ToString(),
            ["Site__Mirrors__0"] = Mirror.ToString(),
            ["Site__Mirrors__1"] = "https://" + UnreachableMirror,
            ["Telemetry__BackupFolder"] = folder,
            ["Ingestion__ApiKey"] = TestKey,
            ["Ingestion__DropPolicy"] = AgencyPolicy,
            ["Ingestion__Fetch__AllowedNetworks__0"] = "127.0.0.0/8",
            ["Ingestion__Fetch__TimeLimit"] = FetchTimeLimit.ToString(),
            ["Ingestion__Pictures__Patience"] = PicturePatience.ToString(),
            ["Ingestion__WebSub__ShortestPause"] = "00:00:01",
            // The list of the most read articles would otherwise appear on pages in the middle of a slow test.
            ["Gateway__ReadCountInterval"] = "01:00:00",
            // Results must not depend on whether this machine has ffmpeg. Tests of conversions turn it on.
            ["Transcoder__Enabled"] = "false",
            // The ballast is as large as the reserve, and hundreds of sites are started.
            ["Disk__StopBelowMegabytes"] = "1",
        };

    private SiteActivity RequireActivity() =>
        Activity ?? throw new InvalidOperationException("Only a site in the test process can settle or skip time.");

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
            Timeout = DefaultTimeout,
        };

    /// <summary>Posts an article and returns its id.</summary>
    public async Task<string> PostArticleAsync(object article)
    {
        using var answer = await Operator.PostAsJsonAsync("/api/articles", article);
        return await ReadAcceptedIdAsync(answer);
    }

    /// <summary>Posts a saved page or an agency's document, and returns the article's id.</summary>
    public async Task<string> PostDocumentAsync(string text, string mediaType = "text/plain")
    {
        using var answer = await PostAsAgencyAsync(new StringContent(text, Encoding.UTF8, mediaType));
        return await ReadAcceptedIdAsync(answer);
    }

    /// <summary>
    /// The header of a key whose documents are published. Those of the site's own key wait in review.
    /// </summary>
    public async Task<string> GetAgencyHeaderAsync()
    {
        if (agencyKey is null)
        {
            string[] scopes = ["read", "write", "kill"];
            var settings = new
            {
                label = "Agency",
                scopes,
                policy = AgencyPolicy,
            };
            using var made = await Operator.PostAsJsonAsync("/api/keys", settings);
            agencyKey = (string)(await made.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>())!["key"]!;
        }
        return "Authorization: Bearer " + agencyKey;
    }

    /// <summary>Posts a document with the key of <see cref="GetAgencyHeaderAsync"/>.</summary>
    public async Task<HttpResponseMessage> PostAsAgencyAsync(HttpContent document)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "/api/documents") { Content = document };
        request.Headers.Add("Authorization", (await GetAgencyHeaderAsync()).Split(": ")[1]);
        return await Operator.SendAsync(request);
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
    public async Task<string> WaitForPathAsync(string id) => await ExpectValueAsync($"a page of {id}", async () =>
        {
            using var link = await Reader.GetAsync($"/articles/{id}");
            return link.StatusCode == HttpStatusCode.Found ? link.Headers.Location!.OriginalString : null;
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

    /// <summary>Returns when the outboxes are empty, the bus is idle and the jobs that are due have run.</summary>
    public Task SettleAsync() => RequireActivity().SettleAsync();

    /// <summary>Moves the clock of the settled site, and lets it settle again.</summary>
    public async Task AdvanceAsync(TimeSpan duration)
    {
        await SettleAsync();
        SkipTime(duration);
        await SettleAsync();
    }

    /// <summary>
    /// Moves the clock at once, also while the site is busy. For a site in other processes the time has to pass, and the
    /// next <see cref="ExpectAsync"/> waits for that.
    /// </summary>
    public void SkipTime(TimeSpan duration) => Activity?.Clock.Advance(duration);

    /// <inheritdoc cref="SiteClock.Error"/>
    public void SetClockError(TimeSpan error) => Activity!.Clock.Error = error;

    /// <summary>Ends the downloads that are running as if their time were over. Other sites wait that long.</summary>
    public void ExpireFetches() => Activity?.Clock.ExpireTimeouts(FetchTimeLimit);

    /// <summary>Moves the clock of the settled site to just after a time, and lets it settle again.</summary>
    public Task AdvancePastAsync(DateTimeOffset time) => AdvanceAsync(time - Now + TimeSpan.FromMilliseconds(5));

    /// <summary>
    /// Lets the site settle, then asserts once that <paramref name="ask"/> returns something, and returns that. A site
    /// in other processes cannot say that it has settled, so it is asked until <paramref name="patience"/> is over.
    /// </summary>
    public async Task<T> ExpectValueAsync<T>(string what, Func<Task<T?>> ask, TimeSpan? patience = null)
        where T : class
    {
        if (!IsHosted)
            return await Poll.ForAsync(what, ask, patience);
        if (HasBrowser)
        {
            var answer = await Poll.ForAsync(what, AskSettledAsync, patience);
            await SettleAsync();
            return answer;
        }
        return await AskSettledAsync() ?? throw FailException.ForFailure($"The settled site lacks {what}.");

        async Task<T?> AskSettledAsync()
        {
            await SettleAsync();
            return await ask();
        }
    }

    /// <summary>As <see cref="ExpectValueAsync"/>, for a condition.</summary>
    public Task ExpectAsync(string what, Func<Task<bool>> ask, TimeSpan? patience = null) =>
        ExpectValueAsync(what, async () => await ask() ? "" : null, patience);

    [GeneratedRegex("<a rel=\"next\" href=\"([^\"]*)\"")]
    private static partial Regex Next();

    [GeneratedRegex("""<h[23][^>]*>\s*<a [^>]*href="[^"]*-([a-z0-9]{16})"[^>]*>""")]
    private static partial Regex IdsInHeadings();
}
