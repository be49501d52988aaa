using Broadsheet.Contracts;

namespace Broadsheet.Admin.FailedMessages;

/// <summary>The large parts of a failed message.</summary>
/// <param name="Body">The event as JSON.</param>
/// <param name="Details">The exception with its stack trace.</param>
internal sealed record FailedMessageContent(string Body, string? Details) : ExtensibleRecord;
