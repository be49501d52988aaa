using Broadsheet.Contracts;

namespace Broadsheet.Webhooks;

/// <summary>A request to add a webhook.</summary>
[SentBack(typeof(WebhookReport))]
internal sealed record WebhookSettings
{
    /// <summary>
    /// The http or https URL to which messages are posted. Private networks must be allowed in the site's
    /// configuration.
    /// </summary>
    public string? Address { get; init; }

    /// <summary>A name by which operators recognise it, truncated to 100 characters.</summary>
    public string? Label { get; init; }

    /// <summary>
    /// The types of messages to send, such as <c>article.published</c>, <c>post.updated</c> or <c>member.joined</c>. By
    /// default all <c>article</c> types.
    /// </summary>
    public IReadOnlyList<string>? Types { get; init; }
}
