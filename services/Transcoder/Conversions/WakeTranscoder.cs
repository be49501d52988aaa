using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using MassTransit;

namespace Broadsheet.Transcoder.Conversions;

/// <summary>Only wakes the worker, because a conversion can outlast the broker's time limit for a message.</summary>
[CatchUp(By = nameof(ConversionWorker))]
internal sealed class WakeTranscoder(ConversionWorker worker) : IConsumer<RecordingUploaded>
{
    public Task Consume(ConsumeContext<RecordingUploaded> context)
    {
        worker.Wake();
        return Task.CompletedTask;
    }
}
