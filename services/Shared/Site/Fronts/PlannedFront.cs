namespace Broadsheet.Site.Fronts;

/// <summary>The slots that a front has from a time on.</summary>
public sealed record PlannedFront(DateTimeOffset At, IReadOnlyList<FrontSlot> Slots);
