using Broadsheet.Clients.Comments;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;

namespace Broadsheet.Newsroom.Comments;

/// <summary>The inbox of the contact form.</summary>
internal sealed class MessageForms(ModerationClient api, AuditLog audit, Actor actor, HttpContext context)
{
    public async Task<IResult> ListAsync(bool isHandled, string? after)
    {
        var list = await api.ListMessagesAsync(isHandled, after);
        return list.Ok
            ? PageResults.Render<MessagesPage>(new { List = list.Value, IsHandled = isHandled })
            : PageResults.Error(list.Problem);
    }

    public async Task<IResult> ChangeAsync(IFormCollection form)
    {
        var id = form.GetText("id");
        var isDeletion = form.ContainsKey("delete");
        var problem = await (
            isDeletion ? api.DeleteMessageAsync(id) : api.HandleMessageAsync(id, form.ContainsKey("handle"))
        );
        if (problem is not null)
            return PageResults.Error(problem);
        if (isDeletion)
            await audit.RecordAsync(actor, "comment.messageDeleted", id);
        return Results.Redirect(ModerationRoutes.Messages + context.Request.QueryString);
    }
}
