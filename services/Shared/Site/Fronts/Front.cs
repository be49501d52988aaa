namespace Broadsheet.Site.Fronts;

/// <summary>
/// The site record of a front: its launched slots, and those that replace them later. Its key is a
/// <see cref="FrontId"/>.
/// </summary>
/// <param name="Slots">The launched slots, the lead first.</param>
/// <param name="Planned">Scheduled launches, the earliest first.</param>
public sealed record Front(IReadOnlyList<FrontSlot> Slots, IReadOnlyList<PlannedFront> Planned)
{
    /// <summary>The most slots of a front, automatic ones included.</summary>
    public const int MaxSlots = 40;

    public const int MaxBlocks = 24;

    /// <summary>The blocks below the slots.</summary>
    public IReadOnlyList<FrontBlock> Blocks { get; init; } = [];

    /// <summary>The blocks that apply at a time.</summary>
    public IReadOnlyList<FrontBlock> GetBlocks(DateTimeOffset now) =>
        Planned.LastOrDefault(planned => planned.At <= now)?.Blocks ?? Blocks;

    /// <summary>The slots that apply at a time. Some of their pins may have ended.</summary>
    public IReadOnlyList<FrontSlot> GetSlots(DateTimeOffset now) =>
        Planned.LastOrDefault(planned => planned.At <= now)?.Slots ?? Slots;

    /// <summary>The times at which the page changes by itself: launches, and ends of pins.</summary>
    public IEnumerable<DateTimeOffset> ListChanges() =>
        Planned
            .SelectMany(planned => planned.Slots)
            .Concat(Slots)
            .Select(slot => slot.Until)
            .OfType<DateTimeOffset>()
            .Union(Planned.Select(planned => planned.At));
}
