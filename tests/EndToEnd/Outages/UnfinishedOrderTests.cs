using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Outages;

/// <summary>Publishing happens whole or not at all, and never against what somebody has done since.</summary>
public sealed class UnfinishedOrderTests(FaultySite site) : IClassFixture<FaultySite>, IAsyncLifetime
{
    private readonly TestStory story = new(site);
    private NewsroomClient editor = null!;

    public async ValueTask InitializeAsync() => editor = await site.GetOwnerAsync();

    public ValueTask DisposeAsync() => new(EndOutageAsync());

    [Theory]
    [InlineData(CallFault.LostRequest, Traits = ["level", "quick"])]
    [InlineData(CallFault.LostResponse)]
    public async Task An_order_that_an_outage_interrupts_is_shown_kept_from_the_bin_and_finished(CallFault fault)
    {
        var draft = await CreateDraftAsync();
        BeginOutageAt("POST /api/articles", fault);

        var report = await draft.PublishAsync(new { newsletter = "letter" });

        Assert.Equal("pending", report["outcome"]);
        Assert.Equal("true", (await draft.SendAsync("GET /order"))["isUnfinished"]);
        Assert.Equal(409, (await draft.SendAsync("PATCH", new { state = "Binned", stopsSchedule = true })).Status);
        await EndOutageAsync();
        await AssertWholeAsync(draft);
    }

    [Fact]
    public async Task An_editor_who_hangs_up_at_any_call_leaves_a_whole_publication()
    {
        for (var cut = 0; ; cut++)
        {
            var draft = await CreateDraftAsync();
            var calls = 0;
            site.Faults.Decide = _ => calls++ == cut ? CallFault.HangUp : CallFault.None;

            await draft.SendAsync("POST /publish", new { newsletter = "letter" }, CallFaults.Header);

            await site.SettleAsync();
            await AssertWholeAsync(draft);
            if (calls <= cut)
            {
                Assert.True(cut > 3, $"Only {calls} calls were seen.");
                return;
            }
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_note_of_an_order_that_is_cancelled_or_overtaken_waits_in_the_draft(bool isCancelled)
    {
        await story.PostAsync();
        var draft = await OpenDraftAsync();
        BeginOutageAt("PATCH /api/articles", CallFault.LostRequest);
        await draft.PublishAsync(new { note = new { kind = "Correction", text = "The name was wrong." } });

        await (isCancelled ? draft.SendAsync("DELETE /order") : story.SendAsync("PATCH", new { standfirst = "New" }));
        await EndOutageAsync();

        Assert.Equal("The name was wrong.", (await draft.SendAsync("GET /check"))["waitingNotes.0.text"]);
        await draft.PublishAsync();
        await story.WaitForPageAsync("The name was wrong.");
    }

    [Theory]
    [InlineData("PATCH", """{"status":"Withdrawn"}""")]
    [InlineData("POST /kill", """{"reason":"Wrong"}""")]
    [InlineData("PATCH", """{"embargo":"2072-01-01T00:00:00Z"}""")]
    public async Task A_late_order_does_not_publish_against_a_withdrawal_a_kill_or_a_postponement(
        string request,
        string body
    )
    {
        await story.PostAsync(new { embargo = "2071-01-01T00:00:00Z" });
        var draft = await OpenDraftAsync();
        BeginOutageAt("PATCH /api/articles", CallFault.LostRequest);
        await draft.PublishAsync(new { liftsEmbargo = true, newsletter = "letter" });

        Assert.True((await story.SendAsync(request, body)).Status < 300);
        await EndOutageAsync();

        Assert.NotEqual("published", (await story.ReadAsync())["state"]);
        Assert.StartsWith("This draft was not published.", (await draft.SendAsync("GET"))["comments.0.text"]);
        Assert.Equal("false", (await draft.SendAsync("GET /order"))["isUnfinished"]);
        Assert.DoesNotContain(await ListActsAsync(story.Id), act =>
            act.Action is "draft.Published" or "sending.ordered"
        );
    }

    [Fact]
    public async Task A_change_that_arrived_is_recorded_once_and_not_sent_again_after_a_withdrawal()
    {
        await story.PostAsync();
        var draft = await OpenDraftAsync();
        BeginOutageAt("PATCH /api/articles", CallFault.LostResponse);
        await draft.PublishAsync(new { newsletter = "letter" });

        await story.SendAsync("PATCH", new { status = "Withdrawn" });
        await EndOutageAsync();

        var read = await story.ReadAsync();
        Assert.Equal(("withdrawn", "Edited"), (read["state"], read["article.headline"]));
        Assert.Equal(["draft.Published"], (await ListActsAsync(story.Id)).Select(act => act.Action));
    }

    [Fact]
    public async Task A_late_order_leaves_a_scheduled_change_that_was_postponed_meanwhile()
    {
        await story.PostAsync();
        var draft = await OpenDraftAsync();
        await draft.PublishAsync(new { time = "2071-01-01T00:00:00Z" });
        var plan = (await story.SendAsync("GET /plans"))["0.id"];
        BeginOutageAt("PATCH /api/articles", CallFault.LostRequest);
        await draft.PublishAsync(new { liftsEmbargo = true });

        await story.SendAsync($"PUT /plans/{plan}?time=2072-01-01T00:00:00Z");
        await EndOutageAsync();

        Assert.DoesNotContain("Edited", await site.GetArticlePageAsync(story.Id));
        Assert.StartsWith("2072", (await story.SendAsync("GET /plans"))["0.time"]);
    }

    [Fact]
    public async Task A_late_translation_does_not_overtake_an_original_that_was_postponed_meanwhile()
    {
        await story.PostAsync(new { embargo = "2071-01-01T00:00:00Z" });
        await story.ReadAsync();
        var draft = await EditedDraft.CreateAsync(editor, new { articleId = story.Id, translateTo = "fr" });
        BeginOutageAt("POST /api/articles", CallFault.LostRequest);
        var id = (await draft.PublishAsync())["articleId"];

        await story.SendAsync("PATCH", new { embargo = "2072-01-01T00:00:00Z" });
        await EndOutageAsync();

        Assert.Equal(404, (await story.SendAsync($"GET /api/articles/{id}")).Status);
    }

    [Fact]
    public async Task A_cancelled_order_publishes_nothing_when_the_outage_ends()
    {
        var draft = await CreateDraftAsync();
        BeginOutageAt("POST /api/articles", CallFault.LostRequest);
        var id = (await draft.PublishAsync())["articleId"];

        Assert.Contains("not known yet", (await draft.SendAsync("DELETE /order"))["notice"]);
        await EndOutageAsync();

        Assert.Equal(404, (await story.SendAsync($"GET /api/articles/{id}")).Status);
        Assert.Contains(await ListActsAsync(), act => act.Action == "draft.orderCancelled");
        Assert.Equal(200, (await draft.SendAsync("PATCH", new { state = "Binned" })).Status);
    }

    [Fact]
    public async Task Publishing_again_for_a_later_time_replaces_an_order_that_has_not_arrived()
    {
        var draft = await CreateDraftAsync();
        BeginOutageAt("POST /api/articles", CallFault.LostRequest);
        var id = (await draft.PublishAsync())["articleId"];
        Assert.Equal(503, (await draft.PublishAsync(new { time = "2071-01-01T00:00:00Z" })).Status);

        await EndOutageAsync();
        Assert.Equal(404, (await story.SendAsync($"GET /api/articles/{id}")).Status);

        Assert.Equal("scheduled", (await draft.PublishAsync(new { time = "2071-01-01T00:00:00Z" }))["outcome"]);
    }

    [Fact]
    public async Task A_mail_that_waits_for_Audience_holds_up_no_correction()
    {
        var draft = await CreateDraftAsync();
        site.Faults.Decide = call =>
            call.EndsWith("/sendings", StringComparison.Ordinal) ? CallFault.LostRequest : default;

        var report = await draft.SendAsync("POST /publish", new { newsletter = "letter" }, CallFaults.Header);
        await draft.SetAsync("headline", "Corrected");

        Assert.Contains("still waiting", report["notice"]);
        Assert.Equal("published", (await draft.PublishAsync())["outcome"]);
        await site.SettleAsync();
        Assert.Single(await ListActsAsync(report["articleId"]), act => act.Action == "sending.ordered");
    }

    // From this call on, nothing that Newsroom sends arrives.
    private void BeginOutageAt(string call, CallFault fault) =>
        site.Faults.DecideForPeople = line =>
        {
            if (!line.StartsWith(call, StringComparison.Ordinal))
                return CallFault.None;
            site.Faults.DecideForPeople = _ => CallFault.LostRequest;
            return fault;
        };

    private Task EndOutageAsync()
    {
        site.Faults.DecideForPeople = site.Faults.Decide = _ => CallFault.None;
        return site.SettleAsync();
    }

    private Task<EditedDraft> CreateDraftAsync()
    {
        var text = new TestStory(site);
        var article = new
        {
            headline = text.Marker,
            language = "en",
            body = text.Body,
        };
        return EditedDraft.CreateAsync(editor, new { article });
    }

    private async Task<EditedDraft> OpenDraftAsync()
    {
        await story.ReadAsync();
        var draft = await EditedDraft.CreateAsync(editor, new { articleId = story.Id });
        await draft.SetAsync("headline", "Edited");
        return draft;
    }

    private async Task AssertWholeAsync(EditedDraft draft)
    {
        var read = await draft.SendAsync("GET");
        Assert.Equal("Published", read["state"]);
        Assert.NotNull(await site.GetArticlePageAsync(read["articleId"]!));
        Assert.Equal("false", (await draft.SendAsync("GET /order"))["isUnfinished"]);
        var acts = await ListActsAsync(read["articleId"]);
        Assert.Equal(["draft.Published", "sending.ordered"], acts.Select(act => act.Action).Order());
    }

    private async Task<List<(string Action, string? Subject)>> ListActsAsync(string? articleId = null)
    {
        var log = JsonNode.Parse((await story.SendAsync("GET /api/audit?limit=200")).Text)!;
        return
        [
            .. (log as JsonArray ?? log["entries"]!.AsArray())
                .Where(entry => articleId is null || (string?)entry!["url"] == $"/newsroom/articles/{articleId}")
                .Select(entry => ((string)entry!["action"]!, (string?)entry["subject"])),
        ];
    }
}
