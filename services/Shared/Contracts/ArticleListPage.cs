namespace Broadsheet.Contracts;

/// <summary>A page of the desk's list. Send <c>next</c> as <c>after</c>; the last page has none.</summary>
public sealed record ArticleListPage(IEnumerable<ListedArticle> Articles, string? Next);
