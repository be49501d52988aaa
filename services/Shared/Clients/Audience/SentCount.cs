namespace Broadsheet.Clients.Audience;

/// <summary>The messages that have left the site with an article, or may have. No kill can call them back.</summary>
/// <param name="Mails">Number of newsletter mails with the article.</param>
/// <param name="Notifications">Number of push notifications with the article.</param>
public sealed record SentCount(long Mails, long Notifications);
