using System.Text.Json.Serialization;

namespace Broadsheet.Publication.Fronts;

/// <summary>The whole draft of a front.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record FrontDraftRequest
{
    /// <summary>The slots, the lead first. An empty list makes the page wholly automatic.</summary>
    public IReadOnlyList<FrontSlotRequest?>? Slots { get; init; }
}
