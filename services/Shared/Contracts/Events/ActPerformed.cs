namespace Broadsheet.Contracts;

/// <summary>A key has done something that belongs in the audit log. It has no words of an article.</summary>
[SentBy("Admin", "Audience", "Ingestion", "Publication", "Social", "Webhooks")]
public sealed record ActPerformed
{
    /// <summary>Identifies the act, and sorts by its time.</summary>
    public required Guid Id { get; init; }

    /// <summary>The kind of act, such as <c>article.killed</c>.</summary>
    public required string Action { get; init; }

    /// <summary>Id of the article or picture, or the name of a key or webhook; null for the settings.</summary>
    public string? SubjectId { get; init; }

    /// <summary>Id of the key.</summary>
    public required string KeyId { get; init; }

    /// <summary>Name of the key, and of the person for whom it acted.</summary>
    public required string By { get; init; }

    /// <summary>Time of the act.</summary>
    public required DateTimeOffset PerformedAt { get; init; }
}
