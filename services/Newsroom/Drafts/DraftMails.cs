using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Mail.Outbox;
using Broadsheet.Site;
using Broadsheet.Site.Terms;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>Creates the mails about a draft. They have its link and none of its words.</summary>
internal static class DraftMails
{
    /// <summary>The beginning of the topics that one choice in a person's account switches off.</summary>
    public const string PlanningPrefix = "plan.";

    public const string Assigned = PlanningPrefix + "assigned";
    public const string DeadlineChanged = PlanningPrefix + "deadline";
    public const string DeadlineMissed = PlanningPrefix + "missed";
    public const string Mentioned = PlanningPrefix + "mentioned";

    public static StaffMail Create(StaffMailKind kind, Actor person, Draft draft, SiteOptions site)
    {
        // The draft's own name for its section is free text, and may be as secret as its headline.
        var taxonomy = site.GetTaxonomy();
        var section = taxonomy.Find(TermKind.Section, taxonomy.ResolveSectionPath(draft.SectionPath));
        return StaffMail.Create(kind, person.Id, draft.GetUrl()) with
        {
            Section = section is null ? null : string.Join(" / ", section.Names),
        };
    }

    /// <summary>A mail about a plan. Earlier releases could not read a new kind, so it has a topic.</summary>
    public static StaffMail Create(string topic, Actor person, Draft draft, SiteOptions site)
    {
        var mail = Create(StaffMailKind.ReviewRequest, person, draft, site);
        return mail with { Id = $"{mail.Id}:{topic}", Topic = topic };
    }
}
