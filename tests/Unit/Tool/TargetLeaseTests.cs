using Broadsheet.Commands;
using Broadsheet.Commands.Backup.Targets;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Tool;

/// <summary>The lock of a backup in S3. A folder takes the bucket's place, because its files can be aged.</summary>
public sealed class TargetLeaseTests : IDisposable
{
    private readonly string path = Directory.CreateTempSubdirectory("broadsheet-").FullName;
    private readonly FakeTimeProvider time = new();

    public void Dispose() => Directory.Delete(path, recursive: true);

    [Fact]
    public async Task A_lock_keeps_others_out_until_it_is_released_or_has_expired()
    {
        await (await AcquireAsync()).DisposeAsync();
        await using var killed = await AcquireAsync();
        await Assert.ThrowsAsync<CommandException>(AcquireAsync);
        var file = Assert.Single(Directory.GetFiles(Path.Combine(path, ".locks")));
        File.SetLastWriteTimeUtc(file, DateTime.UtcNow - TargetLease.Life - TimeSpan.FromSeconds(5));
        await using var next = await AcquireAsync();
        Assert.False(File.Exists(file));
    }

    [Fact]
    public async Task A_run_that_stood_still_stops_before_its_lock_can_be_taken_over()
    {
        await using var lease = await AcquireAsync();
        lease.Require();
        time.Advance(TargetLease.Life / 2);
        Assert.Throws<CommandException>(lease.Require);
    }

    private Task<TargetLease> AcquireAsync() =>
        TargetLease.AcquireAsync(new FolderTarget(path), time, CancellationToken.None);
}
