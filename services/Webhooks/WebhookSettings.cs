namespace Broadsheet.Webhooks;

/// <summary>A request to add a webhook.</summary>
internal sealed record WebhookSettings
{
    /// <summary>The http or https address that takes the messages.</summary>
    public string? Address { get; init; }

    /// <summary>Name for operators.</summary>
    public string? Label { get; init; }

    /// <summary>Types of messages; those of articles if left out.</summary>
    public IReadOnlyList<string>? Types { get; init; }
}
