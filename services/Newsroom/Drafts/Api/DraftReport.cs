using System.Text.Json.Nodes;

namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>A draft as the API shows it. Lists leave out content and comments.</summary>
public sealed record DraftReport(
    string Id,
    string? ArticleId,
    DraftState State,
    int Version,
    string Headline,
    string? Section,
    string? OwnerId,
    string? OwnerName,
    string? AssigneeId,
    string? AssigneeName,
    DateTimeOffset Changed,
    string? ChangedBy
)
{
    /// <summary>True for the draft of a static page.</summary>
    public bool? IsPage { get; init; }

    /// <summary>Id of its static page, once there is one.</summary>
    public string? PageId { get; init; }

    /// <summary>True for one person's fix of a live article, beside its shared draft.</summary>
    public bool? IsQuickFix { get; init; }

    /// <summary>The content, with the fields of <c>POST /api/articles</c>.</summary>
    public JsonObject? Article { get; init; }

    public IReadOnlyList<DraftComment>? Comments { get; init; }

    /// <summary>Path of the preview that opens without signing in; null if there is none.</summary>
    public string? ShareUrl { get; init; }
    public DateTimeOffset? ShareExpires { get; init; }

    internal static DraftReport Summarize(Draft draft) =>
        new(
            draft.Id,
            draft.ArticleId,
            draft.State,
            draft.Version,
            draft.Headline,
            draft.Section,
            draft.OwnerId,
            draft.OwnerName,
            draft.AssigneeId,
            draft.AssigneeName,
            draft.Changed,
            draft.ChangedBy
        )
        {
            IsPage = draft.IsPage ? true : null,
            PageId = draft.PageId,
            IsQuickFix = draft.IsQuickFix ? true : null,
        };

    /// <summary>Everything but the content, which an open editor has.</summary>
    internal static DraftReport Describe(Draft draft) =>
        Summarize(draft) with
        {
            Comments = draft.Comments,
            ShareUrl = draft.ShareSecret is null ? null : $"/newsroom/preview/{draft.Id}.{draft.ShareSecret}",
            ShareExpires = draft.ShareExpires,
        };

    internal static DraftReport Create(Draft draft) =>
        Describe(draft) with
        {
            Article = DraftArticle.Parse(draft.Article),
        };
}
