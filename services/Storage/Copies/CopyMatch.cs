using Broadsheet.Contracts;
using Broadsheet.Storage.Articles;

namespace Broadsheet.Storage.Copies;

/// <summary>The stored articles that a received copy repeats.</summary>
/// <param name="Article">The article that it joins; null if it is a new article.</param>
/// <param name="Conflict">The conflict if it names an article that it may not join.</param>
/// <param name="Embargo">The end of the embargo under which its source has sent the same text with another id.</param>
internal sealed record CopyMatch(StoredArticle? Article, CopyConflict? Conflict = null, DateTimeOffset? Embargo = null);
