namespace Broadsheet.Clients.Audience;

/// <summary>Asks for a correction to be sent to those who got an article. Repeating it sends nothing more.</summary>
/// <param name="ArticleId">Id of the article.</param>
/// <param name="Language">Its language.</param>
/// <param name="Key">Tells the corrections of one article apart.</param>
public sealed record CorrectionOrder(string ArticleId, string Language, string Key);
