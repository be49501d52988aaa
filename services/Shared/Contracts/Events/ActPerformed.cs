namespace Broadsheet.Contracts;

/// <summary>Somebody has done something that belongs in the audit log. It has no words of an article.</summary>
[SentBy("Admin", "Audience", "Ingestion", "Newsroom", "Publication", "Social", "Webhooks")]
public sealed record ActPerformed
{
    /// <summary>The action of a write whose outcome is unknown. Its subject is the method and the path.</summary>
    public const string Interrupted = "request.interrupted";

    /// <summary>Identifies the act, and sorts by its time.</summary>
    public required Guid Id { get; init; }

    /// <summary>The kind of act, such as <c>article.killed</c>.</summary>
    public required string Action { get; init; }

    /// <summary>Id of the article or picture, or the name of another object; null for the settings.</summary>
    public string? SubjectId { get; init; }

    /// <summary>Id of the key; empty if the sender has none, or has an <see cref="ActorId"/>.</summary>
    public required string KeyId { get; init; }

    /// <summary>The sender's id in the audit log, if Newsroom has got the request.</summary>
    public string? ActorId { get; init; }

    /// <summary>Name of the key, and of the person for whom it acted.</summary>
    public required string By { get; init; }

    /// <summary>Time of the act.</summary>
    public required DateTimeOffset PerformedAt { get; init; }
}
