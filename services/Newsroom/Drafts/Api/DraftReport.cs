using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>A draft as the API shows it. Lists leave out content and comments.</summary>
/// <param name="Id">Names the draft in <c>/api/drafts/{id}</c>. It is not the id of its article.</param>
/// <param name="ArticleId">Names its article in <c>/api/articles/{id}</c>; absent until there is one.</param>
/// <param name="State">Its step in the review. <c>Published</c> means that no edits are pending.</param>
/// <param name="Version">
/// Number of saves. Send it with a change or with publishing, to get 412 if somebody has saved since.
/// </param>
/// <param name="Headline">The headline of the draft's text, which may differ from the published one.</param>
/// <param name="Section">
/// The section that the draft's text names, like <c>News / Local</c>; absent if it has none.
/// </param>
/// <param name="OwnerId">Id of the person or key that the draft belongs to.</param>
/// <param name="OwnerName">
/// Display name of the owner. The parameter <c>owner</c> of the list matches a part of it.
/// </param>
/// <param name="AssigneeId">Id of the person who is asked to work on it; absent if it is not assigned.</param>
/// <param name="AssigneeName">Display name of that person; absent if it is not assigned.</param>
/// <param name="Changed">Time of its last change. Lists are sorted by it, the latest first.</param>
/// <param name="ChangedBy">Name of the person or key that made the last change.</param>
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
    /// <summary>Its ETag without the quotes. It changes with any part of the draft.</summary>
    public required string Revision { get; init; }

    /// <summary>True for the draft of a static page.</summary>
    public bool? IsPage { get; init; }

    /// <summary>Id of its static page, once there is one.</summary>
    public string? PageId { get; init; }

    /// <summary>True for one person's fix of a live article, beside its shared draft.</summary>
    public bool? IsQuickFix { get; init; }

    /// <summary>The desk's instructions, which readers never get; absent if there are none.</summary>
    public string? Brief { get; init; }

    /// <summary>The day on which it should run. It does not count while the article is scheduled or out.</summary>
    public string? PlannedDay { get; init; }

    /// <summary>Time by which the text is due. It is absent while the text is scheduled or out.</summary>
    public DateTimeOffset? Deadline { get; init; }

    /// <summary>
    /// The content fields of <c>POST /api/articles</c>, which are checked only when the draft is published. Absent in
    /// lists.
    /// </summary>
    public JsonObject? Article { get; init; }

    /// <summary>Colleagues' comments, which readers never see. Absent in lists.</summary>
    public IReadOnlyList<DraftComment>? Comments { get; init; }

    /// <summary>Path of the preview that opens without signing in; absent if there is none.</summary>
    public string? ShareUrl { get; init; }

    /// <summary>Time at which <see cref="ShareUrl"/> stops working; absent without a share link.</summary>
    public DateTimeOffset? ShareExpires { get; init; }

    internal static DraftReport Summarize(Draft draft) =>
        Describe(draft) with
        {
            Comments = null,
            ShareUrl = null,
            ShareExpires = null,
        };

    /// <summary>Everything but the content, which an open editor has.</summary>
    internal static DraftReport Describe(Draft draft)
    {
        var report = new DraftReport(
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
            Revision = "",
            IsPage = draft.IsPage ? true : null,
            PageId = draft.PageId,
            IsQuickFix = draft.IsQuickFix ? true : null,
            Brief = draft.Brief,
            PlannedDay = draft.PlannedDay,
            Deadline = draft.Deadline,
            Comments = draft.Comments,
            ShareUrl = draft.ShareSecret is null ? null : $"/newsroom/preview/{draft.Id}.{draft.ShareSecret}",
            ShareExpires = draft.ShareExpires,
        };
        // The version stands for the content. Hashing the report itself leaves out no field (RFC 9110, section 8.8.1).
        var hash = SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(report));
        return report with { Revision = $"{draft.Version}-{Convert.ToHexStringLower(hash, 0, 6)}" };
    }

    internal static DraftReport Create(Draft draft) =>
        Describe(draft) with
        {
            Article = DraftArticle.Parse(draft.Article),
        };
}
