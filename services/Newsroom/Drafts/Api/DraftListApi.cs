using Broadsheet.Contracts;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.Planning;
using Broadsheet.Site;
using Broadsheet.Web;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>Reads the filters of <c>GET /api/drafts</c>, and lists the drafts.</summary>
internal static class DraftListApi
{
    public static readonly object[] Parameters =
    [
        new ApiParameter(
            "view",
            "`drafts` (the default) for all open ones, `mine` for the caller's own outside the bin, `waiting` for "
                + "those that mention the caller or wait for them or for any editor, or `bin`."
        ),
        new ApiParameter("text", "Words that must all occur in the headline, standfirst or body, in any case."),
        new ApiParameter("section", "The name or path of a section; its subsections are included."),
        new ApiParameter(
            "state",
            "`Draft`, `InReview`, `Returned`, `Ready`, `Published` or `Binned`. It narrows the view, so `Binned` "
                + "needs `view=bin`."
        ),
        new ApiParameter("owner", "A part of the owner's name, in any case."),
        new ApiParameter("assigneeId", "The id of the assignee, from `/api/people`."),
        new ApiParameter("plannedSince", "Only drafts planned for this day (`2027-05-17`) or a later one."),
        new ApiParameter("plannedBefore", "Only drafts planned for a day before this one."),
        new ApiParameter(
            "deadlineSince",
            "Only drafts due at or after this time (RFC 3339), or the start of this day."
        ),
        new ApiParameter("deadlineBefore", "Only drafts due before this time (RFC 3339), or the start of this day."),
    ];

    public static async Task<IResult> ListAsync(
        HttpRequest request,
        PageQuery page,
        DraftLists lists,
        UiText text,
        IOptions<SiteOptions> site
    )
    {
        var read = ReadFilter(request.Query, site.Value.FindZone(), text);
        if (read.Value is not { } filter)
            return read.Problem!.ToResult();
        var listed = await lists.ListAsync(
            filter with
            {
                After = page.After,
                Limit = page.Limit,
            },
            request.HttpContext.RequestAborted
        );
        return listed
            .Then<DraftList>(found => new DraftList([.. found.Drafts.Select(DraftReport.Summarize)], found.Next))
            .ToResult();
    }

    private static Result<DraftFilter> ReadFilter(IQueryCollection query, TimeZoneInfo zone, UiText text)
    {
        var state = Enum.GetValues<DraftState>()
            .Cast<DraftState?>()
            .FirstOrDefault(known => known.ToString()!.Equals(query["state"], StringComparison.OrdinalIgnoreCase));
        if (state is null && query.ContainsKey("state"))
            return new Problem(text["draft.error.state"]).At("state");
        foreach (var name in (string[])["plannedSince", "plannedBefore"])
            if (query.ContainsKey(name) && PlanRules.ParseDay(query[name]) is null)
                return new Problem(text["plan.error.day"]).At(name);
        foreach (var name in (string[])["deadlineSince", "deadlineBefore"])
            if (query.ContainsKey(name) && WallTime.Parse(query[name].ToString(), zone) is null)
                return new Problem(text["plan.error.deadline"]).At(name);

        return new DraftFilter(query["view"], query["text"], query["section"], state, query["owner"])
        {
            AssigneeId = query["assigneeId"],
            PlannedSince = PlanRules.ParseDay(query["plannedSince"]),
            PlannedBefore = PlanRules.ParseDay(query["plannedBefore"]),
            DeadlineSince = WallTime.Parse(query["deadlineSince"].ToString(), zone),
            DeadlineBefore = WallTime.Parse(query["deadlineBefore"].ToString(), zone),
        };
    }
}
