namespace Broadsheet.Webhooks;

/// <summary>A post of a live blog in a webhook's message. It has no text, because the blog may be killed.</summary>
/// <param name="Id">
/// Identifies the post within its live blog. Its text is at <c>/api/articles/{articleId}/posts/{id}</c>.
/// </param>
/// <param name="ArticleId">Id of the article that is the live blog.</param>
/// <param name="Revision">1 for a new post, and one more for each change.</param>
/// <param name="Address">URL of the post on the page of the live blog.</param>
/// <param name="Published">The time that readers see with the post. Posts are sorted by it.</param>
/// <param name="Updated">Time of its last change.</param>
/// <param name="IsKeyEvent">Whether it is listed among the key events at the top of the live blog.</param>
internal sealed record WebhookPost(
    string Id,
    string ArticleId,
    int Revision,
    string Address,
    DateTimeOffset Published,
    DateTimeOffset Updated,
    bool IsKeyEvent
);
