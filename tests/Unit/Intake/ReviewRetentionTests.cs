using Broadsheet.Hosting.Metrics;
using Broadsheet.Ingestion;
using Broadsheet.Ingestion.Intake;
using Broadsheet.Ingestion.Intake.Review;
using Broadsheet.Search.Queries;
using Broadsheet.Stores.Documents;
using Broadsheet.Tests.Unit.Hosting.Metrics;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Intake;

/// <summary>Retention and metrics of the review queue. Runs alone, because all services share the gauges.</summary>
[Collection("measuring")]
public sealed class ReviewRetentionTests : IDisposable
{
    private static readonly TimeSpan Retention = TimeSpan.FromDays(3);
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet").FullName;
    private readonly FakeTimeProvider time = new(new DateTimeOffset(2026, 5, 3, 8, 0, 0, TimeSpan.Zero));
    private readonly IngestionDatabase file;
    private readonly SqliteDocumentCollection<ReviewItem> reviews;
    private readonly ReviewRetention retention;

    public ReviewRetentionTests()
    {
        file = new IngestionDatabase(Path.Combine(folder, "ingestion.db"));
        reviews = new(file.Sqlite, ReviewItem.Schema);
        retention = new(
            reviews,
            Options.Create(new IngestionOptions { ReviewRetention = Retention }),
            time,
            NullLogger<ReviewRetention>.Instance
        );
    }

    public void Dispose()
    {
        file.Dispose();
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task A_waiting_item_is_rejected_after_the_retention_and_deleted_after_the_same_time_again()
    {
        await AddAsync("item", ReviewItem.Waiting);
        Assert.Equal(ReviewItem.Waiting, (await ExpireAfterAsync(Retention - Second))?.State);

        var rejected = await ExpireAfterAsync(2 * Second);
        Assert.Equal((ReviewItem.Rejected, "Nobody decided in time."), (rejected?.State, rejected?.Decision));

        Assert.NotNull(await ExpireAfterAsync(Retention - Second));
        Assert.Null(await ExpireAfterAsync(2 * Second));
    }

    [Theory]
    [InlineData(ReviewItem.Released)]
    [InlineData(ReviewItem.Rejected)]
    public async Task A_decided_item_is_deleted_after_the_retention(string state)
    {
        await AddAsync("item", state);
        Assert.Equal(state, (await ExpireAfterAsync(Retention - Second))?.State);
        Assert.Null(await ExpireAfterAsync(2 * Second));
    }

    [Fact]
    public async Task A_release_time_is_kept_until_it_has_come()
    {
        await AddAsync("item", ReviewItem.Released, time.GetUtcNow() + 5 * Retention);
        Assert.NotNull(await ExpireAfterAsync(5 * Retention - Second));
        Assert.Null(await ExpireAfterAsync(2 * Second));
    }

    [Fact]
    public async Task The_metrics_count_only_waiting_items_and_give_the_age_of_the_oldest()
    {
        using var metrics = new MetricReader();
        await AddAsync("rejected", ReviewItem.Rejected);
        await AddAsync("released", ReviewItem.Released);
        time.Advance(TimeSpan.FromHours(1));
        Assert.Equal((0, 0), await MeasureAsync(metrics));

        await AddAsync("older", ReviewItem.Waiting);
        time.Advance(60 * Second);
        await AddAsync("newer", ReviewItem.Waiting);
        time.Advance(30 * Second);
        Assert.Equal((2, 90), await MeasureAsync(metrics));
    }

    private async Task<(double?, double?)> MeasureAsync(MetricReader metrics)
    {
        await retention.RecordMetricsAsync(CancellationToken.None);
        return (metrics.GetLatest(SiteMetrics.ReviewItems), metrics.GetLatest(SiteMetrics.OldestReviewAge));
    }

    private Task AddAsync(string id, string state, DateTimeOffset? releaseAt = null) =>
        reviews.SetAsync(
            new()
            {
                Id = id,
                Tag = "tag",
                State = state,
                Since = time.GetUtcNow(),
                ReleaseAt = releaseAt,
            },
            CancellationToken.None
        );

    private async Task<ReviewItem?> ExpireAfterAsync(TimeSpan duration)
    {
        time.Advance(duration);
        await retention.ExpireAsync(CancellationToken.None);
        return await reviews.FindAsync("item", CancellationToken.None);
    }
}
