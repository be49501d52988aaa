using System.Net;
using System.Text.Json.Nodes;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Logging;
using Broadsheet.Site;
using Broadsheet.Stores;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using MongoDB.Driver;
using Xunit;

namespace Broadsheet.Tests.Unit.Hosting;

/// <summary>
/// A full disk is logged before, while and after it happens. Articles are refused with 507, and pages are still served.
/// </summary>
public sealed class DiskSpaceMonitorTests
{
    private const long Megabyte = 1_000_000;
    private const long LargeDisk = 500_000 * Megabyte;

    private readonly FakeTimeProvider time = new();
    private readonly LogRecorder log = new();
    private readonly OutageLog outages;
    private long freeBytes = LargeDisk;

    public DiskSpaceMonitorTests() => outages = new OutageLog(time);

    [Fact]
    public void A_nearly_full_disk_is_logged_once_and_so_is_its_recovery()
    {
        var disk = CreateMonitor();
        CheckSpace(disk, 2_000, times: 3);
        Assert.Empty(log.Lines);
        CheckSpace(disk, 1_000, times: 3);
        Assert.Contains("nearly full", Assert.Single(log.Lines));
        Assert.Equal("The disk is nearly full.", disk.Warning);
        Assert.False(disk.IsFull);
        CheckSpace(disk, 2_000, times: 3);
        Assert.Equal(2, log.Lines.Count);
        Assert.Contains("enough space", log.Lines[^1]);
        Assert.Null(disk.Warning);
    }

    [Fact]
    public void A_full_disk_refuses_writes_until_there_is_room()
    {
        var disk = CreateMonitor();
        CheckSpace(disk, 40, times: 3);
        Assert.True(disk.IsFull);
        Assert.Throws<DiskFullException>(() => disk.RequireRoom(WritePriority.Normal));
        Assert.Equal(
            ["nearly full", "refused until there is room"],
            log.Lines.Select(line => line.Contains("nearly full") ? "nearly full" : "refused until there is room")
        );
        CheckSpace(disk, 3_000, times: 2);
        disk.RequireRoom(WritePriority.Normal);
        Assert.Equal(4, log.Lines.Count);
    }

    [Fact]
    public void Errors_about_a_full_disk_are_left_out_of_the_log()
    {
        const string Error = "SQLite Error 13: 'database or disk is full'.";
        var disk = CreateMonitor();
        Assert.False(outages.Absorbs(LogLevel.Error, Error, null));
        CheckSpace(disk, 40);
        Assert.True(outages.Absorbs(LogLevel.Error, Error, null));
        Assert.True(outages.Absorbs(LogLevel.Error, "Could not write", new DiskFullException()));
        Assert.False(outages.Absorbs(LogLevel.Error, "Could not read", null));
        CheckSpace(disk, 3_000);
        Assert.Contains("2 errors about it were left out", log.Lines[^1]);
    }

    [Fact]
    public void Free_space_that_fluctuates_around_the_limit_is_logged_once()
    {
        var disk = CreateMonitor();
        foreach (var megabytes in new[] { 1_000, 1_030, 1_000, 1_030 })
            CheckSpace(disk, megabytes);
        Assert.Single(log.Lines);
    }

    [Fact]
    public void A_write_that_fails_for_lack_of_space_marks_the_disk_full_for_ten_seconds()
    {
        var disk = CreateMonitor();
        disk.ReportFullDisk("database or disk is full");
        disk.ReportFullDisk("database or disk is full");
        Assert.True(disk.IsFull);
        Assert.Single(log.Lines);
        time.Advance(TimeSpan.FromSeconds(11));
        disk.CheckSpace();
        Assert.False(disk.IsFull);
        Assert.Equal(2, log.Lines.Count);
    }

    [Fact]
    public void The_limits_are_lower_on_a_small_disk()
    {
        var disk = CreateMonitor(total: 24 * Megabyte);
        freeBytes = 3 * Megabyte;
        disk.CheckSpace();
        Assert.Null(disk.Warning);
        freeBytes = 2 * Megabyte;
        disk.CheckSpace();
        Assert.Equal("The disk is nearly full.", disk.Warning);
        freeBytes = Megabyte / 3;
        disk.CheckSpace();
        Assert.True(disk.IsFull);
    }

    [Theory]
    [InlineData(210, "Bulk Normal Essential")]
    [InlineData(190, "Normal Essential")]
    [InlineData(0, "Essential")]
    public void Writes_stop_in_the_order_of_their_priority(long megabytes, string admitted)
    {
        freeBytes = megabytes * Megabyte;
        Assert.Equal(admitted, string.Join(' ', Enum.GetValues<WritePriority>().Where(CreateMonitor().HasRoom)));
    }

    [Fact]
    public void With_MongoDB_its_disk_stops_writes_and_the_data_folder_only_warns()
    {
        var disk = CreateMonitor();
        disk.HasDatabaseServer = true;
        freeBytes = 0;
        Assert.True(disk.HasRoom(WritePriority.Bulk));
        Assert.NotNull(disk.Warning);

        freeBytes = LargeDisk;
        disk.ReportDatabaseSpace(Megabyte, LargeDisk);
        Assert.False(disk.HasRoom(WritePriority.Normal));
    }

    [Fact]
    public void The_forecast_outlasts_restarts_and_ignores_one_import_and_one_cleanup()
    {
        using var data = new DataFolder(Directory.CreateTempSubdirectory("broadsheet-forecast-").FullName);
        var estimates = new List<long?>();
        foreach (var megabytes in new[] { 0, 100, 100, 90_000, -50_000, 100 })
        {
            time.Advance(TimeSpan.FromDays(1));
            freeBytes -= megabytes * Megabyte;
            var forecast = new DiskForecast(CreateMonitor(), data, time);
            forecast.Record(new Dictionary<string, long>());
            estimates.Add(forecast.ReadUsage()!.BytesPerDay / Megabyte);
        }
        Directory.Delete(data.Root, recursive: true);

        Assert.Equal([null, 100, 100, 100, 100, 100], estimates);
    }

    public static TheoryData<string, int> Failures =>
        new()
        {
            { "sqlite 13", 507 },
            { "sqlite 10", 503 },
            { "sqlite 5", 503 },
            { "file", 507 },
            { "nested", 507 },
            { "mongo connection", 503 },
            { "time", 503 },
            { "other", 500 },
        };

    [Theory]
    [MemberData(nameof(Failures))]
    public async Task A_store_failure_gets_its_status_and_an_explanation(string failure, int status)
    {
        await using var app = await StartAppAsync(failure);
        using var answer = await app.GetTestClient().PostAsync("/write", null);
        var body = await answer.Content.ReadAsStringAsync();
        Assert.Equal(status, (int)answer.StatusCode);
        Assert.Equal("application/problem+json", answer.Content.Headers.ContentType?.MediaType);
        Assert.InRange(JsonNode.Parse(body)!["detail"]!.GetValue<string>().Length, 40, 200);
        Assert.DoesNotContain("inner words", body);
    }

    [Fact]
    public async Task Readiness_reports_a_full_disk_as_degraded_and_stays_200()
    {
        await using var app = await StartAppAsync("sqlite 13", builder =>
            builder.Services.AddSingleton<TimeProvider>(time)
        );
        using var client = app.GetTestClient();
        Assert.Equal("healthy", await StatusAsync());
        using var refused = await client.PostAsync("/write", null);
        // The result of the last check is cached for a moment.
        time.Advance(TimeSpan.FromSeconds(2));
        Assert.Equal("degraded", await StatusAsync());

        async Task<string> StatusAsync()
        {
            using var answer = await client.GetAsync("/health/ready");
            Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
            var report = JsonNode.Parse(await answer.Content.ReadAsStringAsync())!;
            Assert.Equal(report["status"]!.GetValue<string>() == "degraded", report["warnings"]!["disk"] is not null);
            return report["status"]!.GetValue<string>();
        }
    }

    [Fact]
    public async Task Readiness_reveals_no_exception_message()
    {
        await using var app = await StartAppAsync("other", builder =>
            builder.AddReadiness("store", (_, _) => throw new InvalidOperationException("inner words"))
        );
        using var answer = await app.GetTestClient().GetAsync("/health/ready");
        var body = await answer.Content.ReadAsStringAsync();
        Assert.Equal(HttpStatusCode.ServiceUnavailable, answer.StatusCode);
        Assert.DoesNotContain("inner words", body);
        Assert.NotNull(JsonNode.Parse(body)!["missing"]!["store"]);
    }

    [Fact]
    public async Task A_SQLite_file_that_cannot_grow_fails_as_a_full_disk_and_recovers()
    {
        var folder = Directory.CreateTempSubdirectory("broadsheet-full-").FullName;
        try
        {
            using var file = new SqliteDatabase(
                Path.Combine(folder, "test.db"),
                "CREATE TABLE IF NOT EXISTS things (text TEXT NOT NULL)"
            );
            await file.WriteAsync(connection => connection.Execute("INSERT INTO things VALUES ('kept')"));
            await file.WriteAsync(connection => connection.Query(row => row.GetInt64(0), "PRAGMA max_page_count = 10"));
            var exception = await Assert.ThrowsAnyAsync<SqliteException>(() =>
                file.WriteAsync(connection => connection.Execute("INSERT INTO things VALUES (hex(randomblob(100000)))"))
            );
            Assert.Equal(507, StoreFailure.FromException(exception)?.Status);
            Assert.Equal(
                ["kept"],
                file.Read(connection => connection.Query(row => row.GetString(0), "SELECT text FROM things"))
            );
            await file.WriteAsync(connection =>
                connection.Query(row => row.GetInt64(0), "PRAGMA max_page_count = 10000")
            );
            await file.WriteAsync(connection =>
                connection.Execute("INSERT INTO things VALUES (hex(randomblob(100000)))")
            );
            Assert.Equal(
                [2],
                file.Read(connection => connection.Query(row => row.GetInt32(0), "SELECT count(*) FROM things"))
            );
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static Exception CreateFailure(string name) =>
        name switch
        {
            "file" => new IOException("inner words", 28),
            "nested" => new InvalidOperationException(
                "inner words",
                new AggregateException(new IOException("inner words", 28))
            ),
            "mongo connection" => new MongoConnectionPoolPausedException("inner words"),
            "time" => new TimeoutException("inner words"),
            ['s', 'q', 'l', 'i', 't', 'e', ' ', .. var code] => new SqliteException("inner words", int.Parse(code)),
            _ => new InvalidOperationException("inner words"),
        };

    private static async Task<WebApplication> StartAppAsync(string failure, Action<WebApplicationBuilder>? add = null)
    {
        var builder = ProcessDefaults.CreateBuilder([]);
        builder.WebHost.UseTestServer();
        builder.Configuration["Data"] = Path.Combine(AppContext.BaseDirectory, "no-such-data-folder");
        builder.AddDefaults("test").AddSite();
        builder.AddStoreFailures();
        builder.Logging.ClearProviders();
        add?.Invoke(builder);
        var app = builder.Build().UseDefaults();
        app.MapPost("/write", void () => throw CreateFailure(failure));
        await app.StartAsync();
        return app;
    }

    private DiskSpaceMonitor CreateMonitor(long total = LargeDisk) =>
        new(
            new DataFolder(Path.Combine(AppContext.BaseDirectory, "no-such-data-folder")),
            Options.Create(new DiskOptions()),
            outages,
            time,
            log.CreateLogger<DiskSpaceMonitor>(),
            _ => (freeBytes, total)
        );

    private void CheckSpace(DiskSpaceMonitor disk, long megabytes, int times = 1)
    {
        freeBytes = megabytes * Megabyte;
        for (var time = 0; time < times; time++)
            disk.CheckSpace();
    }
}
