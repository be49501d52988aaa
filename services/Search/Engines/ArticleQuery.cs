using Lucene.Net.Index;
using Lucene.Net.Search;

namespace Broadsheet.Search.Engines;

/// <summary>A query with the filters that do not change its scores.</summary>
/// <param name="Query">Selects and scores articles.</param>
/// <param name="HasWords">False if it also matches withdrawn articles, which the engine must then leave out.</param>
/// <param name="Within">A term that the articles must have.</param>
/// <param name="From">The earliest first publication.</param>
/// <param name="To">The latest first publication.</param>
internal sealed record ArticleQuery(
    Query Query,
    bool HasWords = true,
    Term? Within = null,
    DateTimeOffset? From = null,
    DateTimeOffset? To = null
);
