using Broadsheet.Clients.Comments;
using Broadsheet.Contracts;
using Broadsheet.Hosting.People;
using Broadsheet.Mail;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Site.Comments;
using Microsoft.AspNetCore.WebUtilities;

namespace Broadsheet.Newsroom.Comments;

/// <summary>The page of comments, and the decisions that editors send from it.</summary>
internal sealed class QueueForms(
    ModerationClient api,
    PeopleDirectory people,
    AuditLog audit,
    Actor actor,
    HttpContext context,
    UiText text
)
{
    private CommentQuery Query =>
        new(Read("view"), Read("article"), Read("author"), Read("after"))
        {
            Search = Read("q"),
            AddressHash = Read("addressHash"),
        };

    /// <summary>The selection of the request's URL, with the problem of a form if there was one.</summary>
    public async Task<IResult> ShowAsync(Problem? problem = null, StaffComment? unsent = null)
    {
        var query = Query;
        var list = await api.ListAsync(query);
        if (!list.Ok)
            return PageResults.Error(problem ?? list.Problem);
        var view = new QueueView(query, list.Value)
        {
            Thread = query.Article is null ? null : (await api.FindThreadAsync(query.Article)).Value,
            Author = query.Author is null ? null : (await api.FindAuthorAsync(query.Author)).Value,
            Done = problem is null ? Read("done") : null,
            Error = problem is null ? null : text.Translate(problem).Detail,
            Unsent = unsent,
            StaffNames = [.. (await people.ListAsync()).Select(person => person.Name)],
        };
        var page = PageResults.Render<QueuePage>(new { View = view }, problem?.Status ?? StatusCodes.Status200OK);
        return problem is null ? page : new RejectedForm(problem, _ => page);
    }

    /// <summary>The form is posted, so that no URL and no log has a reader's address.</summary>
    public static IResult Search(IFormCollection form)
    {
        var typed = form.GetText("q").Trim();
        var query = new CommentQuery(CommentQuery.All, null, null, null) { Search = typed };
        if (EmailAddress.Parse(typed) is { } email)
            query = query with { Search = null, AddressHash = DataSubject.DeriveId(PersonKind.Reader, email) };
        return Results.Redirect(QueueView.GetUrl(query));
    }

    public async Task<IResult> EraseGuestAsync(IFormCollection form)
    {
        var problem = await api.EraseGuestAsync(form.GetText("id"));
        if (problem is null)
            await audit.RecordAsync(actor, "comment.guestErased", form.GetText("id"));
        if (problem?.Status == StatusCodes.Status409Conflict)
            problem = new(text["comments.guestIsReader"], problem.Status);
        return await FinishAsync(problem, "Delete");
    }

    /// <summary>Leads back to the selection, or shows it with the problem.</summary>
    public async Task<IResult> FinishAsync(Problem? problem, string done, string? anchor = null) =>
        problem is null
            ? Results.Redirect(QueryHelpers.AddQueryString(QueueView.GetUrl(Query), "done", done) + anchor)
            : await ShowAsync(problem);

    /// <summary>The field <c>decision</c> is an action, or the reason for a rejection.</summary>
    public async Task<IResult> DecideAsync(IFormCollection form)
    {
        string[] ids = [.. form["id"].OfType<string>()];
        if (ids is [])
            return await ShowAsync(new(text["comments.chooseFirst"]));
        var order = Enum.TryParse(form.GetText("decision"), out CommentReason reason)
            ? new CommentOrder(ids, CommentAction.Reject, reason)
            : new(ids, Enum.TryParse(form.GetText("decision"), out CommentAction action) ? action : null, null);
        var outcomes = await api.DecideAsync(
            order with
            {
                Seen = ReadSeen(form, ids),
                SeenEdits = ReadSeenEdits(form, ids),
            }
        );
        if (!outcomes.Ok)
            return await ShowAsync(outcomes.Problem);

        foreach (var done in outcomes.Value.Where(outcome => outcome.Detail is null))
            await audit.RecordAsync(actor, order.GetAuditAction(), order.GetAuditSubject(done.Id));
        var failed = outcomes.Value.FindAll(outcome => outcome.Detail is not null);
        if (failed is not [var first, ..])
            return await FinishAsync(null, $"{order.Action}", GetAnchor(form));
        var detail = Explain(first, order);
        var summary =
            ids.Length == 1
                ? detail
                : text["comments.someFailed", ("failed", failed.Count), ("total", ids.Length), ("reason", detail)];
        return await ShowAsync(new(summary, first.Status));
    }

    public async Task<IResult> WriteAsync(IFormCollection form)
    {
        var answered = form.GetText("replyTo") is [_, ..] id ? id : null;
        var comment = new StaffComment(form.GetText("articleId"), form.GetText("text"), answered)
        {
            Name = actor.Name,
            PersonId = actor.Id,
        };
        var stored = await api.WriteAsync(comment);
        if (stored.Problem?.Status == StatusCodes.Status400BadRequest)
            return await ShowAsync(
                new Problem(text["comments.badLength", text.FormatNumber(CommentLimits.CommentLength)]).At("text"),
                comment
            );
        if (!stored.Ok)
            return await ShowAsync(stored.Problem, comment);
        await audit.RecordAsync(actor, "comment.written", stored.Value.Id);
        return await FinishAsync(null, "written", GetAnchor(form));
    }

    public async Task<IResult> ChangeThreadAsync(IFormCollection form)
    {
        var id = Query.Article ?? "";
        var mode = Enum.TryParse(form.GetText("mode"), out ThreadMode chosen) ? chosen : (ThreadMode?)null;
        var problem = await api.ChangeThreadAsync(id, new(mode));
        if (problem is null)
            await audit.RecordAsync(actor, "comment.threadChanged", $"{id} {mode}");
        return await FinishAsync(problem, "saved");
    }

    private static Dictionary<string, CommentState> ReadSeen(IFormCollection form, string[] ids)
    {
        var seen = new Dictionary<string, CommentState>();
        foreach (var id in ids)
            if (Enum.TryParse(form.GetText("seen." + id), out CommentState state))
                seen[id] = state;
        return seen;
    }

    private static Dictionary<string, int> ReadSeenEdits(IFormCollection form, string[] ids) =>
        ids.Distinct()
            .ToDictionary(id => id, id => int.TryParse(form.GetText("edits." + id), out var count) ? count : 0);

    private static string? GetAnchor(IFormCollection form) =>
        form.GetText("then") is [_, ..] id ? "#" + CommentPaths.GetAnchor(Uri.EscapeDataString(id)) : null;

    // The API speaks English, and of keys.
    private string Explain(CommentOutcome outcome, CommentOrder order) =>
        outcome.Status switch
        {
            StatusCodes.Status403Forbidden => text["error.section"],
            StatusCodes.Status404NotFound => text["comments.missing"],
            StatusCodes.Status412PreconditionFailed => text["comments.decidedMeanwhile"],
            _ when order.Action == CommentAction.Feature => text["comments.notFeatured", CommentLimits.Featured],
            _ => outcome.Detail!,
        };

    private string? Read(string name) => context.Request.Query[name] is [[_, ..] value] ? value : null;
}
