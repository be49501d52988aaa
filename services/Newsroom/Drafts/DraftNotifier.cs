using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Mail.Outbox;
using Broadsheet.Newsroom.People;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>Mails the people whom an actor's change of a draft concerns, if they may read it.</summary>
internal sealed class DraftNotifier(StaffOutbox outbox, PeopleDirectory people, Actor actor, IOptions<SiteOptions> site)
{
    /// <summary>Call it once after all changes of a request, so that nobody gets two mails about it.</summary>
    public async Task QueueAsync(Draft before, Draft after)
    {
        if (FindOccasion(before, after) is { } kind)
        {
            foreach (var person in ChooseRecipients(kind, after, await people.ListAsync()))
                await AddAsync(DraftMails.Create(kind, person, after, site.Value));
            return;
        }
        var isAssigned = after.AssigneeId != before.AssigneeId;
        if (after.WaitsFor is null || after.AssigneeId is null || (!isAssigned && after.Deadline == before.Deadline))
            return;
        var topic = isAssigned ? DraftMails.Assigned : DraftMails.DeadlineChanged;
        foreach (var person in await people.ListAsync())
            if (person.Id == after.AssigneeId && person.Reaches(after.SectionPath))
                await AddAsync(DraftMails.Create(topic, person, after, site.Value) with { Deadline = after.Deadline });
    }

    public async Task QueueMentionAsync(Draft draft, DraftComment comment, IEnumerable<Actor> mentioned)
    {
        foreach (var person in mentioned)
        {
            var mail = DraftMails.Create(DraftMails.Mentioned, person, draft, site.Value);
            await AddAsync(mail with { Id = $"{mail.Id}:{comment.Id}" });
        }
    }

    private Task AddAsync(StaffMail mail) =>
        mail.PersonId == actor.Id ? Task.CompletedTask : outbox.AddAsync(mail with { ActorName = actor.Name });

    private static StaffMailKind? FindOccasion(Draft before, Draft after) =>
        after.State switch
        {
            DraftState.Returned when before.State != after.State => StaffMailKind.Return,
            DraftState.InReview when before.State != after.State => StaffMailKind.ReviewRequest,
            DraftState.InReview when after.AssigneeId is { } assignee && assignee != before.AssigneeId =>
                StaffMailKind.ReviewRequest,
            _ => null,
        };

    private static IEnumerable<Actor> ChooseRecipients(StaffMailKind kind, Draft draft, IEnumerable<Actor> enabled)
    {
        var admitted = enabled.Where(person => person.Reaches(draft.SectionPath)).ToList();
        if (kind == StaffMailKind.Return)
            return admitted.Where(person => person.Id == draft.OwnerId);
        return admitted.Find(person => person.Id == draft.AssigneeId) is { } assignee
            ? [assignee]
            : admitted.Where(person => person.MayApprove);
    }
}
