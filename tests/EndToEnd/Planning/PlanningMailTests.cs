using Broadsheet.Tests.EndToEnd.Desk;
using Broadsheet.Tests.EndToEnd.Mail;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Planning;

/// <summary>The notices about assignments, deadlines and mentions.</summary>
public sealed class PlanningMailTests(StaffMailSite site) : IClassFixture<StaffMailSite>
{
    private const string Secret = "Takeover";

    [Fact]
    public async Task An_assignment_a_changed_deadline_and_a_missed_one_each_come_once()
    {
        using var writer = await NewsroomClient.CreateAsync(site, "writer");
        using var punctual = await NewsroomClient.CreateAsync(site, "writer");
        using var silent = await NewsroomClient.CreateAsync(site, "writer");
        await silent.SubmitAsync("/newsroom/account/mail", ("reviews", "on"));
        var deadline = site.Now.AddHours(2);
        var draft = await PlanAsync(writer, deadline.AddHours(-1));
        await PlanAsync(silent, deadline);
        await (await PlanAsync(punctual, deadline)).SendAsync("PATCH", new { state = "Ready" });
        for (var count = 0; count < 2; count++)
        {
            await site.SettleAsync();
            await draft.SendAsync(
                "PATCH",
                new
                {
                    assigneeId = writer.Id,
                    deadline,
                    brief = Secret + count,
                }
            );
        }
        await site.AdvancePastAsync(deadline.AddMinutes(-5));
        Assert.Equal(2, (await site.ListMailAsync(writer)).Count);

        await site.AdvanceAsync(TimeSpan.FromMinutes(7));
        await site.RestartAsync();
        await site.AdvanceAsync(TimeSpan.FromMinutes(10));

        var mails = await site.ListMailAsync(writer);
        Assert.Collection(
            mails,
            mail => Assert.EndsWith("has assigned you a story", mail.Subject),
            mail => Assert.EndsWith("has changed your deadline", mail.Subject),
            mail => Assert.Equal("A story of yours is overdue", mail.Subject)
        );
        Assert.All(mails, mail => Assert.Matches($"(?s){draft.Id}.*Deadline: ", mail.TextBody));
        Assert.All(mails, mail => Assert.DoesNotContain(Secret, mail.TextBody));
        Assert.Single(await site.ListMailAsync(punctual));
        Assert.Empty(await site.ListMailAsync(silent));
    }

    [Fact]
    public async Task A_mention_reaches_only_those_who_may_read_the_draft_and_waits_for_their_answer()
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        using var writer = await NewsroomClient.CreateAsync(site, "writer", "sport");
        using var outsider = await NewsroomClient.CreateAsync(site, "editor", "politics");
        var article = new
        {
            headline = Secret,
            section = "Sport",
            body = new TestStory(site).Body,
        };
        var draft = await TestDraft.CreateAsync(site, new { article });
        await draft.PublishAsync();
        var path = $"/newsroom/api/drafts/{draft.Id}/comments";
        for (var count = 0; count < 2; count++)
        {
            await editor.PostJsonAsync(
                path,
                new { id = "one", text = $"@{writer.Name} @{outsider.Name} @{editor.Name} {Secret}" }
            );
            await site.SettleAsync();
        }

        var mail = Assert.Single(await site.ListMailAsync(writer));
        Assert.Equal($"{editor.Name} has mentioned you", mail.Subject);
        Assert.DoesNotContain(Secret, mail.TextBody);
        Assert.Empty(await site.ListMailAsync(outsider));
        Assert.Equal(outsider.Name, (await draft.SendAsync("GET"))["comments.0.unreached.0"]);
        Assert.Empty(await site.ListMailAsync(editor));
        Assert.Contains($"/newsroom/drafts/{draft.Id}", await writer.GetPageAsync("/newsroom?view=waiting"));

        await writer.PostJsonAsync(path, new { text = "Done" });
        Assert.DoesNotContain(draft.Id, await writer.GetPageAsync("/newsroom?view=waiting"));
    }

    private Task<TestDraft> PlanAsync(NewsroomClient person, DateTimeOffset deadline) =>
        TestDraft.CreateAsync(
            site,
            new
            {
                article = new { headline = Secret },
                assigneeId = person.Id,
                deadline,
            }
        );
}
