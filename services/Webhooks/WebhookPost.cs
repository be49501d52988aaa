namespace Broadsheet.Webhooks;

/// <summary>A post of a live blog in a webhook's message. It has no text, because the blog may be killed.</summary>
/// <param name="Id">Id of the post.</param>
/// <param name="ArticleId">Id of the live blog.</param>
/// <param name="Revision">Revision of the post.</param>
/// <param name="Address">URL of the post on the page of the live blog.</param>
/// <param name="Published">Time of the post.</param>
/// <param name="Updated">Time of its last change.</param>
/// <param name="IsKeyEvent">Whether it is a key event.</param>
internal sealed record WebhookPost(
    string Id,
    string ArticleId,
    int Revision,
    string Address,
    DateTimeOffset Published,
    DateTimeOffset Updated,
    bool IsKeyEvent
);
