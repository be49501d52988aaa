namespace Broadsheet.Contracts;

/// <summary>A page of the list of articles.</summary>
/// <param name="Articles">
/// The articles, sorted by their last change. A page can be short or empty and still have a <see cref="Next"/>.
/// </param>
/// <param name="Next">The value of <c>after</c> for the next page; absent on the last.</param>
public sealed record ArticleListPage(IEnumerable<ListedArticle> Articles, string? Next);
