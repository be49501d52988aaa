using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Imports;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>The site's hub and webhooks deliver changes to other programs.</summary>
public abstract class SubscriberTests(TestSite site) : WebServerTestBase(site.TestHostName)
{
    private const string Secret = "only the two of us know this";

    private readonly string run = Guid.NewGuid().ToString("N")[..8];
    private readonly ConcurrentQueue<ReceivedRequest> received = new();
    private int refusals;

    [Fact, Trait("level", "quick")]
    public async Task A_subscriber_of_a_feed_confirms_and_gets_new_articles_signed()
    {
        var feed = await WaitForFeedAsync();
        Assert.Equal(HttpStatusCode.Accepted, await SubscribeAsync(feed, "/forgetful"));
        Assert.Equal(HttpStatusCode.Accepted, await SubscribeAsync(feed, "/subscriber"));
        await site.ExpectAsync("both questions", () => Task.FromResult(received.Count == 2));
        var delivery = await PublishAndReadDeliveryAsync();

        Assert.Contains("Told ", delivery.Body, StringComparison.Ordinal);
        Assert.Equal(
            "sha256="
                + Convert.ToHexStringLower(
                    HMACSHA256.HashData(Encoding.UTF8.GetBytes(Secret), Encoding.UTF8.GetBytes(delivery.Body))
                ),
            delivery.Headers["X-Hub-Signature"]
        );
        Assert.Contains("rel=\"self\"", delivery.Headers["Link"], StringComparison.Ordinal);
        // The subscriber did not repeat the challenge.
        Assert.Empty(FindPosted("/forgetful"));
    }

    [Fact]
    public async Task An_imported_post_is_in_the_feed_but_in_no_delivery_also_after_a_rename()
    {
        var feed = await WaitForFeedAsync();
        var export = new TestExport(GetAddress(""));
        var section = $"<category domain=\"category\" nicename=\"told-{run}\">Told {run}</category>";
        var post = export.Post(1, "Imported", time: site.Now.UtcDateTime.AddMinutes(-10));
        post = Regex.Replace(post, "<category domain=\"category\".*?</category>", section);
        await site.WaitForImportAsync(await site.UploadExportAsync(export.WordPress(post)));
        await WaitForFeedTextAsync("Imported " + export.Run);
        var renamed = new { name = "Renamed " + export.Run };
        (await site.Operator.PatchAsJsonAsync($"/api/site/topics/tag-{export.Run}", renamed)).EnsureSuccessStatusCode();
        await WaitForFeedTextAsync(renamed.name);

        Assert.Equal(HttpStatusCode.Accepted, await SubscribeAsync(feed, "/subscriber"));
        var delivery = await PublishAndReadDeliveryAsync();

        Assert.Contains("First " + run, delivery.Body, StringComparison.Ordinal);
        Assert.DoesNotContain(export.Run, delivery.Body, StringComparison.Ordinal);

        Task WaitForFeedTextAsync(string text) =>
            site.ExpectAsync($"'{text}' in the feed", async () =>
                (await site.Reader.GetStringAsync(feed)).Contains(text, StringComparison.Ordinal)
            );
    }

    [Fact]
    public async Task The_hub_refuses_addresses_that_are_not_feeds_of_the_site()
    {
        Assert.Equal(HttpStatusCode.BadRequest, await SubscribeAsync("https://elsewhere.example/feed.xml", "/other"));
        Assert.Equal(
            HttpStatusCode.BadRequest,
            await SubscribeAsync(new Uri(site.Address, "/api/backup").AbsoluteUri, "/other")
        );
        Assert.Equal(
            HttpStatusCode.NotFound,
            await SubscribeAsync(new Uri(site.Address, $"/nothing-{run}/feed.xml").AbsoluteUri, "/other")
        );
    }

    [Fact, Trait("level", "quick")]
    public async Task A_webhook_gets_each_message_signed_until_it_accepts_it()
    {
        using var added = await site.Operator.PostAsJsonAsync(
            "/api/webhooks",
            new { address = GetAddress("/hook"), label = "Partner " + run }
        );
        Assert.Equal(HttpStatusCode.Created, added.StatusCode);
        var webhook = JsonNode.Parse(await added.Content.ReadAsStringAsync())!;
        refusals = 1;
        var id = await PostAsync("Hooked");
        await WaitForMessagesAsync(id, 1);
        await site.AdvanceAsync(TimeSpan.FromSeconds(10));
        var messages = await WaitForMessagesAsync(id, 2);
        using (await site.Operator.DeleteAsync($"/api/articles/{id}"))
            messages = await WaitForMessagesAsync(id, 3);

        // The first message was refused once and sent again with the same id.
        Assert.Equal(
            ["article.published", "article.published", "article.killed"],
            messages.Select(message => JsonNode.Parse(message.Body)!["type"]!.GetValue<string>())
        );
        Assert.Equal(2, messages.Select(message => message.Headers["webhook-id"]).Distinct().Count());
        foreach (var (_, headers, body) in messages)
            Assert.Equal(
                "v1,"
                    + Convert.ToBase64String(
                        HMACSHA256.HashData(
                            Convert.FromBase64String(webhook["secret"]!.GetValue<string>()["whsec_".Length..]),
                            Encoding.UTF8.GetBytes($"{headers["webhook-id"]}.{headers["webhook-timestamp"]}.{body}")
                        )
                    ),
                headers["webhook-signature"]
            );

        var path = $"/api/webhooks/{webhook["id"]}";
        Assert.DoesNotContain("secret", await site.Operator.GetStringAsync("/api/webhooks"), StringComparison.Ordinal);
        Assert.Contains(
            "returns 500",
            await site.Operator.GetStringAsync(path + "/messages"),
            StringComparison.Ordinal
        );
        using (var replayed = await site.Operator.PostAsJsonAsync(path + "/replay", new { all = true }))
            Assert.Equal(HttpStatusCode.OK, replayed.StatusCode);
        Assert.Contains("article.killed", (await WaitForMessagesAsync(id, 4))[3].Body, StringComparison.Ordinal);
        using var removed = await site.Operator.DeleteAsync(path);
        Assert.Equal(HttpStatusCode.NoContent, removed.StatusCode);
    }

    private Task<List<ReceivedRequest>> WaitForMessagesAsync(string article, int count) =>
        site.ExpectValueAsync($"{count} messages", () =>
            Task.FromResult(
                FindPosted("/hook").FindAll(message => message.Body.Contains(article, StringComparison.Ordinal))
                    is var messages
                && messages.Count >= count
                    ? messages
                    : null
            )
        )!;

    private async Task<ReceivedRequest> PublishAndReadDeliveryAsync()
    {
        // The subscription is confirmed after the answer.
        await site.SettleAsync();
        await PostAsync("Told 1");
        await site.SettleAsync();
        return Assert.Single(FindPosted("/subscriber"));
    }

    private List<ReceivedRequest> FindPosted(string path) =>
        [.. received.Where(request => request.Path == path && request.Body.Length > 0)];

    private async Task<string> WaitForFeedAsync()
    {
        await PostAsync("First");
        var feed = new Uri(site.Address, $"/told-{run}/feed.xml");
        await site.ExpectAsync("the section's feed", async () =>
        {
            using var answer = await site.Reader.GetAsync(feed);
            return answer.IsSuccessStatusCode;
        });
        return feed.AbsoluteUri;
    }

    private async Task<HttpStatusCode> SubscribeAsync(string topic, string callback)
    {
        using var answer = await site.Reader.PostAsync(
            "/websub",
            new FormUrlEncodedContent([
                new("hub.mode", "subscribe"),
                new("hub.topic", topic),
                new("hub.callback", GetAddress(callback)),
                new("hub.secret", Secret),
            ])
        );
        return answer.StatusCode;
    }

    private Task<string> PostAsync(string headline) =>
        site.PostArticleAsync(
            new
            {
                guid = $"{headline}-{run}",
                headline = $"{headline} {run}",
                section = "Told " + run,
                language = "en",
                body = "<p>The council met on Monday.</p>",
                updated = site.Now.ToString("O", CultureInfo.InvariantCulture),
            }
        );

    protected override async Task RespondAsync(HttpContext context)
    {
        using var reader = new StreamReader(context.Request.Body);
        received.Enqueue(
            new ReceivedRequest(
                context.Request.Path.Value!,
                context.Request.Headers.ToDictionary(
                    header => header.Key,
                    header => header.Value.ToString(),
                    StringComparer.OrdinalIgnoreCase
                ),
                await reader.ReadToEndAsync()
            )
        );
        if (context.Request.Path == "/hook" && Interlocked.Decrement(ref refusals) >= 0)
            context.Response.StatusCode = StatusCodes.Status500InternalServerError;
        else if (context.Request.Path == "/subscriber")
            await context.Response.WriteAsync(context.Request.Query["hub.challenge"].ToString());
    }

    // The server uses a request's headers again after its answer, so they are copied.
    private sealed record ReceivedRequest(string Path, IReadOnlyDictionary<string, string> Headers, string Body);
}
