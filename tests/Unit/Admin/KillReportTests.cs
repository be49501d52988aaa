using Broadsheet.Admin.Removals;
using Broadsheet.Contracts;
using Broadsheet.Tests.Unit.Rendering;
using Xunit;

namespace Broadsheet.Tests.Unit.Admin;

/// <summary>The targets that keep a kill from being complete. Times are seconds after the kill.</summary>
public sealed class KillReportTests
{
    private static readonly ArticleState Killed = new()
    {
        Article = ArticleSamples.Plain() with { Version = 2, Kill = new() },
        Stored = At(0),
        State = "killed",
    };

    private readonly List<ArticleRemoved> receipts = [];
    private readonly List<ProcessReported> processes = [];

    public KillReportTests() => Confirm("hub", 1);

    [Theory]
    [InlineData(-5, 20, "gateway waiting")]
    [InlineData(-5, 170, "gateway down")]
    [InlineData(-5, 175, "")]
    [InlineData(-3_600, 5, "gateway down")]
    [InlineData(-3_600, 6, "")]
    [InlineData(3_600, 3_601, "gateway waiting")]
    public void A_silent_process_counts_once_it_cannot_serve_the_article(int reported, int now, string open)
    {
        Report("gateway", reported);
        Assert.Equal(open, FindOpen(now));
    }

    [Fact]
    public void A_new_gateway_has_nothing_to_confirm_but_a_restarted_search_has()
    {
        Report("gateway", 20, started: 10);
        Report("search", 20, started: 10);
        Assert.Equal("search waiting", FindOpen(20));
    }

    [Fact]
    public void The_CDN_needs_a_purge_after_a_lost_gateway_has_stopped_serving()
    {
        Report("gateway", 0);
        Report("cdn", 0);
        Confirm("cdn", 2);
        Assert.Equal("cdn waiting", FindOpen(200));
        Confirm("cdn", 190);
        Assert.Equal("", FindOpen(200));
        Assert.Equal("cdn waiting", FindOpen(200, isPurging: true));
    }

    [Fact]
    public void The_hub_is_awaited_and_a_CDN_that_is_no_longer_configured_is_not()
    {
        receipts.Clear();
        Report("cdn", -3_600);
        Report("gateway", 20, started: 10);
        Assert.Equal("hub waiting", FindOpen(20));
    }

    [Fact]
    public void An_article_that_was_never_public_is_gone_at_once()
    {
        Report("gateway", 0);
        Assert.True(
            KillTracker.Create(Killed with { WasPublic = false }, null, [], processes, false, At(0)).IsComplete
        );
    }

    private static DateTimeOffset At(int seconds) => ArticleSamples.Noon.AddSeconds(seconds);

    private void Report(string service, int at, int started = -9_000) =>
        processes.Add(
            new()
            {
                Service = service,
                Process = "pod",
                StartedAt = At(started),
                ReportedAt = At(at),
                MaxLag = TimeSpan.FromSeconds(5),
            }
        );

    private void Confirm(string service, int at) =>
        receipts.Add(
            new()
            {
                ArticleId = Killed.Article.Id,
                Version = 2,
                Service = service,
                Process = "pod",
                RemovedAt = At(at),
            }
        );

    private string FindOpen(int now, bool isPurging = false) =>
        string.Join(
            ", ",
            KillTracker
                .Create(Killed, At(1), receipts, processes, isPurging, At(now))
                .Targets.Where(target => target.State != "done")
                .Select(target => $"{target.Service} {target.State}")
        );
}
