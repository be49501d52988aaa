using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Transcoder.Programs;

namespace Broadsheet.Transcoder.Conversions;

/// <summary>Fetches the source of one claim from Storage, and stores its results there.</summary>
internal sealed class RecordingTransfer(ConversionClient storage, ConversionClaim claim, TimeProvider time)
{
    // Together they outlast a restart of Storage, so that it costs no conversion.
    private const int TransferAttempts = 24;
    private static readonly TimeSpan TransferPause = TimeSpan.FromSeconds(5);

    public async Task<string> DownloadAsync(ScratchFolder scratch, CancellationToken cancellation)
    {
        var room = scratch.MeasureRoom();
        if (claim.Size >= room)
            throw new ConversionException(RecordingFault.NoSpace, $"It has {claim.Size} bytes, and {room} are free.");
        // Without an extension, ffmpeg goes by the content alone.
        var path = scratch.GetPath("source");
        await TransferAsync(
            () => File.Create(path),
            file => storage.DownloadAsync(claim, file, cancellation),
            cancellation
        );
        return path;
    }

    public Task UploadAsync(ConversionOutput output, string path, CancellationToken cancellation) =>
        TransferAsync(
            () => File.OpenRead(path),
            file => storage.UploadAsync(claim, output, file, cancellation),
            cancellation
        );

    private async Task TransferAsync(
        Func<Stream> open,
        Func<Stream, Task<Problem?>> transfer,
        CancellationToken cancellation
    )
    {
        for (var attempt = 1; ; attempt++)
        {
            await using var file = open();
            switch (await transfer(file).CatchOutageAsync())
            {
                case null:
                    return;
                case { Status: StatusCodes.Status503ServiceUnavailable } when attempt < TransferAttempts:
                    await Task.Delay(TransferPause, time, cancellation);
                    break;
                case { Status: StatusCodes.Status409Conflict } lost:
                    throw new OperationCanceledException(lost.Detail);
                case { Status: StatusCodes.Status507InsufficientStorage } full:
                    throw new ConversionException(RecordingFault.NoSpace, full.Detail);
                case var other:
                    throw new ConversionException(RecordingFault.Interrupted, other.Detail);
            }
        }
    }
}
