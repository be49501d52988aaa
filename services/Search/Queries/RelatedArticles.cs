using Broadsheet.Search.Engines;
using Broadsheet.Search.Indexing;
using Broadsheet.Search.Language;
using Lucene.Net.Index;
using Lucene.Net.Search;

namespace Broadsheet.Search.Queries;

/// <summary>
/// Finds articles on the subject of another: they share its topics or its significant words, and recent ones come
/// first. They are in its language, and each is about another story.
/// </summary>
internal static class RelatedArticles
{
    // Parts of the score, which is 1 for an article of today that shares everything.
    private const float TopicWeight = 0.6f,
        WordWeight = 0.3f,
        RecencyWeight = 0.1f;
    private const float RecencyHalfLifeDays = 14;

    // Different articles have at most about half of their significant words in common. Near copies have more, but they
    // are in the same story.
    private const float MostCommonWords = 0.5f;

    // Least score without recency: a quarter of the significant words, or a telling topic. Measured on the newswire of
    // 1987 with sports reports of 2004 among it: 1 % of these got an article of the newswire, 42 % without a minimum.
    private const float MinRelevance = 0.15f;

    private const int MaxCandidates = 50;
    private const int MinWithPicture = 2;
    private const int MaxCharacters = 4_000;
    private const int MaxSignificantTerms = 16;
    private const int HeadlineWeight = 3;

    // Share of the significant words that must match. A single word in common is chance.
    private const double MinSharedRatio = 0.25;

    /// <summary>
    /// Returns the ids of at most <paramref name="count"/> articles, the most related first. Two of them have a picture
    /// if there are such. Empty if no other is related, and null for an article that is not in the index.
    /// </summary>
    public static async Task<IReadOnlyList<string>?> FindRelatedAsync(
        this IIndexView index,
        string id,
        int count,
        DateTimeOffset now
    )
    {
        var articleTerm = new Term(IndexFields.Id, id);
        var own = (await index.RankAsync(new(new TermQuery(articleTerm)), new(1))).Hits;
        if (await index.LoadAsync(own) is not [var article])
            return null;
        var counts = CountTerms(article);
        var (wordQueries, topicQueries) = await index.ReadTermsAsync(terms =>
            (CreateTermQueries(terms, counts), CreateTopicQueries(terms, article))
        );
        var query = new BooleanQuery();
        if (await CreateWordQueryAsync(index, wordQueries, own) is { } wordQuery)
            query.Add(wordQuery, Occur.SHOULD);
        foreach (var topicQuery in topicQueries)
            query.Add(topicQuery, Occur.SHOULD);
        if (query.Clauses.Count == 0)
            return [];
        query.Add(new TermQuery(articleTerm), Occur.MUST_NOT);
        if (article.Story is { } story)
            query.Add(new TermQuery(new Term(IndexFields.Story, story)), Occur.MUST_NOT);
        var best = await index.RankAsync(
            new(query, Within: new Term(IndexFields.Language, TextAnalyzer.LanguageOf(article.Language))),
            new Ranking(MaxCandidates, Recency: AddRecency(now), ReadsStories: true)
        );
        return Choose(best.Hits.TakeWhile(hit => hit.Score > 0).DistinctBy(hit => hit.Story ?? hit.Id), count);
    }

    private static RecencyRule AddRecency(DateTimeOffset now) =>
        new(
            now,
            (score, days) =>
                score < MinRelevance ? 0 : score + RecencyWeight * MathF.Pow(0.5f, (float)(days / RecencyHalfLifeDays)),
            $"_score < {MinRelevance} ? 0 : _score + {RecencyWeight} * Math.pow(0.5, days / {RecencyHalfLifeDays})"
        );

    // The first ones, of which the last give way to others with a picture if there are too few.
    private static IReadOnlyList<string> Choose(IEnumerable<IndexHit> candidates, int count)
    {
        var all = candidates.ToList();
        var chosen = all.Take(count).ToList();
        var missing = Math.Min(MinWithPicture, chosen.Count) - chosen.Count(candidate => candidate.HasPicture);
        foreach (var other in all.Skip(count).Where(candidate => candidate.HasPicture).Take(Math.Max(0, missing)))
        {
            chosen.RemoveAt(chosen.FindLastIndex(candidate => !candidate.HasPicture));
            chosen.Add(other);
        }
        return [.. chosen.Select(candidate => candidate.Id)];
    }

    // A topic counts by how telling it is: 1 if only this article has it, next to nothing if half of all have it.
    private static IEnumerable<Query> CreateTopicQueries(ITermDictionary terms, IndexedArticle article)
    {
        var articleCount = Math.Max(1, terms.ArticleCount);
        var topics = article
            .Topics.Select(topic => new Term(IndexFields.Topic, topic))
            .Select(term => (Term: term, Articles: terms.CountArticles(term.Field, term.Text)))
            .Where(topic => topic.Articles > 1 && !IsCommon(topic.Articles, articleCount))
            .Select(topic =>
                (topic.Term, Weight: Math.Log(1 + (double)articleCount / topic.Articles) / Math.Log(1 + articleCount))
            )
            .ToList();
        var sum = topics.Sum(topic => topic.Weight);
        return topics.Select(topic => new ConstantScoreQuery(new TermQuery(topic.Term))
        {
            Boost = (float)(TopicWeight * topic.Weight * topic.Weight / sum),
        });
    }

    // Words and topics of more than a third of all articles tell nothing.
    private static bool IsCommon(int articles, int articleCount) => articles > Math.Max(3, articleCount / 3);

    private static async Task<BooleanQuery?> CreateWordQueryAsync(
        IIndexView index,
        List<TermQuery> significantTerms,
        IReadOnlyList<IndexHit> article
    )
    {
        if (significantTerms.Count == 0)
            return null;
        var words = new BooleanQuery
        {
            MinimumNumberShouldMatch = Math.Max(
                Math.Min(2, significantTerms.Count),
                (int)(significantTerms.Count * MinSharedRatio)
            ),
        };
        foreach (var term in significantTerms)
            words.Add(term, Occur.SHOULD);
        // An article matches its own words best. Its score makes those of others comparable.
        if (await index.ScoreAsync(words, article) is not [> 0 and var ownScore])
            return null;
        words.Boost = WordWeight / (MostCommonWords * ownScore);
        return words;
    }

    private static List<TermQuery> CreateTermQueries(ITermDictionary terms, Dictionary<string, int> counts)
    {
        var queries = new List<TermQuery>();
        foreach (var (term, weight) in GetSignificantTerms(terms, counts))
        {
            var query = terms.PrepareQuery(new(IndexFields.Text, term));
            query.Boost = (float)weight;
            queries.Add(query);
        }
        return queries;
    }

    private static Dictionary<string, int> CountTerms(IndexedArticle article)
    {
        var language = TextAnalyzer.LanguageOf(article.Language);
        var text = $"{article.Standfirst}\n{article.Text}";
        var counts = new Dictionary<string, int>();
        foreach (var token in TextAnalyzer.Analyze(language, TextFolding.Fold(article.Headline)))
            counts[token.Term] = counts.GetValueOrDefault(token.Term) + HeadlineWeight;
        foreach (
            var token in TextAnalyzer.Analyze(
                language,
                TextFolding.Fold(text.Length > MaxCharacters ? text[..MaxCharacters] : text)
            )
        )
            counts[token.Term] = counts.GetValueOrDefault(token.Term) + 1;
        return counts;
    }

    // Ranks terms by their frequency in the article and their rarity elsewhere. Terms of only this article come last:
    // on a small site they show that it has little in common with others.
    private static List<(string Term, double Weight)> GetSignificantTerms(
        ITermDictionary terms,
        Dictionary<string, int> counts
    )
    {
        var articleCount = Math.Max(1, terms.ArticleCount);
        return
        [
            .. counts
                // In the order of the index, so that its cursors only move forward.
                .OrderBy(word => word.Key, StringComparer.Ordinal)
                .Select(word =>
                    (Term: word.Key, Count: word.Value, Articles: terms.CountArticles(IndexFields.Text, word.Key))
                )
                .Where(word => word.Articles > 0 && !IsCommon(word.Articles, articleCount))
                .Select(word =>
                    (
                        word.Term,
                        Weight: Math.Sqrt(word.Count) * Math.Log(1 + (double)articleCount / word.Articles),
                        IsShared: word.Articles > 1
                    )
                )
                .OrderByDescending(word => word.IsShared)
                .ThenByDescending(word => word.Weight)
                .ThenBy(word => word.Term, StringComparer.Ordinal)
                .Take(MaxSignificantTerms)
                .Select(word => (word.Term, word.Weight)),
        ];
    }
}
