namespace Broadsheet.Contracts;

/// <summary>Some articles for the site's export. An article that changes meanwhile comes again at the end.</summary>
/// <param name="Articles">The articles, in the order of their last change.</param>
/// <param name="Next">The value of <c>after</c> for the next page; null after the last.</param>
/// <param name="Total">Number of all articles; only the first page has it.</param>
public sealed record ExportedArticlePage(IReadOnlyList<ExportedArticle> Articles, string? Next, long? Total)
{
    /// <summary>Storage's endpoint. The gateway does not forward it.</summary>
    public const string Path = "/articles/site-export";
}
