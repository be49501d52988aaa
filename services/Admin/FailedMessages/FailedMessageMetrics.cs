using Broadsheet.Hosting.Metrics;

namespace Broadsheet.Admin.FailedMessages;

/// <summary>Records how many failed messages each consumer has.</summary>
internal sealed class FailedMessageMetrics(IFailedMessageStore store)
{
    // A consumer that has no more failed messages is recorded with 0, because a gauge keeps its last value.
    private readonly HashSet<string> consumers = [];

    public async Task RecordAsync(CancellationToken cancellation)
    {
        var counts = (await store.ListAsync(cancellation)).CountBy(message => message.Consumer).ToDictionary();
        consumers.UnionWith(counts.Keys);
        foreach (var consumer in consumers)
            SiteMetrics.FailedMessages.Record(
                counts.GetValueOrDefault(consumer),
                new KeyValuePair<string, object?>("consumer", consumer)
            );
    }
}
