using System.Text.Json.Serialization;

namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>A step in a draft's review. A field that is left out stays as it is.</summary>
/// <param name="State">Any but <c>Published</c>. <c>Draft</c> also takes it out of the bin.</param>
/// <param name="AssigneeId">The person whose turn it is, from <c>/api/people</c>; empty for nobody.</param>
/// <param name="StopsSchedule">
/// With <c>Binned</c> or <c>Returned</c>: also takes the text off the schedule. Otherwise it still comes out.
/// </param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record DraftChange(DraftState? State, string? AssigneeId, bool? StopsSchedule);
