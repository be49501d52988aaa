using Broadsheet.Contracts;

namespace Broadsheet.Site.Fronts;

/// <summary>A draft that was launched, or is scheduled.</summary>
/// <param name="Number">Identifies it within its front.</param>
/// <param name="At">Time from which readers see it.</param>
/// <param name="By">The person or key that launched it.</param>
/// <param name="Slots">Its slots, the lead first.</param>
public sealed record FrontLaunch(int Number, DateTimeOffset At, string By, IReadOnlyList<FrontSlot> Slots)
    : ExtensibleRecord
{
    /// <summary>Time at which it was undone; absent if it was not.</summary>
    public DateTimeOffset? UndoneAt { get; init; }

    /// <summary>The blocks below the slots.</summary>
    public IReadOnlyList<FrontBlock> Blocks { get; init; } = [];
}
