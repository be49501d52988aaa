using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Sources;

/// <summary>An article that was accepted from a source.</summary>
/// <param name="Id">Names the article in <c>/api/articles/{id}</c>.</param>
/// <param name="Headline">The headline as the source sent it.</param>
/// <param name="At">Time at which the site accepted it.</param>
internal sealed record RecentArticle(string Id, string Headline, DateTimeOffset At) : ExtensibleRecord;
