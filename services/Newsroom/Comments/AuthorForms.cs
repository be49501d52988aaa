using Broadsheet.Clients.Comments;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Site.Comments;

namespace Broadsheet.Newsroom.Comments;

/// <summary>The forms that ban and watch a member, and the list of bans.</summary>
internal sealed class AuthorForms(
    ModerationClient api,
    QueueForms queue,
    AuditLog audit,
    Actor actor,
    TimeProvider time
)
{
    /// <summary>The lengths of a ban that the form offers, in days. 0 has no end.</summary>
    public static readonly int[] BanDays = [1, 7, 30, 0];

    public async Task<IResult> ListBansAsync()
    {
        var banned = await api.ListBannedAsync();
        return banned.Ok
            ? PageResults.Render<BansPage>(new { Banned = banned.Value })
            : PageResults.Error(banned.Problem);
    }

    public async Task<IResult> BanAsync(string id, IFormCollection form)
    {
        var days = Array.Find(BanDays, offered => $"{offered}" == form.GetText("days"));
        var order = new BanOrder(
            Enum.TryParse(form.GetText("reason"), out CommentReason reason) ? reason : null,
            days == 0 ? null : time.Now().AddDays(days),
            form.ContainsKey("remove")
        );
        return await FinishAsync(await api.BanAsync(id, order), "comment.banned", $"{id} {order.Reason}");
    }

    public async Task<IResult> LiftAsync(string id, IFormCollection form) =>
        await FinishAsync(await api.LiftBanAsync(id, form.ContainsKey("restore")), "comment.unbanned", id);

    public async Task<IResult> WatchAsync(string id, IFormCollection form)
    {
        var isWatched = form.ContainsKey("watch");
        var action = isWatched ? "comment.watched" : "comment.unwatched";
        return await FinishAsync(await api.WatchAsync(id, isWatched), action, id);
    }

    private async Task<IResult> FinishAsync(Problem? problem, string action, string subject)
    {
        if (problem is null)
            await audit.RecordAsync(actor, action, subject);
        return await queue.FinishAsync(problem, "saved");
    }
}
