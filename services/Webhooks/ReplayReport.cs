namespace Broadsheet.Webhooks;

/// <summary>The result of a request to send a webhook's messages again.</summary>
/// <param name="Messages">Number of messages that are queued again.</param>
internal sealed record ReplayReport(int Messages);
