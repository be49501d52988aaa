using Broadsheet.Contracts;

namespace Broadsheet.Audience.Desk;

/// <summary>The stored figures of readers.</summary>
/// <param name="Subscribers">The subscribers of each newsletter, by its id.</param>
/// <param name="Devices">The devices that get notifications.</param>
/// <param name="Joined">The subscribers who have joined on each of the last days.</param>
internal sealed record ReaderTotals(Dictionary<string, long> Subscribers, long Devices, List<DayReadCount> Joined)
{
    /// <summary>The readers who last ended a newsletter on each of those days.</summary>
    public List<DayReadCount> Left { get; init; } = [];
}
