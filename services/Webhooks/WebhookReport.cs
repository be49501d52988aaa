namespace Broadsheet.Webhooks;

/// <summary>A webhook as the API shows it.</summary>
internal sealed record WebhookReport
{
    public required string Id { get; init; }

    public required string Address { get; init; }

    public string? Label { get; init; }

    public IReadOnlyList<string>? Types { get; init; }

    public required DateTimeOffset Created { get; init; }

    /// <summary>Whether it answered 410 and gets nothing until it is resumed by a replay.</summary>
    public bool IsPaused { get; init; }

    /// <summary>Key for the signatures, base64 behind <c>whsec_</c>. Only the answer to its creation has it.</summary>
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
            Secret = withSecret ? webhook.Secret : null,
        };
}
