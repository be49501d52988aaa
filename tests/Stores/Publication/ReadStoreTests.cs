using Broadsheet.Contracts;
using Broadsheet.Publication.Reads;
using Broadsheet.Site;
using Broadsheet.Stores;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Stores.Publication;

/// <summary>The reads per day, from the reports of several gateways.</summary>
public abstract class ReadStoreTests
{
    private static readonly DateOnly First = new(2026, 5, 3);
    private static readonly CancellationToken None = CancellationToken.None;

    private readonly FakeTimeProvider time = new(new DateTimeOffset(2026, 5, 3, 12, 0, 0, TimeSpan.Zero));

    private ReadStore Store => field ??= new(Open(), Options.Create(new SiteOptions()), time);

    private protected abstract DocumentCollection<ReadDay> Open();

    [Fact]
    public async Task Reports_of_three_gateways_add_up_although_they_come_twice_and_in_any_order()
    {
        var reports =
            from gateway in Enumerable.Range(1, 3)
            from round in Enumerable.Range(1, 5)
            from copy in Enumerable.Range(0, 2)
            select (Gateway: $"g{gateway}", Reads: Report(First, ("ferry", round * gateway), ("market", round)));
        var store = Store;
        await Task.WhenAll(reports.Shuffle().Select(one => store.RecordAsync(one.Gateway, one.Reads, None)));

        var day = Assert.Single(await store.ListAsync(First, First, None));
        Assert.Equal((45, 30, 15), (day.Count(), day.Count("ferry"), day.Count("market")));
    }

    [Fact]
    public async Task An_ended_day_keeps_its_total_and_its_most_read_and_counts_no_report_again()
    {
        var many = Enumerable.Range(0, DailyReads.MaxArticles).ToList();
        var (one, other) = (
            Report(First, [.. many.Select(number => ($"a{number}", 2))]),
            Report(First, [("a7", 5), .. many.Skip(1).Select(number => ($"b{number}", 1))])
        );
        await Store.RecordAsync("one", one, None);
        time.Advance(TimeSpan.FromDays(10));
        // Ingestion was down meanwhile, so this report is late.
        await Store.RecordAsync("other", other, None);
        await Store.RecordAsync("one", Report(First.AddDays(10), ("a7", 1)), None);
        await Store.RecordAsync("other", other, None);

        var day = Assert.Single(await Store.ListAsync(First, First, None));
        Assert.Equal((one.Total + other.Total, 7), (day.Count(), day.Count("a7")));
        Assert.Equal(DailyReads.MaxArticles, Assert.Single(day.Shares).Articles.Count);
    }

    [Fact]
    public async Task Old_days_are_deleted_but_not_because_a_gateway_has_a_wrong_clock()
    {
        await Store.RecordAsync("one", Report(First, ("ferry", 1)), None);
        await Store.RecordAsync("wrong", Report(First.AddYears(5), ("ferry", 1)), None);
        Assert.False(Assert.Single(await Store.ListAsync(First, First, None)).IsClosed);

        time.Advance(TimeSpan.FromDays(ReadStore.KeptDays + 1));
        await Store.RecordAsync("one", Report(Store.Today, ("ferry", 1)), None);
        Assert.Equal(ReadDay.GetId(Store.Today), Assert.Single(await Store.ListAsync(First, Store.Today, None)).Id);
    }

    [Fact]
    public async Task A_restore_adds_the_gateways_of_the_backup_and_counts_none_twice()
    {
        await Store.RecordAsync("one", Report(First, ("ferry", 4)), None);
        var backup = (await Store.ListAsync(First, First, None))[0];
        await Store.RecordAsync("one", Report(First, ("ferry", 6)), None);
        var later = (await Store.ListAsync(First, First, None))[0];
        var elsewhere = new ReadDay { Id = backup.Id }.Apply(new("other", 1, []));

        var merge = ReadDay.Schema.Merge!;
        Assert.Equal(6, merge(later, backup).Count());
        Assert.Equal(6, merge(later.Close(), backup).Count());
        Assert.Equal(6, merge(backup, later.Close()).Count());
        Assert.Equal(5, merge(elsewhere, backup).Count());
    }

    [Fact]
    public async Task The_last_hour_is_the_growth_of_each_gateways_reports_also_across_midnight()
    {
        time.Advance(TimeSpan.FromHours(10.5));
        await RecordAsync("one", First, ("ferry", 500));
        time.Advance(TimeSpan.FromMinutes(80));
        await RecordAsync("one", First, ("ferry", 502), ("count", 30));
        await RecordAsync("one", First, ("ferry", 502), ("count", 30));
        await RecordAsync("other", First, ("count", 4));
        time.Advance(TimeSpan.FromMinutes(20));
        await RecordAsync("one", First.AddDays(1), ("count", 6));

        Assert.Equal([("count", 40L), ("ferry", 2L)], ReadDay.Rank(await Store.ListLastHourAsync(None)));
        time.Advance(TimeSpan.FromMinutes(45));
        Assert.Equal([("count", 6L)], ReadDay.Rank(await Store.ListLastHourAsync(None)));

        Task RecordAsync(string gateway, DateOnly day, params (string, int)[] articles) =>
            Store.RecordAsync(gateway, Report(day, articles), None, time.GetUtcNow());
    }

    private static DailyReads Report(DateOnly day, params (string Id, int Reads)[] articles) =>
        new()
        {
            Day = day,
            Total = articles.Sum(article => article.Reads),
            Requests = articles.ToDictionary(article => article.Id, article => (long)article.Reads),
        };

    /// <inheritdoc />
    public sealed class OnSqlite : ReadStoreTests, IDisposable
    {
        private readonly TemporaryFolder folder = new();
        private readonly SqliteDatabase sqlite;

        public OnSqlite() => sqlite = new(folder.GetFilePath("test.db"), "SELECT 1");

        private protected override DocumentCollection<ReadDay> Open() =>
            new SqliteDocumentCollection<ReadDay>(sqlite, ReadDay.Schema);

        public void Dispose()
        {
            sqlite.Dispose();
            folder.Dispose();
        }
    }

    /// <inheritdoc />
    [Trait("level", "all")]
    public sealed class OnMongo : ReadStoreTests, IAsyncDisposable
    {
        private readonly TemporaryDatabase temporary = new();

        private protected override DocumentCollection<ReadDay> Open() =>
            new MongoDocumentCollection<ReadDay>(temporary.Database, ReadDay.Schema);

        public ValueTask DisposeAsync() => temporary.DisposeAsync();
    }
}
