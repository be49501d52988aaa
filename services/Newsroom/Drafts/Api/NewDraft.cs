using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>The content of a new draft, or the article or page whose draft is opened.</summary>
/// <param name="Article">The content of a new article. It is checked when the draft is published.</param>
/// <param name="ArticleId">In place of <c>article</c>: a stored article, or an item in review.</param>
/// <param name="PageId">In place of <c>article</c>: an existing static page.</param>
/// <param name="TranslateTo">With <c>articleId</c>: opens its translation into the language of an edition.</param>
/// <param name="IsPage">
/// With <c>article</c>: makes a static page from headline, standfirst, body, pictures and language. The slug is
/// its path.
/// </param>
/// <param name="IsQuickFix">With <c>articleId</c>: a draft of the live text, beside the shared draft.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record NewDraft(
    JsonObject? Article,
    string? ArticleId,
    string? PageId,
    string? TranslateTo,
    bool IsPage = false,
    bool IsQuickFix = false
);
