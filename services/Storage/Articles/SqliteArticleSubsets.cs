using Broadsheet.Contracts;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// The partial indexes of the desk's lists. SQLite computes them from the JSON, so they are right whichever release
/// wrote a row.
/// </summary>
internal static class SqliteArticleSubsets
{
    private const string ByTime = "stored_at, id";
    private const string Embargo = "unixepoch(json_extract(json, '$.article.embargo'))";
    private const string Date = "unixepoch(json_extract(json, '$.article.firstPublished'))";
    private const string Desk =
        "(json_extract(json, '$.isFromSource') IS NOT 1 OR json_extract(json, '$.isKeptByDesk') IS 1)";
    private const string Withdrawn = "json_extract(json, '$.article.status') = 'Withdrawn'";

    private static readonly string Unerased = $"version < {Erasure.Version}";

    private static readonly Dictionary<ArticleSubset, (string Name, string Columns, string Condition)> Indexes = new()
    {
        [ArticleSubset.All] = ("articles_unerased", ByTime, Unerased),
        [ArticleSubset.Embargoed] = ("articles_embargoed", Embargo, $"{Embargo} IS NOT NULL"),
        [ArticleSubset.Withdrawn] = ("articles_withdrawn", ByTime, Withdrawn),
        [ArticleSubset.Killed] = ("articles_killed", ByTime, "json_extract(json, '$.article.kill') IS NOT NULL"),
        [ArticleSubset.WithdrawnUnkilled] = (
            "articles_unpublished",
            ByTime,
            $"{Unerased} AND {Withdrawn} AND json_extract(json, '$.article.kill') IS NULL"
        ),
        [ArticleSubset.Unmigrated] = (
            "articles_unmigrated",
            ByTime,
            $"{Withdrawn} AND json_extract(json, '$.firstPublicVersion') IS NULL"
        ),
        // Quotation marks within texts are escaped, so only the field itself matches.
        [ArticleSubset.WithProposals] = (
            "articles_with_proposals",
            ByTime,
            "instr(json_extract(json, '$.others'), '\"isProposal\":true') > 0"
        ),
        [ArticleSubset.WithDroppedEmbargo] = (
            "articles_with_dropped_embargo",
            ByTime,
            "json_extract(json, '$.droppedEmbargo') IS NOT NULL"
        ),
        [ArticleSubset.WithPlans] = ("articles_with_plans", ByTime, "json_array_length(json, '$.plans') > 0"),
        [ArticleSubset.Live] = ("articles_live", ByTime, "json_extract(json, '$.article.kind') = 'Live'"),
    };

    /// <summary>Statements that create the missing indexes.</summary>
    public static string Schema =>
        string.Concat(
            Indexes.Values.Select(index =>
                $"CREATE INDEX IF NOT EXISTS {index.Name} ON articles ({index.Columns}) WHERE {index.Condition};"
            )
        ) + $"CREATE INDEX IF NOT EXISTS articles_of_desk ON articles ({Date}) WHERE {Desk};";

    /// <summary>The query of the desk's stories, with the period in whole seconds.</summary>
    public static string CreateDeskQuery(bool isNewestFirst) =>
        CreateQuery("articles_of_desk", $"{Desk} AND {Date} BETWEEN $since AND $before", isNewestFirst);

    /// <summary>
    /// The query of a subset, with <c>$stored</c>, <c>$id</c>, <c>$limit</c> and <c>$now</c> in seconds. It names its
    /// index, so that it fails rather than reads all articles.
    /// </summary>
    public static string CreateQuery(ArticleSubset subset, bool isNewestFirst)
    {
        var (index, condition) = subset switch
        {
            ArticleSubset.Pinned => ("articles_pinned", "json_extract(json, '$.article.pin') IS NOT NULL"),
            ArticleSubset.Embargoed => (Indexes[subset].Name, $"{Embargo} >= $now"),
            _ => (Indexes[subset].Name, Indexes[subset].Condition),
        };
        return CreateQuery(index, condition, isNewestFirst);
    }

    private static string CreateQuery(string index, string condition, bool isNewestFirst)
    {
        var (follows, direction) = isNewestFirst ? ("<", "DESC") : (">", "ASC");
        return $"""
            SELECT json, announced FROM articles INDEXED BY {index}
            WHERE {condition} AND (stored_at, id) {follows} ($stored, $id)
            ORDER BY stored_at {direction}, id {direction} LIMIT $limit
            """;
    }
}
