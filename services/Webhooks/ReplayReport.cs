namespace Broadsheet.Webhooks;

/// <summary>Number of messages that are sent again.</summary>
internal sealed record ReplayReport(int Messages);
