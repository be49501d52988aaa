namespace Broadsheet.Publication.Fronts;

/// <summary>The draft of a front. A list that is left out stays as it is.</summary>
internal sealed record FrontDraftRequest
{
    /// <summary>
    /// Up to 40 slots, the lead first. The slot <c>{}</c> is automatic, and an empty list makes all top stories
    /// automatic.
    /// </summary>
    public IReadOnlyList<FrontSlotRequest?>? Slots { get; init; }

    /// <summary>Up to 24 blocks below the slots, in their order.</summary>
    public IReadOnlyList<FrontBlockRequest?>? Blocks { get; init; }
}
