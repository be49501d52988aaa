using System.Threading.Channels;
using Broadsheet.Contracts;
using Broadsheet.Site.Pictures;

namespace Broadsheet.Storage.Media;

/// <summary>
/// Creates the WebP and JPEG renditions of new pictures before they are requested. AVIF takes longer than both
/// together, so it is created after the first request, which gets WebP instead. Renditions that found the queue full or
/// were lost at a restart are created on their first request, like all those of a polled source.
/// </summary>
internal sealed partial class RenditionQueue(
    RenditionService renditions,
    TimeProvider time,
    ILogger<RenditionQueue> logger
) : BackgroundService
{
    // An archive import brings more pictures, most of which nobody views. New pictures must not wait for days behind
    // them.
    private const int MaxQueued = 1_000;

    private readonly Channel<Medium> queue = Channel.CreateBounded<Medium>(
        new BoundedChannelOptions(MaxQueued) { FullMode = BoundedChannelFullMode.DropWrite, SingleReader = true }
    );

    private readonly Channel<(Medium, Rendition)> requested = Channel.CreateBounded<(Medium, Rendition)>(
        new BoundedChannelOptions(MaxQueued) { FullMode = BoundedChannelFullMode.DropWrite, SingleReader = true }
    );

    /// <summary>Queues the renditions of a medium, unless the queue is full.</summary>
    public void Add(Medium medium) => queue.Writer.TryWrite(medium);

    /// <summary>Queues a rendition for which a reader got another format, unless the queue is full.</summary>
    public void Add(Medium medium, Rendition rendition) => requested.Writer.TryWrite((medium, rendition));

    protected override Task ExecuteAsync(CancellationToken stopping) =>
        Task.WhenAll(CreateForNewPicturesAsync(stopping), CreateRequestedAsync(stopping));

    private async Task CreateRequestedAsync(CancellationToken stopping)
    {
        await foreach (var (medium, rendition) in requested.Reader.ReadAllAsync(stopping))
        {
            try
            {
                await renditions.CreateWhenIdleAsync(medium, rendition, stopping);
            }
            catch (Exception exception) when (!stopping.IsCancellationRequested)
            {
                Log.Failed(logger, medium.Id, exception);
            }
        }
    }

    private async Task CreateForNewPicturesAsync(CancellationToken stopping)
    {
        await foreach (var medium in queue.Reader.ReadAllAsync(stopping))
        {
            try
            {
                foreach (
                    var rendition in Rendition
                        .GetLinkedRenditions(medium.Width, medium.Height)
                        .Where(rendition => rendition.Format != "avif")
                )
                    // The pause is as long as the work, which leaves processor time for requests.
                    if (await renditions.CreateWhenIdleAsync(medium, rendition, stopping) is { } duration)
                        await Task.Delay(duration, time, stopping);
            }
            catch (Exception exception) when (!stopping.IsCancellationRequested)
            {
                Log.Failed(logger, medium.Id, exception);
            }
        }
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Could not create the renditions of medium {Id} in advance; "
                + "each is created on its first request"
        )]
        public static partial void Failed(ILogger logger, string id, Exception exception);
    }
}
