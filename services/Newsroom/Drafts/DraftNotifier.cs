using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Mail.Outbox;
using Broadsheet.Newsroom.People;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>Mails the people whose turn it has become, when somebody asks for a review or returns a draft.</summary>
internal sealed class ReviewNotices(StaffOutbox outbox, PeopleDirectory people, Actor actor, IOptions<SiteOptions> site)
{
    /// <summary>Call it once after all changes of a request, which may set both the state and the assignee.</summary>
    public async Task QueueAsync(Draft before, Draft after)
    {
        if (FindOccasion(before, after) is not { } kind)
            return;
        // The draft's own name for its section is free text, and may be as secret as its headline.
        var taxonomy = site.Value.GetTaxonomy();
        var section = taxonomy.Find(TermKind.Section, taxonomy.ResolveSectionPath(after.SectionPath));
        foreach (var person in ChooseRecipients(kind, after, await people.ListAsync()))
            if (person.Id != actor.Id)
                await outbox.AddAsync(
                    StaffMail.Create(kind, person.Id, after.GetUrl()) with
                    {
                        ActorName = actor.Name,
                        Section = section is null ? null : string.Join(" / ", section.Names),
                    }
                );
    }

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
