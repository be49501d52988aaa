using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <summary>Releases in all-in-one mode, where a write can be kept on its way by a slow picture.</summary>
public sealed class HeldReleaseTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    [Fact]
    public async Task A_postponement_that_a_restart_or_a_restore_replays_beats_the_timer_and_the_wait_is_reported()
    {
        await using var partner = await WebhookReceiver.AddAsync(site);
        using var editor = await NewsroomClient.CreateAsync(site, "administrator");
        var pictureEnds = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var pictures = await LocalWebServer.StartAsync(async context =>
        {
            await pictureEnds.Task.WaitAsync(context.RequestAborted);
            context.Response.StatusCode = StatusCodes.Status404NotFound;
        });
        var story = new TestStory(site);
        var end = site.Now.AddMinutes(5);
        await story.PostAsync(new { embargo = end });
        await story.ReadAsync();
        var picture = new { address = $"http://127.0.0.1:{pictures.Port}/slow.jpg", alt = "Slow" };
        await story.PostAsync(new { embargo = end.AddHours(2), pictures = new[] { picture } });

        var backup = Path.Combine(site.Folder, "backup");
        Assert.Equal(0, (await CommandLine.RunAsync(site, "backup", backup)).ExitCode);

        await site.Server.StopAsync();
        site.SkipTime(TimeSpan.FromMinutes(6));
        await site.Server.StartAsync();

        await Poll.UntilAsync("the warning", async () =>
            (await site.GetTextAsync("/health/ready")).Contains("Scheduled stories are held back")
        );
        await Doctor.AssertSaysAsync(site, "Scheduled stories are held back", "come out by themselves");
        Assert.Contains("Scheduled stories are held back", await editor.GetPageAsync("/newsroom/overview"));
        pictureEnds.SetResult();
        await site.SettleAsync();
        Assert.Equal("embargoed", (await story.ReadAsync())["state"]);
        Assert.Empty(partner.List(story.Id));

        await using var restored = new OneProcessSite();
        await restored.InitializeAsync();
        restored.SkipTime(site.Now - restored.Now);
        Assert.Equal(0, (await CommandLine.RunAsync(restored, "restore", backup)).ExitCode);
        await restored.SettleAsync();
        Assert.Equal("embargoed", (string?)(await restored.GetReceiptsAsync(story.Id))["state"]);
    }

    [Fact]
    public async Task A_translation_gets_its_original_s_embargo_and_its_sender_is_told()
    {
        var original = new TestStory(site);
        var end = site.Now.AddMinutes(5);
        await original.PostAsync(new { embargo = end });
        var translation = new TestStory(site);

        var reply = await translation.PostAsync(new { translationOf = new { id = original.Id, version = 1 } });

        Assert.StartsWith("embargo: set to", reply["changes.0"]);
        Assert.Equal("embargoed", (await translation.ReadAsync())["state"]);
        await site.AdvancePastAsync(end);
        await translation.WaitForPageAsync(translation.Marker);
    }

    [Fact]
    public async Task A_translation_waits_in_review_with_its_embargoed_original()
    {
        var original = new TestStory(site);
        var key = (
            await original.SendAsync(
                "POST /api/keys",
                new { policy = "review-all", scopes = "read write kill".Split() }
            )
        )["key"];
        await original.PostAsync(new { embargo = site.Now.AddHours(1) }, "Authorization: Bearer " + key);
        var translation = new TestStory(site);

        await translation.PostAsync(new { translationOf = new { id = original.Id, version = 1 } });

        Assert.Equal("review", (await translation.ReadAsync())["state"]);
    }

    [Fact]
    public async Task One_request_replaces_a_plan()
    {
        var story = new TestStory(site);
        await story.PostAsync();
        var early = site.Now.AddMinutes(5);
        var plan = (await story.SendAsync("POST /plans", new { headline = "Early", time = early }))["plan"];

        var later = new
        {
            headline = "Late",
            time = early.AddHours(2),
            replaces = plan,
        };
        Assert.Equal(plan, (await story.SendAsync("POST /plans", later))["plan"]);
        Assert.Equal(400, (await story.SendAsync("PATCH", new { replaces = "../other" })).Status);

        await site.AdvancePastAsync(early);
        var state = await story.ReadAsync();
        Assert.Equal(("First " + story.Marker, "1"), (state["article.headline"], state["plans"]));
    }

    [Fact]
    public async Task A_plan_that_replaces_a_mistyped_id_says_that_the_earlier_one_stays()
    {
        var story = new TestStory(site);
        await story.PostAsync();
        var time = site.Now.AddHours(3);
        await story.SendAsync("POST /plans", new { headline = "Early", time });
        time = time.AddHours(1);

        var unrelated = await story.SendAsync(
            "POST /plans",
            new
            {
                standfirst = "Other",
                time,
                replaces = "own",
            }
        );
        var mistyped = await story.SendAsync(
            "POST /plans",
            new
            {
                headline = "Late",
                time,
                replaces = "mistyped",
            }
        );

        Assert.Null(unrelated["notice"]);
        Assert.Contains("stays planned", mistyped["notice"]);
    }
}
