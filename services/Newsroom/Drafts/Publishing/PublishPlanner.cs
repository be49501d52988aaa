using System.Security.Cryptography;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Site.Social;
using Broadsheet.Text;
using static Broadsheet.Newsroom.Drafts.Publishing.PublishStep;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>
/// Turns an approved order into steps, as a pure function. Of a stored article only the edited fields are sent, so
/// other people's changes stay.
/// </summary>
internal static class PublishPlanner
{
    public static List<PublishStep> Plan(ApprovedOrder order, DateTimeOffset now)
    {
        var (draft, check, choices, _) = order;
        if (draft.IsPage)
            return [PagePublisher.Plan(check, choices), new MarkPageDraft(draft.Article), new RecordAudit()];

        List<PublishStep> steps = [];
        if (ListPosts(order, isAfterChange: false) is [_, ..] early)
            steps.Add(new PreparePosts(early));
        steps.Add(PlanArticle(order, now));
        steps.Add(PlanDraft(draft, check));
        steps.Add(new RecordAudit());
        if (draft.Origin?.ProposalId is { } proposal)
            steps.Add(new DropProposal(proposal));
        if (choices.FrontHeadlines is [_, ..] headlines)
            steps.Add(new ConfirmFronts(headlines));
        if (ListPosts(order, isAfterChange: true) is [_, ..] late)
            steps.Add(new ChoosePosts(late));
        if (choices.Newsletter is { } newsletter)
            steps.Add(new OrderMail(newsletter));
        return steps;
    }

    /// <summary>
    /// The social choices for before or after the article changes. They must be there before an article comes out. For
    /// one that is out they would take effect at once, so only refusals go ahead of the change.
    /// </summary>
    public static List<SocialChoice> ListPosts(ApprovedOrder order, bool isAfterChange)
    {
        var isOut = order.Check.Current?.State == ArticleStates.Published;
        return [.. (order.Choices.Social ?? []).Where(choice => (isOut && choice?.IsChosen != false) == isAfterChange)];
    }

    private static ArticleStep PlanArticle(ApprovedOrder order, DateTimeOffset now)
    {
        var (draft, check, choices, _) = order;
        var change = new ArticleChange(check.Patch)
        {
            Notes = PlanNotes(check, choices),
            Alert = PlanAlert(check, choices),
            FirstPublished = order.FirstPublished,
        };
        if (check.Current is not { } current)
        {
            // A translation without an embargo would take its original's.
            var isFreed = choices.LiftsEmbargo && draft.OriginalId is not null;
            change = change.SetEmbargo(order.Time ?? (isFreed ? now : null));
            // A draft of unknown age must not pass for a new one.
            var drafted = draft.Created ?? DateTimeOffset.UnixEpoch;
            return new CreateArticle(change, DraftChecker.GetGuid(draft), drafted, draft.OriginalId, check.Time);
        }
        if (check.ReviewTag is { } tag)
            return new ReleaseItem(change, order.Time, tag, current.ReadReview()!.State, current.Version);

        change = change with { Republishes = current.State == ArticleStates.Withdrawn };
        var movesEmbargo = current.State == ArticleStates.Embargoed && (order.Time is not null || choices.LiftsEmbargo);
        if (movesEmbargo)
            change = change.SetEmbargo(order.Time);
        // A draft whose edits were all undone has nothing to put in the place of its plan.
        if (change.IsEmpty)
            return new CancelPlan(draft.Origin!.PlanId);
        return new ChangeArticle(change, movesEmbargo ? null : order.Time, current.Version, GetPlanId(draft))
        {
            SeenPlanTime = check.Plan?.Time,
            MergesPlans = draft.IsQuickFix,
        };
    }

    // A scheduled change is one thing, so the change that replaces it has its notes too. Null if no note is added.
    private static List<NoteRequest>? PlanNotes(PublishCheck check, PublishOrder choices)
    {
        var published = check.Current?.ReadArticle()?.Notes ?? [];
        var added = check
            .WaitingNotes.Where(note => choices.RemovedNotes?.Contains(note.Text) != true)
            .Select(note => new NoteRequest
            {
                Kind = note.Kind,
                Text = note.Text,
                Language = note.Language is "" ? null : note.Language,
                ShowChanges = note.ShowChanges,
            })
            .Append(choices.Note)
            .OfType<NoteRequest>()
            .ExceptBy(published.Select(Identify), Identify)
            .ToList();
        return added is [] ? null : [.. published, .. added];

        static (ArticleNoteKind, string?) Identify(NoteRequest note) => (note.Kind, PlainText.ToLine(note.Text));
    }

    // Words that are sent again outlast a new headline.
    private static ArticleAlert? PlanAlert(PublishCheck check, PublishOrder choices)
    {
        var hasWords = (choices.Alert?.Title ?? choices.Alert?.Text) is not null;
        return hasWords || choices.Alert != (check.StoredAlert ?? new()) ? choices.Alert : null;
    }

    // The id of a first plan is derived, so that sending it again replaces it.
    private static string GetPlanId(Draft draft) =>
        draft.Origin!.PlanId
        ?? Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(draft.Id + draft.Origin.Article)), 0, 16);

    private static MarkDraft PlanDraft(Draft draft, PublishCheck check)
    {
        var step = new MarkDraft(draft.Article, check.Current?.Version, check.Current?.State);
        if (check.Current?.Article is not { } live)
            return step;
        if (draft.Origin is not { ReviewTag: null } origin)
            return step with { LiveText = DraftArticle.Serialize(live) };
        return step with
        {
            LiveText = origin.Article,
            Unseen = origin
                .FindChanged(live)
                .Except(check.Conflicts)
                .ToDictionary(name => name, name => origin.Stored[name]),
        };
    }
}
