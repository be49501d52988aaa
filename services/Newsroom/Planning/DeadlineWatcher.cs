using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Newsroom.Drafts;
using Broadsheet.Newsroom.Mail.Outbox;
using Broadsheet.Newsroom.People;
using Broadsheet.Site;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Planning;

/// <summary>
/// Tells the assignee of a draft, or else its owner, of a missed deadline. The check is struck off first, so a crash
/// can lose a mail but cannot repeat it.
/// </summary>
internal sealed class DeadlineWatcher(
    DocumentCollection<Draft> drafts,
    StaffOutbox outbox,
    IServiceScopeFactory scopes,
    IOptions<SiteOptions> site,
    TimeProvider time
) : Job(new("deadlines", TimeSpan.FromMinutes(1)) { IsPolling = true })
{
    private const int BatchSize = 100;

    // A restored backup brings back checks whose mail has left.
    private static readonly TimeSpan MaxDelay = TimeSpan.FromHours(1);

    private readonly DueWatch<Draft> watch = new(drafts, SelectDue, time, isInUse: () => false);

    public override async Task RunAsync(CancellationToken stopping)
    {
        var due = await drafts.ListAsync(SelectDue(time.Now()), stopping);
        if (due is [])
            return;
        await using var scope = scopes.CreateAsyncScope();
        var people = await scope.ServiceProvider.GetRequiredService<PeopleDirectory>().ListAsync(stopping);
        foreach (var listed in due)
        {
            if (await StrikeOffAsync(listed, stopping) is not { } draft || time.Now() - draft.Deadline > MaxDelay)
                continue;
            var person = people.FirstOrDefault(one => one.Id == (draft.AssigneeId ?? draft.OwnerId));
            if (!PlanRules.IsOverdue(draft, time.Now()) || person?.Reaches(draft.SectionPath) != true)
                continue;
            var mail = DraftMails.Create(DraftMails.DeadlineMissed, person, draft, site.Value);
            await outbox.AddAsync(mail with { ActorName = "", Deadline = draft.Deadline });
        }
        if (due.Count == BatchSize)
            NextPause = TimeSpan.Zero;
    }

    protected override Task<bool> MayBeDueAsync(CancellationToken stopping) => watch.MayBeDueAsync(stopping);

    // Null if another process was first, or if the deadline has just been changed.
    private async Task<Draft?> StrikeOffAsync(Draft listed, CancellationToken stopping)
    {
        Draft? struck = null;
        await drafts.ChangeAsync(
            listed.Id,
            known =>
            {
                struck = known.DeadlineCheck == listed.DeadlineCheck ? known with { DeadlineCheck = null } : null;
                return struck ?? known;
            },
            stopping
        );
        return struck;
    }

    private static DocumentQuery<Draft> SelectDue(DateTimeOffset until) =>
        new(Draft.ByDeadlineCheck.AtMost(until)) { OrderBy = Draft.ByDeadlineCheck, Limit = BatchSize };
}
