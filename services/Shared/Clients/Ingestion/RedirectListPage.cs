namespace Broadsheet.Clients.Ingestion;

/// <summary>A page of the redirect table.</summary>
/// <param name="Redirects">The rules on this page: 50 by default, and at most 500 with <c>limit</c>.</param>
/// <param name="Next">The value of <c>after</c> for the next page; absent on the last.</param>
public sealed record RedirectListPage(IReadOnlyList<ListedRedirect> Redirects, string? Next);
