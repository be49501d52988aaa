using System.Text.Json.Nodes;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Articles;
using Broadsheet.Newsroom.Drafts;
using Broadsheet.Newsroom.History;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Web;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Planning;

/// <summary>Shows the calendar, and takes its forms.</summary>
internal sealed class CalendarPages(
    StoryPlanner planner,
    CalendarMover mover,
    StoredArticles stored,
    PeopleDirectory people,
    Actor actor,
    KnownSections sections,
    UiText text,
    HttpContext context,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    private readonly CalendarQuery query = CalendarQuery.Parse(context.Request.Query);
    private readonly CancellationToken cancellation = context.RequestAborted;

    public IResult Show() => PageResults.Render<CalendarPage>(new { Query = query });

    public async Task<IResult> AddAsync(IFormCollection form)
    {
        var added = await CreateAsync(form);
        var hasUnknownName = added.Value?.Headline.Split(' ').Any(word => word is ['#' or '@', _, ..]) == true;
        return added.Ok
            ? Finish(
                hasUnknownName ? "addedAsTyped" : "added",
                "draft:" + added.Value.Id,
                PlanRules.ParseDay(added.Value.PlannedDay)!.Value
            )
            : PageResults.RenderForm<CalendarPage>(new { Query = query, Sent = form }, added.Problem);
    }

    public async Task<IResult> MoveAsync(IFormCollection form)
    {
        var key = form.GetText("entry");
        if (PlanRules.ParseDay(form["day"]) is not { } day)
            return Reject(new(text["plan.error.day"]));
        return key.Split(':') switch
        {
            ["draft", var id] => await MovePlannedAsync(id, key, day),
            ["article" or "change", var id, ..] => await MoveScheduledAsync(id, key, day, form.GetText("confirmed")),
            _ => Reject(new(text["error.notFound"], StatusCodes.Status404NotFound)),
        };
    }

    private async Task<IResult> MovePlannedAsync(string id, string key, DateOnly day) =>
        await mover.MovePlannedAsync(id, day, cancellation) is { } problem
            ? Reject(problem)
            : Finish("moved", key, day);

    private async Task<IResult> MoveScheduledAsync(string id, string key, DateOnly day, string confirmed)
    {
        var current = await stored.FindAsync(id);
        var prepared = current.Ok ? await mover.PrepareAsync(current.Value, key, day) : current.Problem;
        if (prepared.Value is not { } move)
            return Reject(prepared.Problem!);
        if (move.Time == move.Entry.Time)
            return Results.Redirect(query.ToUrl());
        if (confirmed != move.Token)
            return PageResults.Render<CalendarPage>(new { Query = query, Move = move });
        var applied = await mover.ApplyAsync(current.Value!, move);
        if (applied.Value?.Notice is { } notice)
            return PageResults.Render<CalendarPage>(new { Query = query, Notice = notice });
        return applied.Ok ? Finish("rescheduled", key, day) : Reject(applied.Problem);
    }

    private async Task<Result<Draft>> CreateAsync(IFormCollection form)
    {
        var typed = form.GetText("line");
        if (typed.Length > DraftRules.MaxListedText)
            return new Problem(text["history.tooLong", DraftRules.MaxListedText]).At("line");
        var everybody = await people.ListAsync(cancellation);
        var line = StoryLine.Parse(typed, everybody, typed.Contains('#') ? await sections.ListAsync() : []);
        if (line.Title is "")
            return new Problem(text["calendar.error.title"]).At("line");
        if (PlanRules.ParseDay(form["plannedDay"]) is null)
            return new Problem(text["plan.error.day"]).At("plannedDay");

        var assigneeId = line.Person?.Id ?? form.GetText("assigneeId");
        var article = new JsonObject
        {
            ["headline"] = line.Title,
            ["language"] = site.Value.Language,
            ["section"] = line.Section ?? form.GetText("section"),
        };
        if (DraftArticle.GetSection(article) is [])
            article["section"] = ChooseSection(everybody.FirstOrDefault(person => person.Id == assigneeId));
        if (DraftArticle.GetSection(article) is [_, ..] names && !actor.Reaches(SectionLimit.ToPath(names)))
            return new Problem(text["error.section"], StatusCodes.Status403Forbidden).At("line");
        var plan = new PlanChange(form["brief"], form["plannedDay"], form["deadline"]);
        return await planner.CreateAsync(article, plan, assigneeId, cancellation);
    }

    // Without a choice, it is one that both the assignee and the planner reach.
    private JsonArray? ChooseSection(Actor? assignee)
    {
        var isShared = assignee?.Sections is { } limit && actor.Reaches(limit.Split(' ')[0]);
        return FirstSection.FindNames(isShared ? assignee! : actor, site.Value);
    }

    private IResult Reject(Problem problem) =>
        PageResults.RenderForm<CalendarPage>(new { Query = query }, problem with { Field = null });

    // The calendar turns to the entry's day if that is out of view.
    private IResult Finish(string outcome, string key, DateOnly day)
    {
        var today = PlanRules.GetDay(time.Now(), site.Value.FindZone());
        var (since, before) = query.GetPeriod(today, text.Culture);
        var shown = day >= since && day < before ? query : query with { Day = day };
        return Results.Redirect($"{shown.ToUrl()}&done={outcome}&entry={Uri.EscapeDataString(key)}");
    }
}
