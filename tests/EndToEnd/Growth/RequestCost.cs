using System.Collections.Concurrent;
using System.Diagnostics;

namespace Broadsheet.Tests.EndToEnd.Growth;

/// <summary>The work of one request to a hosted site on MongoDB. Its trace keeps background work out.</summary>
/// <param name="Calls">The paths of the requests that the gateway and the services have got.</param>
/// <param name="Commands">MongoDB's commands, each with its collection.</param>
/// <param name="Status">The status of the response.</param>
/// <param name="Length">The length of its body.</param>
internal sealed record RequestCost(List<string> Calls, List<string> Commands, int Status, int Length)
{
    public static async Task<RequestCost> MeasureAsync(HttpClient client, string path)
    {
        var trace = ActivityTraceId.CreateRandom();
        var spans = new ConcurrentQueue<Activity>();
        using var listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name is "MongoDB.Driver" or "System.Net.Http",
            Sample = (ref options) =>
                options.Parent.TraceId == trace
                    ? ActivitySamplingResult.AllDataAndRecorded
                    : ActivitySamplingResult.None,
            ActivityStarted = spans.Enqueue,
        };
        ActivitySource.AddActivityListener(listener);
        using var root = new Activity("list").SetParentId(trace, ActivitySpanId.CreateRandom()).Start();
        using var response = await client.GetAsync(path);
        var body = await response.Content.ReadAsByteArrayAsync();

        var own = spans.Where(span => span.TraceId == trace).ToList();
        var calls = own.Select(span => span.GetTagItem("url.full")).OfType<string>();
        var commands =
            from span in own
            let command = span.GetTagItem("db.command.name")
            // It only fetches the rest of a large result.
            where command is not (null or "getMore")
            select $"{command} {span.GetTagItem("db.collection.name")}";
        return new(
            [.. calls.Select(url => new Uri(url).AbsolutePath)],
            [.. commands],
            (int)response.StatusCode,
            body.Length
        );
    }

    public bool Exceeds(RequestCost other) => Calls.Count > other.Calls.Count || Commands.Count > other.Commands.Count;

    public override string ToString()
    {
        var commonest = Calls.Concat(Commands).CountBy(step => step).OrderByDescending(step => step.Value).Take(4);
        return $"{Calls.Count} calls, {Commands.Count} commands: {string.Join(", ", commonest)}";
    }
}
