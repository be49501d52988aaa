using Broadsheet.Admin.Backup;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Stores.Admin;

/// <summary>The schedule of backups, which several processes share through MongoDB.</summary>
[Trait("level", "all")]
public sealed class BackupLogTests : IAsyncDisposable
{
    private static readonly DateTimeOffset Three = new(2026, 5, 4, 3, 0, 0, TimeSpan.Zero);

    private readonly CancellationToken none = CancellationToken.None;
    private readonly TemporaryDatabase temporary = new();
    private readonly FakeTimeProvider time = new(Three.AddHours(-1));

    public ValueTask DisposeAsync() => temporary.DisposeAsync();

    [Fact]
    public async Task One_of_many_processes_gets_a_due_run()
    {
        Assert.Equal(Three, await StartProcess().ClaimAsync(none));
        time.SetUtcNow(Three);
        var claims = await Task.WhenAll(Enumerable.Range(0, 8).Select(_ => StartProcess().ClaimAsync(none)));
        Assert.Single(claims, due => due is null);
    }

    [Fact]
    public async Task Runs_that_were_missed_while_the_site_was_down_are_made_up_once()
    {
        await StartProcess().ClaimAsync(none);
        time.SetUtcNow(Three.AddDays(2).AddHours(5));
        var log = StartProcess();
        Assert.Null(await log.ClaimAsync(none));
        await log.CompleteAsync(null, none);
        Assert.Equal(Three.AddDays(3), await log.ClaimAsync(none));
    }

    [Fact]
    public async Task A_run_is_taken_over_only_when_its_process_stops_renewing_the_claim()
    {
        var (first, second) = (StartProcess(), StartProcess());
        await first.ClaimAsync(none);
        time.SetUtcNow(Three);
        Assert.Null(await first.ClaimAsync(none));
        time.Advance(BackupLog.LeaseLife * 0.75);
        await first.RenewClaimAsync(none);
        time.Advance(BackupLog.LeaseLife * 0.75);
        Assert.NotNull(await second.ClaimAsync(none));
        time.Advance(BackupLog.LeaseLife);
        Assert.Null(await second.ClaimAsync(none));
    }

    [Fact]
    public async Task A_failed_run_is_repeated_after_growing_pauses_and_at_once_after_a_restart()
    {
        var log = StartProcess();
        await log.ClaimAsync(none);
        time.SetUtcNow(Three);
        foreach (var minutes in new[] { 1, 2, 4, 8, 16, 30, 30 })
        {
            Assert.Null(await log.ClaimAsync(none));
            await log.CompleteAsync("The disk is full.", none);
            Assert.Equal(time.GetUtcNow().AddMinutes(minutes), await log.ClaimAsync(none));
            time.Advance(TimeSpan.FromMinutes(minutes));
        }
        await log.ClaimAsync(none);
        await log.CompleteAsync("The disk is full.", none);
        time.Advance(TimeSpan.FromSeconds(5));
        var restarted = StartProcess();
        Assert.Equal("The disk is full.", (await restarted.ReadStatusAsync(none)).Failure);
        Assert.Null(await restarted.ClaimAsync(none));
        await restarted.CompleteAsync(null, none);
        Assert.Null((await restarted.ReadStatusAsync(none)).Failure);
    }

    private BackupLog StartProcess() =>
        new(
            new MongoDocumentCollection<BackupState>(temporary.Database, BackupState.Schema),
            Options.Create(new BackupOptions { Target = "/backups" }),
            time
        );
}
