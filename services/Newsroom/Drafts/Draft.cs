using Broadsheet.Contracts;
using Broadsheet.Hosting.People;
using Broadsheet.Newsroom.Planning;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>
/// The text of a new article or static page, or the pending edits of a stored one. One record holds text, version and
/// state, so that one conditional write changes them together.
/// </summary>
public sealed record Draft : ExtensibleRecord, IDocument
{
    internal static readonly DocumentField<Draft, string> ByArticle = new(draft => draft.Article);
    internal static readonly DocumentField<Draft, string?> ByArticleId = new(draft => draft.ArticleId);
    internal static readonly DocumentField<Draft, string?> ByAssigneeId = new(draft => draft.AssigneeId);
    internal static readonly DocumentField<Draft, DateTimeOffset> ByChanged = new(draft => draft.Changed);
    internal static readonly DocumentField<Draft, string?> ByCopiedArticleId = new(draft => draft.CopiedArticleId);
    internal static readonly DocumentField<Draft, DateTimeOffset?> ByDeadline = new(draft => draft.Deadline);
    internal static readonly DocumentField<Draft, DateTimeOffset?> ByDeadlineCheck = new(draft => draft.DeadlineCheck);
    internal static readonly DocumentField<Draft, string?> ByDocument = new(draft => draft.Document);
    internal static readonly DocumentField<Draft, string?> ByMentionedIds = new(draft => draft.MentionedIds);
    internal static readonly DocumentField<Draft, string?> ByOriginalId = new(draft => draft.OriginalId);
    internal static readonly DocumentField<Draft, string?> ByOwnerId = new(draft => draft.OwnerId);
    internal static readonly DocumentField<Draft, string?> ByPageId = new(draft => draft.PageId);
    internal static readonly DocumentField<Draft, string?> ByPlannedDay = new(draft => draft.PlannedDay);
    internal static readonly DocumentField<Draft, DraftState> ByState = new(draft => draft.State);
    internal static readonly DocumentField<Draft, string?> ByWaitsFor = new(draft => draft.WaitsFor);

    /// <summary>The value of <see cref="WaitsFor"/> while any editor may act.</summary>
    internal const string AnyEditor = "editors";

    internal static readonly DocumentSchema<Draft> Schema = new(
        "drafts",
        [ByState, ByChanged],
        [ByOwnerId, ByChanged],
        [ByWaitsFor, ByChanged],
        [ByArticleId]
    )
    {
        AddedIndexes =
        [
            [ByPlannedDay],
            [ByDeadline],
            [ByDeadlineCheck],
            [ByMentionedIds],
            [ByAssigneeId],
        ],
        Holds = HeldData.Article | HeldData.Picture | HeldData.Person,
        People =
        [
            new(
                PersonKind.Staff,
                person => new(ByOwnerId.Is(person.Id)),
                draft => draft.Changed,
                draft => new
                {
                    draft.Id,
                    draft.Headline,
                    draft.Changed,
                }
            )
            {
                Anonymise = (draft, _) => draft,
            },
            new(
                PersonKind.Staff,
                person => new(ByAssigneeId.Is(person.Id)),
                draft => draft.Changed,
                draft => new
                {
                    draft.Id,
                    draft.Headline,
                    draft.PlannedDay,
                    draft.Deadline,
                }
            )
            {
                Anonymise = (draft, _) => PlanRules.RemoveAssignee(draft),
            },
        ],
        RetentionReason = "The names on drafts and their comments are part of the editorial record.",
        IsJournaled = true,
    };

    public required string Id { get; init; }

    /// <summary>Id of its article; null before it is first published.</summary>
    public string? ArticleId { get; init; }

    /// <summary>Whether it is the text of a static page, whose path is the content's <c>slug</c>.</summary>
    public bool IsPage { get; init; }

    /// <summary>Id of its static page; null before it is first published.</summary>
    public string? PageId { get; init; }

    /// <summary>Whether it is one person's fix of a live article, beside the draft that everybody shares.</summary>
    public bool IsQuickFix { get; init; }

    /// <summary>Id of the article that it translates, copied from <see cref="Article"/>.</summary>
    public string? OriginalId { get; init; }

    /// <summary>Id of the article of which it began as a duplicate.</summary>
    public string? CopiedArticleId { get; init; }

    public DraftState State { get; init; }

    /// <summary>Number of saves. A save is accepted only on top of the newest one.</summary>
    public int Version { get; init; }

    /// <summary>Number of times that it was published or scheduled.</summary>
    public int Publications { get; init; }

    /// <summary>The content as JSON of the article API, see <see cref="DraftArticle"/>.</summary>
    public string Article { get; init; } = "{}";

    /// <summary>The editor's document as JSON, opaque here. If null, the editor reads <see cref="Article"/>.</summary>
    public string? Document { get; init; }

    /// <summary>The save that made this version. Earlier ones have a collection of their own.</summary>
    public DraftSave? LastSave { get; init; }

    /// <summary>The latest edits of its content; null if it has the text of its stored article.</summary>
    public EditingPeriod? Editing { get; init; }

    /// <summary>The stored article that the edits build on; null for a new article.</summary>
    public DraftOrigin? Origin { get; init; }

    /// <summary>Copied from <see cref="Article"/> for lists, like the next three; empty if there is none.</summary>
    public string Headline { get; init; } = "";

    /// <summary>Names of the section, like <c>News / Local</c>.</summary>
    public string? Section { get; init; }

    /// <summary>Path of the section that decides who reaches the draft: its article's, if it has one.</summary>
    public string SectionPath { get; init; } = DraftArticle.DefaultSectionPath;

    /// <summary>Time at which it last followed its section away from a reused name; null if it never did.</summary>
    public DateTimeOffset? SectionFollowed { get; init; }

    /// <summary>Media id of the first picture.</summary>
    public string? Picture { get; init; }

    /// <summary>The actor that began it; null for an article that was only opened.</summary>
    public string? OwnerId { get; init; }
    public string? OwnerName { get; init; }
    public string? AssigneeId { get; init; }
    public string? AssigneeName { get; init; }

    /// <summary>The desk's instructions for the story. It is no part of the content, so readers never get it.</summary>
    public string? Brief { get; init; }

    /// <summary>The day on which it should run, like <c>2027-05-17</c>. It schedules and dates nothing.</summary>
    public string? PlannedDay { get; init; }

    /// <summary>Time by which the text is due. Null once the text is scheduled or published.</summary>
    public DateTimeOffset? Deadline { get; init; }

    /// <summary>The deadline from before that, which returns if the story is taken off the schedule.</summary>
    public DateTimeOffset? MetDeadline { get; init; }

    /// <summary>The last assignee who was to write it. They stay through review and publishing.</summary>
    public StoryPerson? Writer { get; init; }

    /// <summary>The deadline, until a job has looked whether it was missed.</summary>
    public DateTimeOffset? DeadlineCheck { get; init; }

    /// <summary>Ids of the people for whom a comment waits, with spaces between them; null for none.</summary>
    public string? MentionedIds { get; init; }

    /// <summary>Id of the person whose turn it is, <see cref="AnyEditor"/>, or null.</summary>
    public string? WaitsFor { get; init; }

    /// <summary>Time at which it was begun; null if it was opened from an article, or is from 0.6 or earlier.</summary>
    public DateTimeOffset? Created { get; init; }

    public DateTimeOffset Changed { get; init; }
    public string? ChangedBy { get; init; }
    public IReadOnlyList<DraftComment> Comments { get; init; } = [];

    /// <summary>The secret of its share link; null if there is none.</summary>
    public string? ShareSecret { get; init; }
    public DateTimeOffset? ShareExpires { get; init; }

    /// <summary>The facts on which its share link depends; null for a link of an earlier release.</summary>
    public ShareOrigin? ShareOrigin { get; init; }

    /// <summary>Id of the article whose words it began with, as a translation or a duplicate; else null.</summary>
    public string? GetSourceId() => OriginalId ?? CopiedArticleId;

    /// <summary>Path of its page in the editor.</summary>
    public string GetUrl() => $"/newsroom/drafts/{Id}";
}
