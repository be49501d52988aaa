namespace Broadsheet.Admin.FailedMessages;

/// <summary>The number of messages that were sent again or dropped.</summary>
internal sealed record FailedCount(int Messages);
