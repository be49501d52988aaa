namespace Broadsheet.Webhooks;

/// <summary>A webhook as the API shows it.</summary>
internal sealed record WebhookReport
{
    /// <summary>Names the webhook in <c>/api/webhooks/{id}</c>.</summary>
    public required string Id { get; init; }

    /// <summary>The URL to which messages are posted.</summary>
    public required string Address { get; init; }

    /// <summary>A name by which operators recognise it; absent if it has none.</summary>
    public string? Label { get; init; }

    /// <summary>The types of messages that it gets; absent for all <c>article</c> types.</summary>
    public IReadOnlyList<string>? Types { get; init; }

    /// <summary>Time at which the webhook was added.</summary>
    public required DateTimeOffset Created { get; init; }

    /// <summary>Whether it responded with 410, and gets nothing until a replay resumes it.</summary>
    public bool IsPaused { get; init; }

    /// <summary>True while its receiver does not accept its messages; otherwise absent.</summary>
    public bool? IsFailing { get; init; }

    /// <summary>
    /// Key for the signatures, base64 behind <c>whsec_</c>. Only the response to its creation has it.
    /// </summary>
    public string? Secret { get; init; }

    public static WebhookReport Create(Subscriber webhook, bool withSecret = false) =>
        new()
        {
            Id = webhook.Id,
            Address = webhook.Address,
            Label = webhook.Label,
            Types = webhook.Types,
            Created = webhook.Created,
            IsPaused = webhook.IsPaused,
            IsFailing = webhook.IsPaused ? null : webhook.IsFailing,
            Secret = withSecret ? webhook.Secret : null,
        };
}
