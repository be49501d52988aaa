using Broadsheet.Search.Engines;
using Broadsheet.Search.Indexing;
using Broadsheet.Search.Language;
using Lucene.Net.Index;
using Lucene.Net.Search;

namespace Broadsheet.Search.Queries;

/// <summary>Corrects query words that occur in no article.</summary>
internal static class SpellingSuggester
{
    private const int MaxCandidates = 30;

    // Typing errors are rare in the first letter. Varying it too would scan all words of the index.
    private const int PrefixLength = 1;

    /// <summary>
    /// The query with unknown words replaced by the most likely similar words of the index; null if there are none.
    /// </summary>
    public static async Task<string?> SuggestAsync(IIndexView index, string query, ParsedQuery parsedQuery)
    {
        var suggestion = query;
        foreach (var word in parsedQuery.UnknownWords)
            if (
                !(
                    parsedQuery.CreateOtherSpellingsQuery(word) is { } others
                    && await index.CountAsync(new(others), 1) > 0
                ) && await FindNearestWordAsync(index, word) is { } nearest
            )
                suggestion = suggestion.Replace(word, nearest, StringComparison.OrdinalIgnoreCase);
        return suggestion == query ? null : suggestion;
    }

    // The index stores normalised words. The suggestion uses the spelling of an article.
    private static string GetWrittenForm(IndexedArticle article, string term)
    {
        foreach (var text in new[] { article.Headline, article.Standfirst ?? "", article.Text })
            if (
                TextAnalyzer.AnalyzeExact(TextFolding.Fold(text)).FirstOrDefault(token => token.Term == term) is
                { Term: not null } token
            )
                return text[token.Start..token.End].ToLowerInvariant();
        return term;
    }

    // Finds the nearest word within one or two edits; a swap of neighbours counts as one. Of equally near words, the
    // one in the most articles wins.
    private static async Task<string?> FindNearestWordAsync(IIndexView index, string word)
    {
        var edits = word.Length switch
        {
            < 4 => 0,
            < 6 => 1,
            _ => 2,
        };
        if (edits == 0)
            return null;
        var term = TextAnalyzer.AnalyzeExact(word)[0].Term;
        foreach (
            var similar in (await index.FindSimilarWordsAsync(term, edits, PrefixLength, MaxCandidates))
                .OrderByDescending(similar => similar.Similarity)
                .ThenByDescending(similar => similar.Count)
                .ThenBy(similar => similar.Term, StringComparer.Ordinal)
        )
        {
            // The index keeps the words of removed articles until it merges their segment.
            var found = await index.RankAsync(new(new TermQuery(new Term(IndexFields.Exact, similar.Term))), new(1));
            if (await index.LoadAsync(found.Hits) is [var article])
                return GetWrittenForm(article, similar.Term);
        }
        return null;
    }
}
