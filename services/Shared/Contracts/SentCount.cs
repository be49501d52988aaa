namespace Broadsheet.Contracts;

/// <summary>The messages that have left the site with an article, or may have. No kill can call them back.</summary>
public sealed record SentCount(long Mails, long Notifications);
