namespace Broadsheet.Site.Fronts;

/// <summary>Asks Rendering for a <see cref="FrontPreview"/>.</summary>
/// <param name="Id">See <see cref="FrontId"/>.</param>
/// <param name="Slots">The slots to show.</param>
/// <param name="At">The time that decides which pins have ended.</param>
/// <param name="NeedsPage">Whether to render the page too.</param>
public sealed record FrontPreviewOrder(string Id, IReadOnlyList<FrontSlot> Slots, DateTimeOffset At, bool NeedsPage)
{
    /// <summary>Rendering's internal endpoint.</summary>
    public const string RenderPath = "/render/front";

    /// <summary>The blocks below the slots.</summary>
    public IReadOnlyList<FrontBlock> Blocks { get; init; } = [];
}
