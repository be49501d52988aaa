using Broadsheet.Audience.Desk;
using Broadsheet.Audience.Sendings;
using Broadsheet.Stores;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Audience;

/// <summary>Pages of a large site read stored totals.</summary>
public sealed class TotalsJobTests
{
    [Fact]
    public async Task A_large_site_is_counted_after_changes_and_when_its_totals_are_old_but_not_for_a_page()
    {
        var folder = Directory.CreateTempSubdirectory();
        var time = new FakeTimeProvider();
        using (var sqlite = new SqliteDatabase(Path.Combine(folder.FullName, "test.db"), ""))
        {
            var job = new Counter(new SqliteDocumentCollection<Marker>(sqlite, Marker.Schema), time);
            foreach (var records in new[] { 1, 2, 1_000 })
            {
                job.Records = records;
                Assert.Equal(records, await job.ReadAsync(default));
            }

            job.Records = 1_001;
            await job.RunAsync(default);
            Assert.Equal(1_000, await job.ReadAsync(default));
            job.OwnWrites++;
            await job.RunAsync(default);
            Assert.Equal(1_001, await job.ReadAsync(default));

            job.Records = 1_002;
            time.Advance(TimeSpan.FromMinutes(11));
            Assert.Equal(1_001, await job.ReadAsync(default));
            await job.RunAsync(default);
            Assert.Equal(1_002, await job.ReadAsync(default));

            job.Records = 1_003;
            job.Newsletters = "morning";
            await job.RunAsync(default);
            Assert.Equal(1_003, await job.ReadAsync(default));
        }
        folder.Delete(recursive: true);
    }

    private sealed class Counter(DocumentCollection<Marker> markers, TimeProvider time)
        : TotalsJob<long>("test", markers, time)
    {
        public long Records { get; set; }

        public long OwnWrites { get; set; }

        public string Newsletters { get; set; } = "";

        protected override long Writes => OwnWrites;

        protected override string Scope => Newsletters;

        protected override Task<(long Totals, long Records)> CountAsync(
            DateTimeOffset now,
            CancellationToken cancellation
        ) => Task.FromResult((Records, Records));
    }
}
