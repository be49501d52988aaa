namespace Broadsheet.Contracts;

/// <summary>A page of the redirect table. <paramref name="Next"/> is the next page's <c>after</c>, or null.</summary>
public sealed record RedirectListPage(IReadOnlyList<ListedRedirect> Redirects, string? Next);
