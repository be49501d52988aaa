using Broadsheet.Newsroom.Planning;

namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>
/// A step in a draft's review, or a change of its plan. A field that is left out stays as it is, and an empty text
/// clears it.
/// </summary>
/// <param name="State">Any but <c>Published</c>. <c>Draft</c> also takes it out of the bin.</param>
/// <param name="AssigneeId">The person whose turn it is, from <c>/api/people</c>; empty for nobody.</param>
/// <param name="StopsSchedule">
/// With <c>Binned</c> or <c>Returned</c>: also takes the text off the schedule. Otherwise it still comes out.
/// </param>
internal sealed record DraftChange(DraftState? State, string? AssigneeId, bool? StopsSchedule)
{
    /// <summary>The desk's instructions, as plain text of at most 10,000 characters. Readers never get them.</summary>
    public string? Brief { get; init; }

    /// <summary>The day on which it should run, like <c>2027-05-17</c>. It schedules and dates nothing.</summary>
    public string? PlannedDay { get; init; }

    /// <summary>
    /// Time by which the text is due; without an offset in the publication's zone. A day alone means its end.
    /// </summary>
    public string? Deadline { get; init; }

    /// <summary>With <c>brief</c>: the one that you read. The response is 409 if the draft has another.</summary>
    public string? ReplacesBrief { get; init; }

    internal PlanChange ToPlan() => new(Brief, PlannedDay, Deadline) { ReplacedBrief = ReplacesBrief };
}
