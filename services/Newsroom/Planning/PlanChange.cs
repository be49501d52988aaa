using Broadsheet.Contracts;
using Broadsheet.Newsroom.Drafts;
using Broadsheet.Newsroom.Layout;

namespace Broadsheet.Newsroom.Planning;

/// <summary>The fields of a plan as somebody has sent them. Null leaves a field, and an empty text clears it.</summary>
internal sealed record PlanChange(string? Brief = null, string? PlannedDay = null, string? Deadline = null)
{
    /// <summary>The brief that the sender has seen; null if any may be replaced.</summary>
    public string? ReplacedBrief { get; init; }

    public bool IsEmpty => this is { Brief: null, PlannedDay: null, Deadline: null };

    /// <summary>The draft with these fields, or the problem with one of them.</summary>
    public Result<Draft> Apply(Draft draft, TimeZoneInfo zone, DateTimeOffset now, UiText text)
    {
        var brief = Brief?.ReplaceLineEndings("\n").Trim();
        if (brief?.Length > PlanRules.MaxBrief)
            return new Problem(text["plan.error.brief", PlanRules.MaxBrief]).At("brief");
        var stored = draft.Brief ?? "";
        if (brief is not null && ReplacedBrief is not null && stored != ReplacedBrief && stored != brief)
            return new Problem(text["plan.error.briefChanged"], StatusCodes.Status409Conflict).At("brief");
        if (PlannedDay is { Length: > 0 } && PlanRules.ParseDay(PlannedDay) is null)
            return new Problem(text["plan.error.day"]).At("plannedDay");
        if (PlannedDay is { Length: > 0 } && (draft.IsPage || draft.IsQuickFix))
            return new Problem(text["plan.error.noStory"]).At("plannedDay");
        var deadline = Deadline is null ? draft.Deadline : PlanRules.ParseDeadline(Deadline, zone);
        if (Deadline is { Length: > 0 } && deadline is null)
            return new Problem(text["plan.error.deadline"]).At("deadline");

        if (deadline != draft.Deadline)
            draft = draft with { Deadline = deadline, DeadlineCheck = deadline > now ? deadline : null };
        return draft with { Brief = Replace(draft.Brief, brief), PlannedDay = Replace(draft.PlannedDay, PlannedDay) };
    }

    private static string? Replace(string? stored, string? sent) => sent is "" ? null : sent ?? stored;
}
