using System.Globalization;
using Broadsheet.Tests.EndToEnd.Desk;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Planning;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Newsletters;

/// <summary>A mail follows the time of its story.</summary>
public sealed class SendingTimeTests(MailSite site) : MailTestBase(site)
{
    [Fact, Trait("level", "quick")]
    public async Task A_scheduled_article_is_mailed_when_it_comes_out_and_not_before_a_later_embargo()
    {
        await Letter.AddReadersAsync(1);
        var (draft, time) = (await Letter.Desk.CreateDraftAsync("Budget"), Site.Now.AddHours(1));

        var report = await Letter.Desk.PostJsonAsync(
            $"/newsroom/api/drafts/{draft}/publish",
            new { time, newsletter = Letter.Id }
        );
        await ApiCall.SendAsync(Site, $"PATCH /api/articles/{report["articleId"]}", new { embargo = time.AddHours(1) });
        await Site.AdvancePastAsync(time.AddMinutes(30));
        Assert.Empty(Mails);

        await Site.AdvancePastAsync(time.AddHours(1));
        await Site.AdvanceAsync(TimeSpan.FromSeconds(15));
        Assert.Equal("Budget", Assert.Single(Mails).Subject);
    }

    [Theory]
    [InlineData(-2)]
    [InlineData(2)]
    public async Task A_mail_moves_with_its_story_in_the_calendar(int days)
    {
        await Letter.AddReadersAsync(1);
        var time = Site.Now.AddDays(3);
        var report = await Letter.Desk.PostJsonAsync(
            $"/newsroom/api/drafts/{await Letter.Desk.CreateDraftAsync("Moved")}/publish",
            new { time, newsletter = Letter.Id }
        );
        var moved = time.AddDays(days);
        var calendar = new TestCalendar(Letter.Desk);
        await calendar.MoveAsync($"article:{report["articleId"]}", DateOnly.FromDateTime(moved.UtcDateTime));
        await Site.AdvancePastAsync(moved.AddMinutes(-5));
        Assert.Empty(Mails);

        await Site.AdvancePastAsync(moved);
        await Site.AdvanceAsync(TimeSpan.FromMinutes(1));
        Assert.Equal("Moved", Assert.Single(Mails).Subject);
    }

    [Fact]
    public async Task An_article_that_is_released_early_is_mailed_then()
    {
        await Letter.AddReadersAsync(1);
        var report = await Letter.Desk.PostJsonAsync(
            $"/newsroom/api/drafts/{await Letter.Desk.CreateDraftAsync("Verdict")}/publish",
            new { time = Site.Now.AddDays(2), newsletter = Letter.Id }
        );
        await Site.AdvanceAsync(TimeSpan.FromHours(7));
        Assert.Contains("Scheduled", await Letter.ReadRowAsync((string)report["articleId"]!));

        await ReleaseAsync((string)report["articleId"]!);

        Assert.Equal("Verdict", Assert.Single(Mails).Subject);
    }

    [Fact]
    public async Task An_early_release_keeps_the_time_that_the_editor_gave_the_mail()
    {
        await Letter.AddReadersAsync(1);
        var (story, time) = (await Letter.PublishAsync(new { embargo = Site.Now.AddDays(2) }), Site.Now.AddHours(1));
        await Letter.OrderAsync(story, ("time", time.ToString("s", CultureInfo.InvariantCulture)));
        await Letter.ActAsync(story, "Pause");
        await Letter.ActAsync(story, "Resume");

        await ReleaseAsync(story.Id);
        Assert.Empty(Mails);

        await Site.AdvancePastAsync(time.AddSeconds(15));
        Assert.Single(Mails);
    }

    [Fact]
    public async Task The_mail_of_a_scheduled_change_waits_although_its_article_is_public()
    {
        await Letter.AddReadersAsync(1);
        var draft = await TestDraft.CreateAsync(Site, new { articleId = (await Letter.PublishAsync()).Id });
        await draft.EditAsync("headline", "Final score");
        var time = Site.Now.AddHours(1);

        await Letter.Desk.PostJsonAsync(
            $"/newsroom/api/drafts/{draft.Id}/publish",
            new { time, newsletter = Letter.Id }
        );
        await Site.AdvanceAsync(TimeSpan.FromMinutes(5));
        Assert.Empty(Mails);

        await Site.AdvancePastAsync(time);
        Assert.Empty(Mails);
        await Site.AdvanceAsync(TimeSpan.FromMinutes(2));
        Assert.Equal("Final score", Assert.Single(Mails).Subject);
    }

    [Fact]
    public async Task A_withdrawal_names_the_time_of_the_mail_that_had_the_story()
    {
        await Letter.AddReadersAsync(1);
        var (story, time) = (await Letter.PublishAsync(), Site.Now.AddMinutes(10));
        await Letter.OrderAsync(story, ("time", time.ToString("s", CultureInfo.InvariantCulture)));
        await Site.AdvanceAsync(TimeSpan.FromHours(1));
        await story.SendAsync("POST /kill");
        await Site.SettleAsync();

        await Letter.Desk.SubmitAsync($"/newsroom/articles/{story.Id}/send-correction");
        await Site.SettleAsync();

        Assert.Contains(time.ToString(", HH:mm", CultureInfo.InvariantCulture), Mails[1].TextBody);
    }

    [Theory]
    [InlineData("cancelled", null)]
    [InlineData("moved", "Final score")]
    [InlineData("stopped and moved", "Final score")]
    [InlineData("scheduled again", "After extra time")]
    [InlineData("published early", "Final score")]
    public async Task The_mail_of_a_scheduled_change_moves_and_ends_with_it(string fate, string? subject)
    {
        await Letter.AddReadersAsync(1);
        var story = await Letter.PublishAsync();
        var draft = await TestDraft.CreateAsync(Site, new { articleId = story.Id });
        await draft.EditAsync("headline", "Final score");
        var time = Site.Now.AddHours(1);
        await draft.PublishAsync(new { time, newsletter = Letter.Id });
        var plan = "/plans/" + (await story.SendAsync("GET /plans"))["0.id"];
        var later = time.AddHours(8).UtcDateTime;
        if (fate == "stopped and moved")
        {
            await story.SendAsync("PATCH", new { headline = "Abandoned" });
            Assert.Contains("has stopped its scheduled change", await Letter.ReadRowAsync(story.Id));
        }
        if (fate == "scheduled again")
            await draft.EditAsync("headline", subject);
        await (
            fate switch
            {
                "cancelled" => story.SendAsync("DELETE " + plan),
                "moved" or "stopped and moved" => story.SendAsync($"PUT {plan}?time={later:O}"),
                "scheduled again" => draft.PublishAsync(new { time = later }),
                _ => draft.PublishAsync(new { liftsEmbargo = true }),
            }
        );

        await Site.AdvancePastAsync(time.AddMinutes(5));
        Assert.Equal(fate == "published early" ? 1 : 0, Mails.Count);
        await Site.AdvancePastAsync(later);
        await Site.AdvanceAsync(TimeSpan.FromMinutes(2));
        Assert.Equal(subject, Mails.SingleOrDefault()?.Subject);
    }

    [Fact]
    public async Task An_unscheduled_article_that_is_then_published_without_mail_is_not_mailed()
    {
        await Letter.AddReadersAsync(1);
        var draft = new TestDraft(Site, await Letter.Desk.CreateDraftAsync("Second thoughts"));
        var article = (await draft.PublishAsync(new { time = Site.Now.AddDays(1), newsletter = Letter.Id }))[
            "articleId"
        ]!;
        Assert.Contains("is ordered already", await Letter.Desk.GetPageAsync($"/newsroom/drafts/{draft.Id}/check"));
        (
            await Letter.Desk.SendAsync(HttpMethod.Post, $"/newsroom/api/drafts/{draft.Id}/unschedule", new { })
        ).EnsureSuccessStatusCode();
        Assert.Equal("published", (await draft.PublishAsync(new { overwrites = true }))["outcome"]);
        await Site.AdvanceAsync(TimeSpan.FromMinutes(1));

        Assert.Empty(Mails);
        Assert.Contains("taken off the schedule", await Letter.ReadRowAsync(article));
    }

    private async Task ReleaseAsync(string articleId)
    {
        await ApiCall.SendAsync(Site, $"PATCH /api/articles/{articleId}", new { embargo = (string?)null });
        await Site.SettleAsync();
        await Site.AdvanceAsync(TimeSpan.FromSeconds(15));
    }
}
