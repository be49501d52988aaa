using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Articles;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;

namespace Broadsheet.Newsroom.Desk;

/// <summary>Responds to the desk's list and to its form of bulk actions.</summary>
internal sealed class DeskPages(
    DeskLists lists,
    BulkRunner runner,
    KnownSections sections,
    PeopleDirectory people,
    HttpContext context,
    Actor actor,
    UiText text
)
{
    private readonly DeskQuery query = DeskQuery.Parse(context.Request.Query);
    private readonly CancellationToken cancellation = context.RequestAborted;

    public async Task<IResult> ShowAsync()
    {
        if (ArticleAddress.FindId(query.Words ?? "") is { } id)
            return Results.Redirect($"/newsroom/articles/{id}");
        return CheckQuery() is { } problem ? PageResults.Error(problem) : await RenderAsync();
    }

    public async Task<IResult> SubmitAsync(IFormCollection form)
    {
        var read = CheckQuery() ?? ReadOrder(form);
        if (read.Value is not { } order)
            return PageResults.Error(read.Problem!);
        var colleagues = order.Action.Name == "assign" ? await people.ListAsync(cancellation) : [];
        order = order with { Assignee = colleagues.FirstOrDefault(person => person.Id == form["assignee"]) };
        var isConfirmed = form.ContainsKey("confirm");
        var fault = isConfirmed ? CheckChoice(order, form) : null;
        var isNewSection =
            isConfirmed
            && fault is null
            && order.Action.Name == "section"
            && !form.ContainsKey("newSection")
            && await IsNewSectionAsync(order);
        if (isNewSection)
            fault = new(text["publish.newSection", order.Section], StatusCodes.Status409Conflict);
        if (fault is null && (isConfirmed || !order.Action.AsksFirst))
            return await RenderAsync(order.Action, await runner.RunAsync(order, isTrial: false, cancellation));
        return PageResults.Render<BulkPage>(
            new
            {
                Query = query,
                Order = order,
                Outcomes = await runner.RunAsync(order, isTrial: true, cancellation),
                People = colleagues,
                Fault = fault?.Detail,
                IsNewSection = isNewSection,
            },
            fault?.Status ?? StatusCodes.Status200OK
        );
    }

    private async Task<bool> IsNewSectionAsync(BulkOrder order)
    {
        try
        {
            return await sections.IsNewAsync(order.Section!.Split('/'));
        }
        // A draft creates no section, and publishing it asks again.
        catch (OutageException) when (order.Keys.All(key => key.StartsWith("draft:", StringComparison.Ordinal)))
        {
            return false;
        }
    }

    private Problem? CheckQuery() =>
        !query.IsKnownView ? new Problem(text["error.notFound"], StatusCodes.Status404NotFound)
        : query.IsTooLong ? new Problem(text["history.tooLong", DeskQuery.MaxLength])
        : null;

    private Result<BulkOrder> ReadOrder(IFormCollection form) =>
        BulkAction.All.FirstOrDefault(action => action.Name == form["action"]) is not { } action
        || form["item"].Count is 0 or > BulkOrder.MaxRows
            ? new Problem(text["bulk.needsRows", BulkOrder.MaxRows])
        : !actor.May(action.Needs) ? new Problem(text[$"error.needs{action.Needs}"], StatusCodes.Status403Forbidden)
        : new BulkOrder(action, [.. form["item"].OfType<string>().Distinct()])
        {
            Section = form["section"].ToString().Trim(),
            Topic = form["topic"].ToString().Trim(),
        };

    private Problem? CheckChoice(BulkOrder order, IFormCollection form) =>
        order switch
        {
            { Action.Name: "assign", Assignee: null } when form["assignee"] != "nobody" => new(
                text["bulk.needsPerson"]
            ),
            { Action.Name: "topic", Topic: { } topic }
                when topic.Length > BulkOrder.MaxTopic || NameKey.Create(topic) == "" => new(
                text["bulk.needsTopic", BulkOrder.MaxTopic]
            ),
            { Action.Name: "section", Section: { } section } => section.Length > DeskQuery.MaxLength
                ? new(text["history.tooLong", DeskQuery.MaxLength])
            : section.Split('/').Any(name => Slug.Create(name).Length == 0) ? new(text["bulk.needsSection"])
            : !actor.Reaches(SectionLimit.ToPath(section.Split('/')))
                ? new(text["error.section"], StatusCodes.Status403Forbidden)
            : null,
            _ => null,
        };

    private async Task<IResult> RenderAsync(BulkAction? action = null, IReadOnlyList<BulkOutcome>? outcomes = null) =>
        PageResults.Render<DeskPage>(
            new
            {
                Query = query,
                Groups = await lists.ListAsync(query, cancellation),
                Action = action,
                Outcomes = outcomes,
            }
        );
}
