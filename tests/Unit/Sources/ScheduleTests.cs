using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Formats.Articles;
using Broadsheet.Ingestion.Intake;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Ingestion.Sources.Polling;
using Xunit;

namespace Broadsheet.Tests.Unit.Sources;

/// <summary>The time of a source's next poll.</summary>
public sealed class ScheduleTests
{
    private static readonly DateTimeOffset Noon = new(2026, 5, 3, 12, 0, 0, TimeSpan.Zero);
    private readonly IngestionOptions options = new();

    private static FeedSource CreateSource(double? perDay = null, int? everyMinutes = null) =>
        new()
        {
            Id = "a",
            Name = "A",
            Address = "https://a.example/",
            PollEvery = everyMinutes is { } every ? TimeSpan.FromMinutes(every) : null,
            State = new SourceState { ItemsPerDay = perDay },
        };

    [Theory]
    [InlineData(null, 15)]
    [InlineData(0.0, 1440)]
    [InlineData(1.0, 360)]
    [InlineData(24.0, 15)]
    [InlineData(100.0, 5)]
    [InlineData(100_000.0, 5)]
    public void The_polling_interval_follows_the_publishing_rate_within_limits(double? perDay, int minutes) =>
        Assert.Equal(
            minutes,
            Schedule.AfterSuccess(CreateSource(perDay), null, null, pushed: false, options).TotalMinutes,
            0.01
        );

    [Fact]
    public void A_source_can_lengthen_its_polling_interval_up_to_a_day_but_not_shorten_it()
    {
        Assert.Equal(
            60,
            Schedule.AfterSuccess(CreateSource(24), TimeSpan.FromMinutes(60), null, false, options).TotalMinutes
        );
        Assert.Equal(
            15,
            Schedule.AfterSuccess(CreateSource(24), TimeSpan.FromMinutes(1), null, false, options).TotalMinutes
        );
        Assert.Equal(
            1440,
            Schedule.AfterSuccess(CreateSource(24), TimeSpan.FromDays(30), null, false, options).TotalMinutes
        );
        // A cache time of a year is ignored.
        Assert.Equal(
            60,
            Schedule.AfterSuccess(CreateSource(24), null, TimeSpan.FromDays(365), false, options).TotalMinutes
        );
        Assert.Equal(360, Schedule.AfterSuccess(CreateSource(24), null, null, pushed: true, options).TotalMinutes);
        Assert.Equal(
            2,
            Schedule
                .AfterSuccess(CreateSource(24, everyMinutes: 2), TimeSpan.FromDays(1), null, pushed: true, options)
                .TotalMinutes
        );
    }

    [Fact]
    public void A_failing_source_is_polled_less_often_and_then_paused()
    {
        var pauses = Enumerable
            .Range(1, 10)
            .Select(failures =>
                Schedule.AfterFailure(CreateSource(), failures, new Problem("x"), options)?.TotalMinutes
            )
            .ToList();
        Assert.Equal([15, 30, 60, 120, 240, 480, 960, 1440, 1440, null], pauses);
        Assert.Null(Schedule.AfterFailure(CreateSource(), 1, new Problem("x") { RemoteStatus = 410 }, options));
    }

    [Fact]
    public void Retry_After_is_honoured_for_at_most_a_day()
    {
        Assert.Equal(
            120,
            Schedule
                .AfterFailure(
                    CreateSource(),
                    1,
                    new Problem("x") { RemoteStatus = 429, RetryAfter = TimeSpan.FromHours(2) },
                    options
                )!
                .Value.TotalMinutes
        );
        Assert.Equal(
            15,
            Schedule
                .AfterFailure(
                    CreateSource(),
                    1,
                    new Problem("x") { RemoteStatus = 429, RetryAfter = TimeSpan.FromSeconds(-5) },
                    options
                )!
                .Value.TotalMinutes
        );
        Assert.Equal(
            30 * 1440,
            Schedule
                .AfterFailure(
                    CreateSource(),
                    1,
                    new Problem("x") { RemoteStatus = 429, RetryAfter = TimeSpan.FromDays(400) },
                    options
                )!
                .Value.TotalMinutes
        );
    }

    [Fact]
    public void The_publishing_rate_starts_from_item_dates_and_follows_later_polls()
    {
        var dates = Enumerable.Range(0, 20).Select(hours => Noon.AddHours(-hours * 12)).ToList();
        var first = Schedule.EstimateItemsPerDay(null, null, 20, dates, Noon);
        Assert.InRange(first!.Value, 2, 2.2);
        // Ten days of silence.
        var quiet = first;
        for (var day = 0; day < 10; day++)
            quiet = Schedule.EstimateItemsPerDay(quiet, TimeSpan.FromDays(1), 0, [], Noon);
        Assert.InRange(quiet!.Value, 0.01, 0.2);
        // A busy week.
        var busy = quiet;
        for (var hour = 0; hour < 7 * 24; hour++)
            busy = Schedule.EstimateItemsPerDay(busy, TimeSpan.FromHours(1), 2, [], Noon);
        Assert.InRange(busy!.Value, 40, 50);
        Assert.Null(Schedule.EstimateItemsPerDay(null, null, 3, [], Noon));
        Assert.Equal(0, Schedule.EstimateItemsPerDay(null, null, 0, [Noon.AddYears(-2)], Noon));
    }

    [Fact]
    public void A_host_at_its_poll_limit_counts_as_busy()
    {
        var hosts = new HostThrottle(2, new Microsoft.Extensions.Time.Testing.FakeTimeProvider(Noon));
        hosts.BeginRequest("a.example");
        Assert.Empty(hosts.ListBusy());
        hosts.BeginRequest("a.example");
        Assert.Equal(["a.example"], hosts.ListBusy());
        Assert.True(hosts.EndRequest("a.example"));
        Assert.False(hosts.EndRequest("a.example"));
        Assert.Empty(hosts.ListBusy());
    }

    [Fact]
    public void A_requested_pause_holds_for_one_server_and_not_for_others_of_the_same_host()
    {
        var time = new Microsoft.Extensions.Time.Testing.FakeTimeProvider(Noon);
        var hosts = new HostThrottle(2, time);
        hosts.PauseUntil(new Uri("http://b.example/feed"), Noon.AddMinutes(5));
        hosts.PauseUntil(new Uri("http://B.example:80/other"), Noon.AddMinutes(1));
        Assert.Equal(Noon.AddMinutes(5), hosts.FindPauseEnd(new Uri("http://b.example/other")));
        Assert.Null(hosts.FindPauseEnd(new Uri("https://b.example/feed")));
        Assert.Null(hosts.FindPauseEnd(new Uri("http://b.example:8080/feed")));
        time.Advance(TimeSpan.FromMinutes(5));
        Assert.Null(hosts.FindPauseEnd(new Uri("http://b.example/feed")));
    }

    [Fact]
    public void A_rule_puts_items_of_a_topic_or_a_path_into_a_section()
    {
        SectionRule[] rules = [new("/sport/", ["Sport"]), new("Elections", ["News", "Politics"])];
        var feed = new Uri("https://a.example/feed.xml");
        Assert.Equal(
            ["Sport"],
            SectionRule.FindSection(rules, new ArticleDraft { Address = "/Sport/1", Topics = ["elections"] }, feed)
        );
        Assert.Equal(
            ["News", "Politics"],
            SectionRule.FindSection(rules, new ArticleDraft { Address = "/sports", Topics = ["elections"] }, feed)
        );
        Assert.Equal(
            ["News", "Politics"],
            SectionRule.FindSection(rules, new ArticleDraft { Section = ["ELECTIONS"] }, feed)
        );
        Assert.Null(SectionRule.FindSection(rules, new ArticleDraft { Topics = ["weather"] }, feed));
    }
}
