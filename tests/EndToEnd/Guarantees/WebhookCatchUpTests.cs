using System.Collections.Concurrent;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Data.Sqlite;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Guarantees;

/// <summary>Webhooks get the messages whose events were lost, and no others.</summary>
public sealed class WebhookCatchUpTests
{
    [Fact]
    public async Task Lost_messages_are_sent_after_a_restart_without_repeating_history()
    {
        await using var site = new OneProcessSite();
        await site.InitializeAsync();
        TestStory earlier = new(site),
            delivered = new(site),
            edited = new(site),
            killed = new(site);
        await earlier.PostAsync();
        await site.AdvanceAsync(TimeSpan.FromSeconds(1));
        await using var receiver = await WebhookReceiver.AddAsync(site);
        foreach (var story in new[] { delivered, killed })
            await story.PostAsync();
        await site.SettleAsync();

        DropDeliveries(site, true);
        await edited.PostAsync();
        await site.SettleAsync();
        await edited.SendAsync("PATCH", new { headline = "Second" });
        await killed.SendAsync("DELETE");
        await site.SettleAsync();
        Assert.Equal("false", (await killed.SendAsync("GET /kill"))["isComplete"]);
        DropDeliveries(site, false);
        await site.RestartAsync();
        await site.AdvanceAsync(TimeSpan.FromMinutes(6));

        Assert.Empty(receiver.List(earlier.Id));
        Assert.Equal([(1, "article.published")], receiver.List(delivered.Id));
        Assert.Equal([(1, "article.published"), (2, "article.updated")], receiver.List(edited.Id));
        Assert.Equal([(1, "article.published"), (2, "article.killed")], receiver.List(killed.Id));
        Assert.Equal("true", (await killed.SendAsync("GET /kill"))["isComplete"]);
    }

    [Fact]
    public async Task A_message_whose_connection_is_closed_without_a_response_is_repeated_at_once()
    {
        await using var site = new OneProcessSite();
        await site.InitializeAsync();
        var requests = 0;
        await using var receiver = await LocalWebServer.StartAsync(async context =>
        {
            await context.Request.Body.CopyToAsync(Stream.Null);
            if (Interlocked.Increment(ref requests) == 1)
                context.Abort();
        });
        var address = $"http://127.0.0.1:{receiver.Port}/";
        var id = (await ApiCall.SendAsync(site, "POST /api/webhooks", new { address }))["id"];

        await new TestStory(site).PostAsync();
        await site.SettleAsync();

        Assert.Equal(2, requests);
        Assert.DoesNotContain(
            "could not be reached",
            (await ApiCall.SendAsync(site, $"GET /api/webhooks/{id}/messages")).Text
        );
    }

    [Fact]
    public async Task A_receiver_that_takes_one_request_on_a_connection_gets_every_message_at_once()
    {
        await using var site = new OneProcessSite();
        await site.InitializeAsync();
        var (used, bothOpen) = (new ConcurrentDictionary<string, bool>(), new TaskCompletionSource());
        await using var receiver = await LocalWebServer.StartAsync(async context =>
        {
            await context.Request.Body.CopyToAsync(Stream.Null);
            if (!used.TryAdd(context.Connection.Id, true))
                context.Abort();
            // Two connections are then idle, so a repetition from the pool would fail too.
            if (used.Count == 2)
                bothOpen.TrySetResult();
            await bothOpen.Task.WaitAsync(TestSite.DefaultTimeout);
        });
        string? id = null;
        foreach (var path in new[] { "stays", "goes" })
        {
            var address = $"http://127.0.0.1:{receiver.Port}/{path}";
            id = (await ApiCall.SendAsync(site, "POST /api/webhooks", new { address }))["id"];
        }
        await new TestStory(site).PostAsync();
        await site.SettleAsync();
        await ApiCall.SendAsync(site, $"DELETE /api/webhooks/{id}");

        await new TestStory(site).PostAsync();
        await site.SettleAsync();

        Assert.Equal(3, used.Count);
    }

    // The effect of a lost event: the consumer succeeds, and nothing is queued.
    private static void DropDeliveries(OneProcessSite site, bool isOn)
    {
        using var database = new SqliteConnection(
            $"Data Source={Path.Combine(site.Data, "ingestion.db")};Pooling=False"
        );
        database.Open();
        using var command = new SqliteCommand(
            isOn
                ? "CREATE TRIGGER lose AFTER INSERT ON deliveries BEGIN DELETE FROM deliveries WHERE id = NEW.id; END"
                : "DROP TRIGGER lose",
            database
        );
        command.ExecuteNonQuery();
    }
}
