using System.Diagnostics.Metrics;
using Broadsheet.Gateway.Cache;

namespace Broadsheet.Tests.Unit.Gateway.Fast;

/// <summary>Counts the responses of the fast path in all gateways of this process.</summary>
internal sealed class FastPathCounter : IDisposable
{
    private readonly MeterListener listener = new();
    private readonly long countBefore;
    private long sum;

    public FastPathCounter(Instrument? counter = null)
    {
        listener.SetMeasurementEventCallback<long>(
            (_, count, labels, _) =>
            {
                foreach (var label in labels)
                    if (label is { Key: "path", Value: "fast" })
                        sum += count;
            }
        );
        listener.EnableMeasurementEvents(counter ?? PageMetrics.Counter);
        countBefore = Read();
    }

    public long ResponseCount => Read() - countBefore;

    public void Dispose() => listener.Dispose();

    private long Read()
    {
        sum = 0;
        listener.RecordObservableInstruments();
        return sum;
    }
}
