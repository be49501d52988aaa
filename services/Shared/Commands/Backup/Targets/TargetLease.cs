namespace Broadsheet.Commands.Backup.Targets;

/// <summary>
/// A lock for a target without file locks. A run writes a file of its own and then looks for those of others, so at
/// most one of two goes on. This needs no conditional writes, which some S3 servers lack.
/// </summary>
internal sealed class TargetLease(IBackupTarget target, TimeProvider time) : IAsyncDisposable
{
    /// <summary>Age at which a lock counts as left behind by a run that was killed.</summary>
    public static readonly TimeSpan Life = TimeSpan.FromMinutes(3);

    private const string Folder = ".locks";
    private static readonly TimeSpan RenewalInterval = TimeSpan.FromSeconds(15);

    private readonly string name = $"{Folder}/{Guid.NewGuid():N}";
    private readonly CancellationTokenSource ending = new();
    private Task renewing = Task.CompletedTask;
    private long renewedTicks = time.GetUtcNow().UtcTicks;

    // Half the life, so that a request that is under way ends before another run takes over.
    private bool IsHeld => time.GetUtcNow().UtcTicks - Volatile.Read(ref renewedTicks) < Life.Ticks / 2;

    /// <exception cref="CommandException">Another run has the lock.</exception>
    public static async Task<TargetLease> AcquireAsync(
        IBackupTarget target,
        TimeProvider time,
        CancellationToken cancellation
    )
    {
        var lease = new TargetLease(target, time);
        await target.WriteAsync(lease.name, [], cancellation);
        try
        {
            await lease.RequireAloneAsync(cancellation);
        }
        catch
        {
            await lease.DisposeAsync();
            throw;
        }
        lease.renewing = lease.RenewAsync();
        return lease;
    }

    /// <summary>Call it before each change of the target.</summary>
    /// <exception cref="CommandException">Another run may have taken over.</exception>
    public void Require()
    {
        if (!IsHeld)
            throw new CommandException(
                $"The backup could not renew its lock on {target.Locate("")} in time, and has stopped. Run it again."
            );
    }

    public async ValueTask DisposeAsync()
    {
        await ending.CancelAsync();
        await renewing;
        ending.Dispose();
        try
        {
            await target.DeleteAsync(name, CancellationToken.None);
        }
        catch (CommandException)
        {
            // The lock expires by itself.
        }
    }

    private async Task RequireAloneAsync(CancellationToken cancellation)
    {
        var locks = await target.ListAsync(Folder, cancellation);
        // Both times are the target's, so the clocks of the runs do not matter.
        var now = locks.Find(file => file.Name == name)?.WrittenAt
            ?? throw new CommandException($"{target.Locate("")} does not list new files at once. Use another server.");
        locks.RemoveAll(file => file.Name == name || !Guid.TryParse(file.Name.AsSpan(Folder.Length + 1), out _));
        if (locks.Any(file => now - file.WrittenAt < Life))
            throw new CommandException(
                $"Another backup is writing to {target.Locate("")}. If it was killed, its lock ends within "
                    + $"{Life.TotalMinutes} minutes."
            );
        foreach (var file in locks)
            await target.DeleteAsync(file.Name, cancellation);
    }

    private async Task RenewAsync()
    {
        while (true)
        {
            await Task.Delay(RenewalInterval, time, ending.Token)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (ending.IsCancellationRequested || !IsHeld)
                return;
            var started = time.GetUtcNow();
            try
            {
                await target.WriteAsync(name, [], CancellationToken.None);
                if (IsHeld)
                    Volatile.Write(ref renewedTicks, started.UtcTicks);
            }
            catch (CommandException)
            {
                // The next attempt may succeed. If none does, Require stops the run.
            }
        }
    }
}
