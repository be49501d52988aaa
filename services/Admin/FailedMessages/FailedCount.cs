namespace Broadsheet.Admin.FailedMessages;

/// <summary>The result of retrying or dropping failed messages.</summary>
/// <param name="Messages">Number of messages that were sent again or dropped.</param>
internal sealed record FailedCount(int Messages);
