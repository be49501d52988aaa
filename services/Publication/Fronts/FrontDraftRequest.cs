using System.Text.Json.Serialization;

namespace Broadsheet.Publication.Fronts;

/// <summary>The draft of a front. A list that is left out stays as it is.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record FrontDraftRequest
{
    /// <summary>The slots, the lead first. An empty list makes the top stories automatic.</summary>
    public IReadOnlyList<FrontSlotRequest?>? Slots { get; init; }

    /// <summary>The blocks below the slots, in their order.</summary>
    public IReadOnlyList<FrontBlockRequest?>? Blocks { get; init; }
}
