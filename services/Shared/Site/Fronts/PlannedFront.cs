namespace Broadsheet.Site.Fronts;

/// <summary>The slots that a front has from a time on.</summary>
public sealed record PlannedFront(DateTimeOffset At, IReadOnlyList<FrontSlot> Slots)
{
    /// <summary>The blocks below the slots.</summary>
    public IReadOnlyList<FrontBlock> Blocks { get; init; } = [];
}
