namespace Broadsheet.Webhooks;

/// <summary>A request to send a webhook's messages again.</summary>
internal sealed record ReplayRequest
{
    /// <summary>Messages from this time on; by default those of three days.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>Whether accepted messages are sent again too; otherwise only those that failed.</summary>
    public bool All { get; init; }
}
