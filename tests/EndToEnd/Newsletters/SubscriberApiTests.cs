using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Newsletters;

/// <summary>Another system keeps the mailing list through the API.</summary>
public sealed class SubscriberApiTests(MailSite site) : MailTestBase(site)
{
    [Fact, Trait("level", "quick")]
    public async Task A_subscriber_is_added_found_suppressed_exported_and_erased_and_the_audit_log_names_nobody()
    {
        var email = Letter.GetAddress("ada");
        var id = (await SendAsync("POST", "/subscribe", new { email, newsletter = Letter.Id }))["id"]!;
        Assert.Equal(
            "Api",
            (await SendAsync("POST", "/search", new { email = email.ToUpperInvariant() }))["choices.0.origin"]
        );
        Assert.Null((await SendAsync("POST", "/suppress", new { email }))["newsletters.0"]);
        Assert.Equal(409, (await SendAsync("POST", "/subscribe", new { email, newsletter = Letter.Id })).Status);
        Assert.Equal(Letter.Id, (await SendAsync("DELETE", $"/{id}/suppression"))["newsletters.0"]);
        Assert.Contains($"{email},true,{Letter.Id}", (await SendAsync("GET", "/export")).Text);
        Assert.Equal(email, (await SendAsync("GET", $"/{id}/export"))["email"]);
        await SendAsync("POST", "/suppress", new { email, reason = "Complaint" });
        Assert.Null((await SendAsync("DELETE", $"/{id}/suppression"))["newsletters.0"]);
        Assert.Equal(204, (await SendAsync("DELETE", "/" + id)).Status);
        Assert.Equal(404, (await SendAsync("GET", "/" + id)).Status);

        await Site.SettleAsync();
        var audit = await Letter.Desk.GetPageAsync("/newsroom/audit");
        Assert.Contains("Subscribed a reader", audit);
        Assert.All([id, email], word => Assert.DoesNotContain(word, audit));
    }

    [Fact]
    public async Task An_opt_out_is_charted_and_gives_way_only_to_a_later_consent()
    {
        var email = Letter.GetAddress("bo");
        await Letter.AddReadersAsync("bo");
        Assert.Equal(400, (await SendAsync("POST", "/unsubscribe", new { email, list = Letter.Id })).Status);
        Assert.Equal(200, (await SendAsync("POST", "/unsubscribe", new { email, time = Site.Now.AddDays(-2) })).Status);
        await Site.SettleAsync();
        Assert.Contains("Unsubscriptions", await Letter.Desk.GetPageAsync(TestNewsletter.Url + "/readers"));
        var statuses = new List<int>();
        foreach (
            var time in new DateTimeOffset?[] { null, Site.Now.AddDays(-3), Site.Now.AddDays(1), Site.Now.AddDays(-1) }
        )
            statuses.Add(
                (
                    await SendAsync(
                        "POST",
                        "/subscribe",
                        new
                        {
                            email,
                            newsletter = Letter.Id,
                            time,
                        }
                    )
                ).Status
            );

        Assert.Equal([409, 409, 400, 200], statuses);
    }

    [Fact]
    public async Task The_list_has_pages_and_a_sending_its_results_for_a_key_with_the_scope()
    {
        await Letter.AddReadersAsync(3);
        var first = await SendAsync("GET", $"?newsletter={Letter.Id}&limit=2");
        var last = await SendAsync("GET", $"?newsletter={Letter.Id}&limit=2&after={first["next"]}");
        Assert.Null(last["next"] ?? last["subscribers.1"]);
        var dead = last["subscribers.0.email"]!;
        Site.Relay.Answer("RCPT", "550 5.1.1 unknown", dead);
        var request = $"GET /api/sendings/article-{(await Letter.SendAsync()).Id}-{Letter.Id}";

        var results = await ApiCall.SendAsync(
            Site,
            request,
            null,
            await ApiCall.CreateKeyAsync(Site, new { scopes = "subscribers".Split() })
        );
        Assert.Equal(
            ("2", dead, "550 5.1.1 unknown"),
            (results["sending.counts.accepted"], results["failures.0.email"], results["failures.0.reply"])
        );
        var other = await ApiCall.CreateKeyAsync(Site, new { scopes = "read write members".Split() });
        Assert.Equal(403, (await ApiCall.SendAsync(Site, request, null, other)).Status);
    }

    private Task<TestStory.Reply> SendAsync(string method, string path, object? body = null) =>
        ApiCall.SendAsync(Site, $"{method} /api/subscribers{path}", body);
}
