using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Newsletters.TestNewsletter;

namespace Broadsheet.Tests.EndToEnd.Newsletters;

/// <summary>Digests send themselves, but never after a restore.</summary>
public sealed class DigestTests(MailSite site) : MailTestBase(site)
{
    [Fact, Trait("level", "quick")]
    public async Task A_daily_digest_has_each_public_story_once_in_the_readers_sections_and_is_never_empty()
    {
        var due = await CreateDigestAsync();
        await Letter.AddReadersAsync("all", "sport");
        var (news, killed) = (await Letter.PublishAsync(), await Letter.PublishAsync());
        var held = await Letter.PublishAsync(new { embargo = Site.Now.AddDays(300) });
        await killed.SendAsync("POST /kill", new { reason = "Wrong" });

        await Site.AdvancePastAsync(due.AddMinutes(1));
        var first = Assert.Single(ListMails("all"));
        Assert.Contains(news.Marker, first.TextBody);
        Assert.All([killed, held], story => Assert.DoesNotContain(story.Marker, first.TextBody + first.HtmlBody));

        await Visitor.SendFormAsync(
            FindLink(ListMails("sport")[0], "manage"),
            ("newsletter", Letter.Id),
            ("section", "sport")
        );
        var (match, vote) = (
            await Letter.PublishAsync(new { section = "Sport / Rowing" }),
            await Letter.PublishAsync()
        );
        await Site.AdvancePastAsync(due.AddDays(1).AddMinutes(1));
        Assert.Equal(
            [false, true, true],
            new[] { news, match, vote }.Select(story => ListMails("all")[1].TextBody!.Contains(story.Marker))
        );
        Assert.Equal(
            [true, false],
            new[] { match, vote }.Select(story => ListMails("sport")[1].TextBody!.Contains(story.Marker))
        );
        await vote.SendAsync("POST /kill", new { reason = "Wrong" });
        await Site.SettleAsync();
        Assert.Equal("1", (await vote.SendAsync("GET /kill"))["sent.mails"]);
        var issue = await Site.GetTextAsync($"/_account/issue?id=digest-{due.AddDays(1):yyyyMMdd}-{Letter.Id}");
        Assert.Equal((true, false), (issue.Contains(match.Marker), issue.Contains(vote.Marker)));

        await Site.AdvancePastAsync(due.AddDays(2).AddMinutes(1));
        Assert.Equal(4, Mails.Count);
    }

    [Fact]
    public async Task A_restored_site_sends_nothing_until_it_is_released_and_keeps_who_has_left()
    {
        var due = await CreateDigestAsync();
        await Letter.AddReadersAsync("stays", "leaves", "erased");
        await Letter.SendAsync();
        var later = await Letter.PublishAsync();
        await Letter.OrderAsync(later, ("time", due.AddMinutes(-30).ToString("O")));
        var (folder, leaves, erased) = (
            Path.Combine(Site.Folder, Letter.Id),
            ListMails("leaves")[0],
            ListMails("erased")[0]
        );
        Assert.Equal(0, (await CommandLine.RunAsync(Site, "backup", folder)).ExitCode);
        await using var copy = new MailSite();
        await copy.InitializeAsync();
        copy.SkipTime(Site.Now - copy.Now + TimeSpan.FromSeconds(1));

        Assert.Equal(0, (await CommandLine.RunAsync(copy, "restore", folder)).ExitCode);
        using var desk = await NewsroomClient.CreateAsync(copy, "administrator");
        Assert.Equal(200, (await desk.SendFormAsync(FindLink(leaves, "unsubscribe"))).Status);
        Assert.Equal(200, (await desk.SendFormAsync(FindLink(erased, "manage").Replace("manage", "erase"))).Status);
        Assert.Equal(0, (await CommandLine.RunAsync(copy, "restore", folder, "--continue")).ExitCode);
        await copy.AdvanceAsync(TimeSpan.FromMinutes(1));
        await Letter.PublishAsync();
        await new TestStory(copy).PostAsync();
        await copy.AdvancePastAsync(due.AddMinutes(1));

        Assert.Empty(copy.Relay.Messages);
        Assert.Contains("on hold after a restore", (await CommandLine.RunAsync(copy, "doctor")).Output);
        await desk.SubmitAsync(Url + "/release");
        await desk.SubmitAsync($"{Url}/sendings/article-{later.Id}-{Letter.Id}/Resume");
        await copy.SettleAsync();
        Assert.Equal(Letter.GetAddress("stays"), Assert.Single(copy.Relay.Messages).To.ToString());
        Assert.DoesNotContain(Letter.GetAddress("erased"), await desk.GetPageAsync(Url + "/readers/csv"));
    }

    [Fact]
    public async Task A_digest_has_stories_that_arrived_late_and_those_of_a_small_section_on_a_busy_day()
    {
        var due = await CreateDigestAsync();
        await Letter.AddReadersAsync("culture");
        await Letter.SendAsync();
        await Visitor.SendFormAsync(FindLink(Mails[0], "manage"), ("newsletter", Letter.Id), ("section", "culture"));
        var late = await PublishAsync(hoursAgo: 30);
        var stale = await PublishAsync(hoursAgo: 24 * 20);
        for (var number = 0; number < 60; number++)
            await new TestStory(Site).PostAsync(new { section = number % 2 == 0 ? "News" : "Sport" });
        await Site.SettleAsync();
        await Site.AdvancePastAsync(due.AddMinutes(1));
        var next = await PublishAsync(hoursAgo: 5);
        await Site.AdvancePastAsync(due.AddDays(1).AddMinutes(1));

        Assert.Equal(
            [late, next],
            Mails[1..]
                .Select(mail => new[] { late, stale, next }.Single(story => mail.TextBody!.Contains(story.Marker)))
        );
        Assert.Contains("with this article: 1.", await Letter.Desk.GetPageAsync($"/newsroom/articles/{late.Id}"));

        Task<TestStory> PublishAsync(int hoursAgo) =>
            Letter.PublishAsync(new { section = "Culture", firstPublished = Site.Now.AddHours(-hoursAgo) });
    }

    // Returns the time of the first digest, in two to three hours.
    private async Task<DateTimeOffset> CreateDigestAsync()
    {
        var later = Site.Now.AddHours(3);
        await ReplaceNewsletterAsync(new { digest = "Daily", hour = later.Hour });
        await Site.AdvanceAsync(TimeSpan.FromMinutes(1));
        return new(later.Date.AddHours(later.Hour), TimeSpan.Zero);
    }
}
