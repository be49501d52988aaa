using Broadsheet.Clients.Comments;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Mail.Outbox;
using Broadsheet.Newsroom.People;
using Broadsheet.Site.Comments;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Comments;

/// <summary>Mails editors when something new waits in their sections, at most once an hour.</summary>
internal sealed class DeskNotifier(
    CommentsClient audience,
    DocumentCollection<DeskNotice> notices,
    SiteRecords records,
    IServiceScopeFactory scopes,
    TimeProvider time
) : Job(new("comment-notices", TimeSpan.FromMinutes(1)) { IsPolling = true, IsRoutine = true })
{
    private static readonly TimeSpan Pause = TimeSpan.FromHours(1);

    // A restore brings old items, which are no news.
    private static readonly TimeSpan MaxAge = TimeSpan.FromDays(1);

    public override async Task RunAsync(CancellationToken stopping)
    {
        if (CommentSettings.Record.Read(records) is { Enabled: false, Contact: false })
            return;
        var now = time.Now();
        var waiting = await audience.ListWaitingAsync(stopping).RequireAsync();
        var recent = waiting.FindAll(item => item.Time > now - MaxAge);
        if (recent is [])
            return;

        await using var scope = scopes.CreateAsyncScope();
        var people = await scope.ServiceProvider.GetRequiredService<PeopleDirectory>().ListAsync(stopping);
        foreach (var editor in people.Where(person => person.May(Permissions.Publish)))
            if (await ClaimAsync(editor, recent.FindAll(item => editor.Reaches(item.Section)), now) is [_, ..] news)
                await scope.ServiceProvider.GetRequiredService<StaffOutbox>().AddAsync(CreateMail(editor, news));
    }

    // It counts as a request for a review, so the same switch in the account turns it off.
    private static StaffMail CreateMail(Actor editor, List<WaitingItem> news)
    {
        var path = news.TrueForAll(item => item.IsMessage) ? ModerationRoutes.Messages : ModerationRoutes.Queue;
        return StaffMail.Create(StaffMailKind.ReviewRequest, editor.Id, path) with
        {
            Topic = "comments",
            ActorName = "",
        };
    }

    // One atomic write, so that two processes do not both send. Returns the items that the mail is due for.
    private async Task<List<WaitingItem>> ClaimAsync(Actor editor, List<WaitingItem> own, DateTimeOffset now)
    {
        List<WaitingItem> news = [];
        await notices.UpsertAsync(
            editor.Id,
            known =>
            {
                news = now - known?.Sent < Pause ? [] : own.FindAll(item => known is null || item.Time > known.Sent);
                return news is [] ? known : new(editor.Id, now);
            },
            default
        );
        return news;
    }
}
