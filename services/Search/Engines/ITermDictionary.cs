using Lucene.Net.Index;
using Lucene.Net.Search;

namespace Broadsheet.Search.Engines;

/// <summary>The terms of the index. Counts include replaced articles until the engine merges their segment.</summary>
internal interface ITermDictionary
{
    /// <summary>The languages of the articles, in ordinal order.</summary>
    IReadOnlyList<string> Languages { get; }

    /// <summary>The approximate number of all articles.</summary>
    int ArticleCount { get; }

    /// <summary>The number of articles with a term.</summary>
    int CountArticles(string field, string term);

    /// <summary>A query for a term that will run several times, on the view that this dictionary is of.</summary>
    TermQuery PrepareQuery(Term term) => new(term);

    /// <summary>The first terms of <see cref="Indexing.IndexFields.LongWords"/> that have a beginning.</summary>
    IEnumerable<(string Word, int Count)> ReadLongWords(string start, int count);
}
