using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Outages;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Conventions;

public sealed class IdempotencyTests(FaultySite site) : IClassFixture<FaultySite>
{
    private const string Drafts = "POST /api/drafts";

    private readonly string key = "Idempotency-Key: " + Guid.NewGuid();
    private readonly string word = "w" + Guid.NewGuid().ToString("N");

    private object Draft => new { article = new { headline = word, body = "<p>Text</p>" } };

    [Fact]
    public async Task Requests_at_the_same_time_and_after_a_restart_get_the_first_response()
    {
        var replies = (
            await Task.WhenAll(Enumerable.Range(0, 6).Select(_ => SendAsync(site, Drafts, Draft, key)))
        ).ToList();
        await site.RestartAsync();
        replies.Add(await SendAsync(site, Drafts, Draft, key));

        Assert.Equal(201, Assert.Single(replies.DistinctBy(reply => (reply.Status, reply.Text))).Status);
        Assert.Single(replies, reply => !reply.Headers.Contains("Idempotent-Replayed"));
        Assert.All(replies, reply => Assert.Contains("Location: /api/drafts/" + reply["id"], reply.Headers));
        Assert.Equal(1, await CountDraftsAsync());
    }

    [Fact]
    public async Task The_same_key_with_another_body_query_or_scope_is_rejected()
    {
        const string Ann = "On-Behalf-Of: Ann";
        await SendAsync(site, Drafts, Draft, key, Ann);

        TestStory.Reply[] replies =
        [
            await SendAsync(site, Drafts, new { article = new { headline = word } }, key, Ann),
            await SendAsync(site, Drafts, Draft, key, Ann, "On-Behalf-Sections: sport"),
        ];

        Assert.All(replies, reply => Assert.Equal((422, "idempotency.reused"), (reply.Status, reply["code"])));
        Assert.Equal(1, await CountDraftsAsync());

        var article = new { headline = word, body = "Text" };
        await SendAsync(site, "POST /api/articles", article, key + "-article");
        Assert.Equal(422, (await SendAsync(site, "POST /api/articles?import=true", article, key + "-article")).Status);
    }

    [Fact]
    public async Task A_long_body_is_compared_to_its_end()
    {
        const string Upload = "POST /api/media/documents?name=long.txt";
        var file = new byte[18_000_000];
        Array.Fill(file, (byte)'a');

        var first = await SendAsync(site, Upload, file, key);
        Assert.True(first.Status == 201, first.Text);
        Assert.Equal(first.Text, (await SendAsync(site, Upload, file, key)).Text);
        file[^1] = (byte)'b';
        Assert.Equal(422, (await SendAsync(site, Upload, file, key)).Status);
    }

    [Fact]
    public async Task Another_caller_with_the_same_key_never_gets_the_stored_response()
    {
        var own = await SendAsync(site, Drafts, Draft, key);

        var ofOtherKey = await SendAsync(
            site,
            Drafts,
            Draft,
            key,
            await CreateKeyAsync(site, new { scopes = "read write".Split() })
        );
        var ofPerson = await SendAsync(site, Drafts, Draft, key, "On-Behalf-Of: Ann");
        var ofStranger = await SendAsync(site, Drafts, Draft, key, "Authorization: Bearer wrong");

        Assert.Equal(3, new[] { own, ofOtherKey, ofPerson }.DistinctBy(reply => reply["id"]).Count());
        Assert.Equal(401, ofStranger.Status);
    }

    [Fact]
    public async Task A_rejected_request_leaves_its_key_free_and_a_key_expires_after_a_day()
    {
        Assert.Equal(400, (await SendAsync(site, Drafts, new { artcle = 1 }, key)).Status);
        var first = await SendAsync(site, Drafts, Draft, key);

        await site.AdvanceAsync(TimeSpan.FromHours(23));
        Assert.Equal(first["id"], (await SendAsync(site, Drafts, Draft, key))["id"]);
        await site.AdvanceAsync(TimeSpan.FromHours(3));
        Assert.DoesNotContain("storedResponses", Collections.FindWord(site.Data, word));
        Assert.NotEqual(first["id"], (await SendAsync(site, Drafts, Draft, key))["id"]);
    }

    [Fact]
    public async Task No_secret_is_stored()
    {
        var created = await SendAsync(
            site,
            "POST /api/keys",
            new { label = word, scopes = "read write kill operate".Split() },
            key
        );
        var draft = "/api/drafts/" + (await SendAsync(site, Drafts, Draft))["id"];
        var link = (await SendAsync(site, $"POST {draft}/share", new { }, key))["shareUrl"]!;
        var comment = new { text = "Fine" };
        Assert.Equal(link, (await SendAsync(site, $"POST {draft}/comments", comment, key))["shareUrl"]);

        var again = await SendAsync(
            site,
            "POST /api/keys",
            new { label = word, scopes = "read write kill operate".Split() },
            key
        );
        var commented = await SendAsync(site, $"POST {draft}/comments", comment, key);

        Assert.Equal((409, "idempotency.done"), (again.Status, again["code"]));
        Assert.Contains("Location: /api/keys/" + created["id"], again.Headers);
        Assert.Equal(("Fine", null), (commented["comments.0.text"], commented["shareUrl"]));
        Assert.Empty(Collections.FindWord(site.Data, created["key"]!));
        Assert.DoesNotContain("storedResponses", Collections.FindWord(site.Data, link.Split('.')[^1]));
    }

    [Fact]
    public async Task An_erased_member_is_in_no_stored_response_and_is_not_created_again()
    {
        await site.GetOwnerAsync();
        var address = new { email = word + "@example.org" };
        var member = await SendAsync(site, "POST /api/members", address, key);
        Assert.Contains("storedResponses", Collections.FindWord(site.Data, word));

        Assert.Equal(204, (await SendAsync(site, "DELETE /api/members/" + member["id"])).Status);

        Assert.Equal("idempotency.done", (await SendAsync(site, "POST /api/members", address, key))["code"]);
        Assert.Empty(Collections.FindWord(site.Data, word));
    }

    [Fact]
    public async Task An_erased_article_is_in_no_stored_response()
    {
        var draft = await SendAsync(site, Drafts, Draft, key);
        var article =
            "/api/articles/"
            + (await SendAsync(site, $"POST /api/drafts/{draft["id"]}/publish", new { }, key))["articleId"];
        await SendAsync(site, $"POST {article}/kill");
        await site.SettleAsync();

        await site.ExpectAsync("the erasure", async () =>
            (await SendAsync(site, $"POST {article}/erase")).Status == 200
        );

        Assert.Equal(409, (await SendAsync(site, Drafts, Draft, key)).Status);
        Assert.Empty(Collections.FindWord(site.Data, word));
    }

    [Theory]
    [InlineData("plans", "/edits")]
    [InlineData("posts", "/posts/")]
    public async Task A_write_whose_own_call_lost_its_response_is_finished_once_by_the_repetition(
        string part,
        string call
    )
    {
        var story = new TestStory(site);
        await story.PostAsync(new { kind = "Live" });
        await story.ReadAsync();
        var line = $"POST /api/articles/{story.Id}/{part}";
        object body =
            part == "plans" ? new { headline = word, time = site.Now.AddDays(9) } : new { body = $"<p>{word}</p>" };
        site.Faults.Decide = sent => sent.Contains(call) ? CallFault.LostResponse : CallFault.None;

        Assert.Equal(503, (await SendAsync(site, line, body, key, CallFaults.Header + ": 1")).Status);
        Assert.Contains(word, (await story.SendAsync("GET /" + part)).Text);
        Assert.InRange((await SendAsync(site, line, body, key)).Status, 200, 201);

        Assert.Equal(2, (await story.SendAsync("GET /" + part)).Text.Split(word).Length);
    }

    [Fact]
    public async Task An_interrupted_write_that_cannot_be_repeated_safely_says_so()
    {
        await site.GetOwnerAsync();
        var story = new TestStory(site);
        await story.PostAsync();
        await story.ReadAsync();
        var line = $"POST /api/social/articles/{story.Id}/posts/{site.Constants["account"]}";
        site.Faults.Decide = _ => CallFault.LostRequest;

        Assert.Equal(
            503,
            (await SendAsync(site, line, new { action = "Send" }, key, CallFaults.Header + ": 1")).Status
        );
        var again = await SendAsync(site, line, new { action = "Send" }, key);

        Assert.Equal((409, "idempotency.interrupted"), (again.Status, again["code"]));
    }

    [Theory]
    [InlineData("notes")]
    [InlineData("posts")]
    public async Task A_key_that_may_not_read_gets_no_words_again_because_they_may_be_killed(string part)
    {
        var story = new TestStory(site);
        await story.PostAsync(new { kind = "Live" });
        await story.ReadAsync();
        var writer = await CreateKeyAsync(site, new { scopes = "write".Split() });
        var line = $"POST /api/articles/{story.Id}/{part}";
        object body = part == "notes" ? new { text = word } : new { body = word };
        var first = await SendAsync(site, line, body, key, writer);
        Assert.Contains(word, first.Text);
        await story.SendAsync("POST /kill");

        var again = await SendAsync(site, line, body, key, writer);

        Assert.Equal((first.Status, first["id"]), (again.Status, again["id"]));
        Assert.DoesNotContain(word, again.Text);
        Assert.DoesNotContain(story.Marker, again.Text);
    }

    [Fact]
    public async Task An_empty_key_and_one_on_another_method_are_named_as_ignored()
    {
        var created = await SendAsync(site, Drafts, Draft, "Idempotency-Key: ");
        var changed = await SendAsync(site, "PATCH /api/drafts/" + created["id"], new { state = "InReview" }, key);

        Assert.Equal((201, 200), (created.Status, changed.Status));
        Assert.All([created, changed], reply => Assert.Contains("Ignored-Fields: Idempotency-Key", reply.Headers));
    }

    [Fact]
    public async Task A_key_that_is_too_long_is_rejected()
    {
        var reply = await SendAsync(site, Drafts, Draft, "Idempotency-Key: " + new string('k', 256));

        Assert.Equal((400, "Idempotency-Key"), (reply.Status, reply["field"]));
        Assert.Equal(0, await CountDraftsAsync());
    }

    private async Task<int> CountDraftsAsync() =>
        JsonNode.Parse((await SendAsync(site, "GET /api/drafts?text=" + word)).Text)!["drafts"]!.AsArray().Count;
}
