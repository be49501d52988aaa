using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Urls;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>
/// A test publisher and its hub deliver new articles to the site with signatures, also after the lease was renewed.
/// </summary>
public abstract class WebSubDeliveryTests(TestSite site) : WebServerTestBase(site.TestHostName)
{
    private readonly string run = Guid.NewGuid().ToString("N")[..8];
    private readonly ConcurrentQueue<Dictionary<string, string>> subscribed = new();
    private static readonly HttpClient HubClient = new() { Timeout = TestSite.DefaultTimeout };
    private string feed = "";

    [Fact, Trait("level", "quick")]
    public async Task Only_signed_hub_deliveries_are_published_and_the_lease_is_renewed()
    {
        feed = CreateFeed("Polled");
        using var added = await site.Operator.PostAsJsonAsync(
            "/api/sources",
            new
            {
                policy = TestSite.AgencyPolicy,
                name = "Pushed " + run,
                address = GetAddress("/feed.xml"),
                section = "Pushed " + run,
            }
        );
        var source = JsonNode.Parse(await added.Content.ReadAsStringAsync())!["id"]!.GetValue<string>();
        // The hub asks for the confirmation after its answer, which the site cannot wait for.
        var request = await Poll.ForAsync("the subscription", () =>
            Task.FromResult(subscribed.TryPeek(out var first) ? first : null)
        );
        Assert.Equal(("subscribe", GetAddress("/feed.xml")), (request["hub.mode"], request["hub.topic"]));
        Assert.StartsWith(site.Address + "websub/", request["hub.callback"]);
        await site.ExpectAsync("that the hub tells of changes", async () =>
            (await GetHubStateAsync(source))["active"]?.GetValue<bool>() == true
        );

        var took = new List<double>();
        foreach (var headline in new[] { "Pushed once", "Pushed twice", "Pushed again" })
        {
            var body = CreateFeed(headline);
            var started = Stopwatch.GetTimestamp();
            Assert.Equal(HttpStatusCode.Accepted, await DeliverAsync(request, body, Sign(request, body)));
            await site.ExpectTextAsync($"/pushed-{run}", $"{headline} {run}");
            took.Add(Stopwatch.GetElapsedTime(started).TotalMilliseconds);
        }
        TestContext.Current.TestOutputHelper!.WriteLine(
            $"[{site.Shape}] from the hub's delivery to the reader's page: {string.Join(", ", took.Select(time => time.ToString("0", CultureInfo.InvariantCulture)))} ms"
        );

        foreach (var signature in new[] { null, "sha256=" + new string('0', 64), Sign(request, CreateFeed("Other")) })
        {
            // A wrong signature gets the same answer as a right one, but the delivery is ignored.
            Assert.Equal(HttpStatusCode.Accepted, await DeliverAsync(request, CreateFeed("Forged"), signature));
        }
        Assert.Equal(
            (3, 3),
            (
                (await GetHubStateAsync(source))["deliveries"]!.GetValue<int>(),
                (await GetHubStateAsync(source))["refused"]!.GetValue<int>()
            )
        );
        Assert.DoesNotContain("Forged", await site.GetTextAsync($"/pushed-{run}"));

        await site.AdvanceAsync(TimeSpan.FromSeconds(290));
        await Poll.UntilAsync("the renewal of the lease", () => Task.FromResult(subscribed.Count >= 2));
        Assert.True(
            subscribed.All(again =>
                again["hub.callback"] == request["hub.callback"] && again["hub.secret"] == request["hub.secret"]
            )
        );

        using var gone = await site.Operator.DeleteAsync($"/api/sources/{source}");
        Assert.Equal(HttpStatusCode.Gone, await DeliverAsync(request, feed, Sign(request, feed)));
        using var stranger = await site.Reader.GetAsync(
            "/websub/0123456789?hub.mode=subscribe&hub.topic=x&hub.challenge=y"
        );
        Assert.Equal(HttpStatusCode.NotFound, stranger.StatusCode);
    }

    private async Task<JsonNode> GetHubStateAsync(string source) =>
        JsonNode.Parse(await site.Operator.GetStringAsync($"/api/sources/{source}"))!["hub"] ?? new JsonObject();

    private async Task<HttpStatusCode> DeliverAsync(
        Dictionary<string, string> subscription,
        string body,
        string? signature
    )
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, subscription["hub.callback"])
        {
            Content = new StringContent(body, Encoding.UTF8, "application/rss+xml"),
        };
        request.Headers.TryAddWithoutValidation(
            "Link",
            $"<{GetAddress("/hub")}>; rel=hub, <{GetAddress("/feed.xml")}>; rel=self"
        );
        if (signature is not null)
            request.Headers.TryAddWithoutValidation("X-Hub-Signature", signature);
        using var answer = await HubClient.SendAsync(request);
        return answer.StatusCode;
    }

    private static string Sign(Dictionary<string, string> subscription, string body) =>
        "sha256="
        + Convert.ToHexStringLower(
            HMACSHA256.HashData(Encoding.UTF8.GetBytes(subscription["hub.secret"]), Encoding.UTF8.GetBytes(body))
        );

    private string CreateFeed(string headline) =>
        $"<rss version=\"2.0\"><channel><title>Pushed {run}</title><item><guid isPermaLink=\"false\">{run}-{headline}</guid><title>{headline} {run}</title><description>Text.</description></item></channel></rss>";

    protected override async Task RespondAsync(HttpContext context)
    {
        if (context.Request.Path == "/feed.xml")
        {
            context.Response.Headers.Link = new[]
            {
                $"<{GetAddress("/hub")}>; rel=\"hub\"",
                $"<{GetAddress("/feed.xml")}>; rel=\"self\"",
            };
            await context.Response.WriteAsync(feed);
            return;
        }
        var form = (await context.Request.ReadFormAsync()).ToDictionary(
            field => field.Key,
            field => field.Value.ToString()
        );
        context.Response.StatusCode = 202;
        await context.Response.CompleteAsync();
        var challenge = Guid.NewGuid().ToString("N");
        var address = QueryHelpers.AddQueryString(
            form["hub.callback"],
            new Dictionary<string, string?>
            {
                ["hub.mode"] = "subscribe",
                ["hub.topic"] = form["hub.topic"],
                ["hub.challenge"] = challenge,
                ["hub.lease_seconds"] = "300",
            }
        );
        if (await HubClient.GetStringAsync(address) == challenge)
            subscribed.Enqueue(form);
    }
}
