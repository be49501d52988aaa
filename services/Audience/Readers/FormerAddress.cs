using Broadsheet.Contracts;

namespace Broadsheet.Audience.Readers;

/// <summary>An address that a reader has moved away from.</summary>
/// <param name="Id">Its hash, under which its mails are on record.</param>
/// <param name="Token">The secret in the links of those mails. It can only unsubscribe.</param>
/// <param name="Until">Time of the move.</param>
internal sealed record FormerAddress(string Id, string Token, DateTimeOffset Until) : ExtensibleRecord;
