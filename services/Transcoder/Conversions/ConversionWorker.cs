using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Transcoder.Plans;
using Broadsheet.Transcoder.Programs;

namespace Broadsheet.Transcoder.Conversions;

/// <summary>Claims one recording after another. Work on an archive or a light copy pauses for new uploads.</summary>
internal sealed class ConversionWorker(
    ConversionClient storage,
    ClaimRunner runner,
    FfmpegInspector inspector,
    DataFolder data,
    IHostApplicationLifetime lifetime,
    TimeProvider time
) : Job(new("conversions", TimeSpan.FromSeconds(10)) { IsPolling = true, IsRoutine = true })
{
    private static readonly TimeSpan UploadPollInterval = TimeSpan.FromSeconds(1);

    public override async Task RunAsync(CancellationToken stopping)
    {
        ScratchFolder.Delete(data);
        // The check of the outside service reports it. Uploads wait meanwhile, and use up no attempt.
        if (await inspector.FindAbilitiesAsync(stopping) is not { } abilities)
            return;
        // Jobs stop after the drain, but a supervisor's signal reaches ffmpeg at once.
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stopping, lifetime.ApplicationStopping);
        while (
            !ending.IsCancellationRequested
            && (await storage.ClaimAsync(isUrgentOnly: false, stopping)).Value is { } claim
        )
        {
            if (claim.IsBackground)
                await WorkInBackgroundAsync(claim, abilities, ending.Token);
            else
                await WorkAsync(claim, abilities, new(), ending.Token);
        }
    }

    private async Task WorkAsync(
        ConversionClaim claim,
        FfmpegAbilities abilities,
        PauseSwitch pause,
        CancellationToken stopping
    )
    {
        var outcome = await runner.RunAsync(claim, abilities, pause, stopping);
        // An upload has taken its time or its room, so this was no fair attempt.
        if (pause.WasUsed && outcome.Fault is RecordingFault.TimedOut or RecordingFault.NoSpace)
            outcome = new() { IsReleased = true };
        await FinishAsync(claim, outcome);
    }

    private async Task WorkInBackgroundAsync(
        ConversionClaim claim,
        FfmpegAbilities abilities,
        CancellationToken stopping
    )
    {
        var pause = new PauseSwitch();
        using var release = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        var background = WorkAsync(claim, abilities, pause, release.Token);
        try
        {
            while (await WaitForUploadAsync(background, stopping) is { } upload)
            {
                pause.SetPaused(true);
                var outcome = await runner.RunAsync(upload, abilities, new(), stopping);
                // The paused conversion may have the room that the upload needs.
                if (outcome.Fault == RecordingFault.NoSpace)
                {
                    await release.CancelAsync();
                    await background;
                    outcome = await runner.RunAsync(upload, abilities, new(), stopping);
                }
                await FinishAsync(upload, outcome);
                pause.SetPaused(false);
            }
        }
        finally
        {
            await release.CancelAsync();
            await background;
        }
    }

    // Null when the background work has ended, or must end.
    private async Task<ConversionClaim?> WaitForUploadAsync(Task background, CancellationToken stopping)
    {
        while (!background.IsCompleted && !stopping.IsCancellationRequested)
        {
            if (
                await storage.ClaimAsync(isUrgentOnly: true, CancellationToken.None).OrNullIfUnavailableAsync() is
                { } upload
            )
                return upload;
            await Task.WhenAny(background, Task.Delay(UploadPollInterval, time, stopping));
        }
        return null;
    }

    private async Task FinishAsync(ConversionClaim claim, ConversionOutcome outcome)
    {
#pragma warning disable BS0001 // If this fails, the lease ends, and the next attempt finds the stored results.
        await storage.FinishAsync(claim, outcome, CancellationToken.None).CatchOutageAsync();
#pragma warning restore BS0001
    }
}
