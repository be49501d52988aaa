using System.Globalization;
using Broadsheet.Tests.EndToEnd.Desk;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Planning;

/// <summary>
/// Random weeks of a desk around a change of the clocks. After each step, every story is in the calendar once, where
/// the model has it. Readers get it at that time and with that date, and never because of its plan.
/// </summary>
public sealed class CalendarModelTests(ITestOutputHelper output)
{
    private const int StepsPerDay = 14;
    private const int Days = 5;

    private static readonly string[] Zones = ["Europe/Berlin", "Europe/London", "Pacific/Auckland", "America/Bogota"];
    private static readonly TimeOnly[] Clocks = [new(0, 15), new(6, 0), new(12, 30), new(23, 45)];

    private readonly List<Story> stories = [];
    private readonly HashSet<string> seen = [];
    private TimeZoneInfo zone = null!;
    private OneProcessSite site = null!;
    private NewsroomClient editor = null!;
    private TestCalendar calendar = null!;
    private Random random = null!;
    private DateOnly first;

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Nothing_appears_at_another_time_than_the_calendar_showed(int seed)
    {
        await using var own = new OneProcessSite();
        await own.InitializeAsync();
        site = own;
        random = new(seed);
        await SetZoneAsync(Zones[0]);
        var change = new DateTimeOffset(site.Now.UtcDateTime.Date.AddDays(4), TimeSpan.Zero);
        // Odd seeds meet the change in spring, and even ones that in autumn.
        var shift = TimeSpan.FromHours(seed % 2 == 1 ? 1 : -1);
        while (zone.GetUtcOffset(change.AddDays(1)) - zone.GetUtcOffset(change) != shift)
            change = change.AddDays(1);
        await site.AdvancePastAsync(change.AddDays(-3).AddMinutes(7));
        using var person = await NewsroomClient.CreateAsync(site);
        editor = person;
        calendar = new(editor);
        first = GetDay(site.Now).AddDays(-2);

        for (var step = 1; step <= Days * StepsPerDay; step++)
        {
            if (step % StepsPerDay == 0)
                await PassDayAsync(changesZone: step >= 3 * StepsPerDay);
            else
                await ActAsync();
            await site.SettleAsync();
            await CheckAsync();
        }

        string[] steps = ["save", "schedule", "move planned", "move scheduled", "unschedule", "publish", "come out"];
        Assert.Empty(steps.Except(seen));
    }

    private async Task ActAsync()
    {
        var open = stories.FindAll(story => !story.IsOut);
        var day = GetDay(site.Now).AddDays(random.Next(-1, 6));
        if (open.Count < 3)
        {
            var title = $"Story {stories.Count}.";
            stories.Add(new(title, new(site, await calendar.AddAsync(title, day))) { PlannedDay = day });
            await SaveAsync(stories[^1]);
            return;
        }
        var chosen = open[random.Next(open.Count)];
        await (
            random.Next(10) switch
            {
                0 => SaveAsync(chosen),
                1 or 2 or 3 => ScheduleAsync(chosen, ToTime(day, Clocks[random.Next(Clocks.Length)])),
                4 or 5 or 6 => MoveAsync(chosen, day),
                _ when chosen.Time is not null => UnscheduleAsync(chosen),
                _ => PublishAsync(chosen),
            }
        );
    }

    private async Task SaveAsync(Story story)
    {
        Note("save", story);
        await story.Draft.EditAsync("body", new TestStory(site).Body);
    }

    private async Task ScheduleAsync(Story story, DateTimeOffset time)
    {
        Note("schedule", story, time);
        var report = await story.Draft.SendAsync("POST /publish", new { time, overwrites = true });
        Assert.True(report.Status == (time > site.Now ? 200 : 400), report.Text);
        if (report.Status != 200)
            return;
        story.ArticleId = report["articleId"];
        story.Time = time;
    }

    private async Task MoveAsync(Story story, DateOnly day)
    {
        Note(story.Time is null ? "move planned" : "move scheduled", story, day);
        var (status, page) = await calendar.MoveAsync(story.Key, day);
        if (story.Time is not { } time)
        {
            Assert.True(status == 302, page);
            story.PlannedDay = day;
            return;
        }
        var moved = ToTime(day, TimeOnly.FromDateTime(TimeZoneInfo.ConvertTime(time, zone).DateTime));
        Assert.Equal(moved > site.Now ? 302 : 400, status);
        story.Time = status == 302 ? moved : time;
        // A calendar that is out of date still shows the story as planned.
        var (staleStatus, _) = await calendar.MoveAsync("draft:" + story.Draft.Id, story.PlannedDay.AddDays(1));
        Assert.Equal(409, staleStatus);
    }

    private async Task UnscheduleAsync(Story story)
    {
        Note("unschedule", story);
        await editor.PostJsonAsync($"/newsroom/api/drafts/{story.Draft.Id}/unschedule");
        story.Time = null;
    }

    private async Task PublishAsync(Story story)
    {
        Note("publish", story);
        var began = site.Now.AddSeconds(-1);
        story.ArticleId = (await story.Draft.PublishAsync(new { liftsEmbargo = true, overwrites = true }))["articleId"];
        story.Time = await ReadDateAsync(story);
        story.IsOut = true;
        Assert.InRange(story.Time.Value, began, site.Now);
    }

    private async Task PassDayAsync(bool changesZone)
    {
        var end = site.Now.AddDays(1);
        foreach (
            var due in stories
                .Where(story => !story.IsOut && story.Time < end)
                .GroupBy(story => story.Time!.Value)
                .OrderBy(due => due.Key)
        )
        {
            await site.AdvancePastAsync(due.Key.AddMinutes(-2));
            await CheckAsync();
            await site.AdvancePastAsync(due.Key);
            foreach (var story in due)
            {
                Note("come out", story);
                story.IsOut = true;
            }
            await CheckAsync();
        }
        await site.AdvancePastAsync(end);
        if (changesZone)
            await SetZoneAsync(Zones[(Array.IndexOf(Zones, zone.Id) + 1) % Zones.Length]);
    }

    private async Task SetZoneAsync(string name)
    {
        zone = TimeZoneInfo.FindSystemTimeZoneById(name);
        output.WriteLine("zone " + zone.Id);
        Assert.Equal(
            200,
            (await ApiCall.SendAsync(site, "PATCH /api/site/settings", new { timeZone = zone.Id })).Status
        );
    }

    private async Task CheckAsync()
    {
        List<TestCalendar.Entry> entries =
        [
            .. await calendar.ListAsync(first, "Story"),
            .. await calendar.ListAsync(first.AddDays(7), "Story"),
        ];
        foreach (var story in stories)
        {
            var entry = Assert.Single(entries, one => one.Title == story.Title && one.Kind != "Change");
            story.Key = entry.Key;
            Assert.Equal(Describe(story), (entry.Kind, entry.Day, entry.Clock));
            if (story.ArticleId is { } id)
                Assert.True(story.IsOut == await site.GetArticlePageAsync(id) is not null, story.Title);
            // A story that returned to the schedule is dated by the moment at which Storage released it.
            if (story.IsOut)
                Assert.InRange(await ReadDateAsync(story), story.Time!.Value, story.Time.Value.AddSeconds(59));
        }
        var listed = await ApiCall.SendAsync(site, "GET /api/articles?state=published&limit=500");
        Assert.Null(listed[$"articles.{stories.Count(story => story.IsOut)}"]);
    }

    private (string Kind, DateOnly Day, string? Clock) Describe(Story story)
    {
        if (story.Time is not { } time)
            return ("Planned", story.PlannedDay, null);
        var clock = TimeZoneInfo.ConvertTime(time, zone).ToString("HH:mm", CultureInfo.InvariantCulture);
        return (story.IsOut ? "Published" : "Scheduled", GetDay(time), clock);
    }

    private async Task<DateTimeOffset> ReadDateAsync(Story story)
    {
        var article = await ApiCall.SendAsync(site, "GET /api/articles/" + story.ArticleId);
        return DateTimeOffset.Parse(article["article.firstPublished"]!, CultureInfo.InvariantCulture);
    }

    private DateOnly GetDay(DateTimeOffset time) =>
        DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(time, zone).DateTime);

    private DateTimeOffset ToTime(DateOnly day, TimeOnly clock)
    {
        var local = day.ToDateTime(clock);
        return new(
            local,
            zone.IsAmbiguousTime(local) ? zone.GetAmbiguousTimeOffsets(local).Max() : zone.GetUtcOffset(local)
        );
    }

    private void Note(string step, Story story, object? value = null)
    {
        seen.Add(step);
        output.WriteLine($"{site.Now:u} {step} {story.Title} {value}");
    }

    private sealed record Story(string Title, TestDraft Draft)
    {
        public DateOnly PlannedDay { get; set; }
        public DateTimeOffset? Time { get; set; }
        public bool IsOut { get; set; }
        public string? ArticleId { get; set; }
        public string Key { get; set; } = "";
    }
}
