namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>A distributed site that exports its traces. The others do not, because that takes processor time.</summary>
public sealed class TracedSite : DistributedSite
{
    /// <summary>Receives its traces.</summary>
    public TraceCollector Traces { get; } = new();

    /// <inheritdoc />
    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        await Traces.DisposeAsync();
    }

    /// <inheritdoc />
    protected override async Task StartAsync()
    {
        await Traces.StartAsync();
        foreach (var (name, value) in Traces.Settings)
            Settings[name] = value;
        await base.StartAsync();
    }
}
