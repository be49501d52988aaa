namespace Broadsheet.Clients.Audience;

/// <summary>A mailbox provider that refuses most mails of a sending. None of its readers is suppressed.</summary>
/// <param name="SendingId">Id of the sending whose mails are refused.</param>
/// <param name="Domain">The domain of the readers' addresses.</param>
/// <param name="Readers">Number of its readers who lack the mail.</param>
/// <param name="Reply">The SMTP reply that the provider usually gives.</param>
/// <param name="Noticed">The time at which the site noticed it.</param>
public sealed record DomainBlock(string SendingId, string Domain, long Readers, string Reply, DateTimeOffset Noticed);
