using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Planning;
using Broadsheet.Site.Terms;
using Broadsheet.Text;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>Decides, without reading or writing, how a draft changes.</summary>
internal static class DraftRules
{
    public const int MaxListedText = 300;

    /// <summary>The states of drafts with text that is not published.</summary>
    public static readonly IReadOnlyList<DraftState> OpenStates =
    [
        DraftState.Draft,
        DraftState.InReview,
        DraftState.Returned,
        DraftState.Ready,
    ];

    /// <summary>The draft with other content, and with the fields that lists show of it.</summary>
    public static Draft SetArticle(Draft draft, string json, Actor actor)
    {
        var article = DraftArticle.Parse(json);
        var section = DraftArticle.GetSection(article);
        var fallback = actor.NameDefaultSection(DraftArticle.GetText(article["language"]));
        var path = SectionLimit.ToPath(section is [] ? [fallback] : section);
        var picture = DraftArticle.GetText(DraftArticle.GetPictures(article).FirstOrDefault()?["mediaId"]);
        return draft with
        {
            Article = json,
            Headline = PlainText.ToLine(DraftArticle.GetText(article["headline"]), MaxListedText) ?? "",
            Section = PlainText.ToLine(string.Join(" / ", section), MaxListedText),
            // Rejecting the save would strand the words that come with it. The checklist reports the section.
            SectionPath = draft is { ArticleId: null, IsPage: false } && actor.Reaches(path) ? path : draft.SectionPath,
            OriginalId = DraftArticle.GetOriginal(article)?.Id,
            Picture = picture is { Length: 32 } && picture.All(char.IsAsciiHexDigit) ? picture : null,
        };
    }

    /// <summary>The draft after an actor has edited its content.</summary>
    public static Draft Edit(Draft draft, string json, Actor actor, DateTimeOffset now)
    {
        if (json == draft.Article)
            return draft;
        var isUndone = draft.Origin is { ReviewTag: null } origin && origin.Article == json;
        var state = draft.State switch
        {
            DraftState.Draft when isUndone => DraftState.Published,
            DraftState.Published when !isUndone => DraftState.Draft,
            // An editor approved another text.
            DraftState.Ready when !actor.MayApprove => DraftState.InReview,
            var same => same,
        };
        // The edits of a published article belong to the person who begins them.
        if (draft.State == DraftState.Published || PlanRules.IsTakenOver(draft, json, actor))
            draft = draft with { OwnerId = actor.Id, OwnerName = actor.Name };
        var editing = draft.Editing?.Add(actor.Name, now) ?? EditingPeriod.Begin(actor.Name, now);
        return Touch(SetArticle(draft, json, actor) with { State = state, Editing = editing }, actor, now);
    }

    /// <summary>The key of the reason why an actor may not give a draft a state; null if it may.</summary>
    public static string? FindObstacle(Draft draft, DraftState state, Actor actor) =>
        state switch
        {
            DraftState.Returned or DraftState.Ready when !actor.MayApprove => "error.needsPublish",
            _ when (state == DraftState.Binned || draft.State == DraftState.Binned)
                    && draft.OwnerId != actor.Id
                    && !actor.MayApprove => "draft.error.notYours",
            DraftState.Published => "draft.error.publishInstead",
            _ when draft.State == DraftState.Published => "draft.error.unchanged",
            _ => null,
        };

    /// <summary>
    /// The draft in another state. A returned draft goes to its owner, a submitted one leaves its sender.
    /// </summary>
    public static Draft Move(Draft draft, DraftState state, Actor actor, DateTimeOffset now)
    {
        // Somebody else may have entered the text, but a planned story returns to its writer.
        if (state != DraftState.Binned && draft is { PlannedDay: not null, ArticleId: null, Writer: { } writer })
            draft = draft with { OwnerId = writer.Id, OwnerName = writer.Name };
        if (state == DraftState.Returned)
            draft = draft with { AssigneeId = draft.OwnerId, AssigneeName = draft.OwnerName };
        else if (state == DraftState.Published || (state == DraftState.InReview && draft.AssigneeId == actor.Id))
            draft = draft with { AssigneeId = null, AssigneeName = null };
        // A later correction must not count as overdue.
        if (state == DraftState.Published)
            draft = draft with
            {
                Deadline = null,
                DeadlineCheck = null,
                MetDeadline = draft.Deadline ?? draft.MetDeadline,
            };
        return Touch(draft with { State = state }, actor, now);
    }

    /// <summary>Notes who changed the draft, and whose turn it is now.</summary>
    public static Draft Touch(Draft draft, Actor actor, DateTimeOffset now) =>
        SetTurn(draft with { Changed = now, ChangedBy = actor.Name });

    /// <summary>Notes whose turn it is, by the state and the assignee.</summary>
    public static Draft SetTurn(Draft draft) =>
        draft with
        {
            WaitsFor = draft.State switch
            {
                DraftState.InReview or DraftState.Ready => draft.AssigneeId ?? Draft.AnyEditor,
                DraftState.Draft or DraftState.Returned => draft.AssigneeId,
                _ => null,
            },
        };
}
