using Broadsheet.Site.Comments;

namespace Broadsheet.Clients.Comments;

/// <summary>The state of an article's thread.</summary>
/// <param name="ArticleId">Id of the article that the comments are about. It also identifies the thread.</param>
/// <param name="Headline">The article's headline; absent while the article is off the site.</param>
/// <param name="Mode">
/// Whether readers can write and read comments. It is <c>Closed</c> also if the thread is too old or full.
/// </param>
/// <param name="Count">Number of published comments.</param>
/// <param name="IsOffered">Whether the settings give the article's section comments.</param>
public sealed record ThreadDetails(string ArticleId, string? Headline, ThreadMode Mode, long Count, bool IsOffered);
