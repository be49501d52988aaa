using Broadsheet.Admin.FailedMessages;
using Broadsheet.Contracts;
using Broadsheet.Gateway.Cache;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Metrics;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Tests.Unit.Ingestion;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Hosting.Metrics;

/// <summary>
/// The platform's own metrics. Those that need a running site are tested by <c>MetricsTests</c> of the end-to-end
/// suite.
/// </summary>
public sealed class SiteMetricsTests
{
    private static readonly DateTimeOffset Now = new(2026, 5, 3, 8, 0, 0, TimeSpan.Zero);

    [Fact]
    public void Every_metric_has_a_unit_a_description_and_a_name_of_its_own()
    {
        Assert.All(PrometheusNames.Instruments, instrument =>
        {
            Assert.StartsWith("broadsheet.", instrument.Name);
            Assert.False(string.IsNullOrEmpty(instrument.Unit), $"{instrument.Name} has no unit.");
            Assert.EndsWith(".", instrument.Description);
        });
        Assert.Equal(
            PrometheusNames.Instruments.Count,
            PrometheusNames.Instruments.Select(instrument => instrument.Name).Distinct().Count()
        );
    }

    [Fact]
    public void A_backlog_is_recorded_with_its_size_and_the_age_of_the_oldest_article()
    {
        using var metrics = new MetricReader();
        SiteMetrics.RecordBacklog("test", new Backlog(3, Now.AddMinutes(-5)), Now);
        Assert.Equal(3, metrics.GetLatest(SiteMetrics.Articles, "state=test"));
        Assert.Equal(300, metrics.GetLatest(SiteMetrics.OldestArticleAge, "state=test"));
        SiteMetrics.RecordBacklog("test", new Backlog(0, null), Now);
        Assert.Equal(0, metrics.GetLatest(SiteMetrics.OldestArticleAge, "state=test"));
    }

    [Fact]
    public async Task Failed_messages_are_recorded_by_consumer_and_as_none_once_they_are_gone()
    {
        using var metrics = new MetricReader();
        await using var service = await IngestionFixture.StartAsync();
        var store = service.Services.GetRequiredService<IFailedMessageStore>();
        var measurement = service
            .Services.GetServices<Job>()
            .Single(job => job.Schedule.Name == "measure-failed-messages");
        var message = new FailedMessage
        {
            Id = "1",
            GroupId = "1",
            Consumer = "test-consumer",
            Exception = "Exception",
            Reason = "No.",
            FirstFailed = Now,
            LastFailed = Now,
            Content = new FailedMessageContent("{}", null),
        };
        await store.AddAsync(message, default);
        await measurement.RunAsync(default);
        Assert.Equal(1, metrics.GetLatest(SiteMetrics.FailedMessages, "consumer=test-consumer"));
        await store.RemoveAsync(message, default);
        await measurement.RunAsync(default);
        Assert.Equal(0, metrics.GetLatest(SiteMetrics.FailedMessages, "consumer=test-consumer"));
    }

    [Fact]
    public async Task An_article_whose_message_has_failed_does_not_count_as_waiting_for_Storage()
    {
        await using var service = await IngestionFixture.StartAsync();
        var failedMessages = service.Services.GetRequiredService<IFailedMessageStore>();
        var acceptances = service.Services.GetRequiredService<IAcceptanceStore>();
        var id = Guid.CreateVersion7(Now);
        await failedMessages.AddAsync(
            new FailedMessage
            {
                Id = "1",
                GroupId = "1",
                Consumer = "store-article",
                ReceiptId = id,
                Exception = "Exception",
                Reason = "No.",
                FirstFailed = Now,
                LastFailed = Now,
                Content = new FailedMessageContent("{}", null),
            },
            default
        );
        var order = new ArticleOrdered
        {
            ReceiptId = id,
            OrderedAt = Now,
            ArticleId = "abcdefgh23456789",
        };
        await acceptances.AddAsync(
            [
                new Acceptance
                {
                    Id = id,
                    ReceivedAt = Now,
                    Order = order,
                },
            ],
            default
        );
        Assert.Equal(1, (await acceptances.GetBacklogAsync(default)).Count);
        Assert.Equal(new Backlog(0, null), await AcceptanceBacklog.ReadAsync(acceptances, failedMessages, default));
    }

    [Fact]
    public void A_late_event_does_not_make_the_newest_article_older()
    {
        using var metrics = new MetricReader();
        SiteMetrics.RecordNewest("test", Now);
        SiteMetrics.RecordNewest("test", Now.AddHours(-1));
        Assert.Equal(Now.ToUnixTimeSeconds(), metrics.GetLatest(SiteMetrics.NewestArticleTime, "place=test"));
    }

    [Fact]
    public void The_id_of_an_acceptance_tells_when_it_was_made() =>
        Assert.Equal(Now, Acceptance.GetTime(Guid.CreateVersion7(Now)));

    [Fact]
    public void The_last_backup_is_the_newest_entry_of_its_folder()
    {
        var folder = Directory.CreateTempSubdirectory("broadsheet");
        try
        {
            Assert.Null(Telemetry.GetLastWriteTime(folder.FullName));
            File.WriteAllText(Path.Combine(folder.FullName, "old"), "");
            File.SetLastWriteTimeUtc(Path.Combine(folder.FullName, "old"), Now.UtcDateTime.AddDays(-1));
            File.WriteAllText(Path.Combine(folder.FullName, "new"), "");
            File.SetLastWriteTimeUtc(Path.Combine(folder.FullName, "new"), Now.UtcDateTime);
            Assert.Equal(Now, Telemetry.GetLastWriteTime(folder.FullName));
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    [Fact]
    public void Failed_polls_are_counted_by_reason()
    {
        using var metrics = new MetricReader();
        SourceMetrics.CountFailure(new Problem("x") { RemoteStatus = 418 });
        SourceMetrics.CountFailure(new Problem("x") { IsTooLarge = true });
        SourceMetrics.CountFailure(new Problem("x") { IsOverBudget = true });
        foreach (var reason in new[] { "418", "too_large", "too_slow" })
            Assert.True(metrics.GetSum(SiteMetrics.Polls, "error.type=" + reason) >= 1, reason);
    }

    [Fact]
    public void The_cache_tells_its_size_and_what_it_evicts()
    {
        using var metrics = new MetricReader();
        var evictions = metrics.GetSum(SiteMetrics.CacheEvictions, "reason=full");
        var store = new S3FifoStore(maxBytes: 100_000);
        for (var number = 0; number < 50; number++)
            store.Set(new CacheEntry($"/{number}", CreatePage(10_000), 0, 0));
        Assert.True(metrics.GetSum(SiteMetrics.CacheEvictions, "reason=full") >= evictions + 30);
        Assert.True(metrics.GetLatest(SiteMetrics.CacheSize) is not null);
    }

    private static RenderedPage CreatePage(int bytes)
    {
        using var response = new HttpResponseMessage();
        return new RenderedPage(response, new byte[bytes]);
    }
}
