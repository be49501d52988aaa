namespace Broadsheet.Clients.Ingestion;

/// <summary>A rule of the redirect table, as the API gives it.</summary>
/// <param name="Id">Names it in the API. It changes with <paramref name="From"/>.</param>
/// <param name="From">The old URL: decoded, without a trailing slash or tracking parameters.</param>
/// <param name="To">A path on this site, or the URL of another.</param>
/// <param name="Status">301 (permanent) or 302 (temporary).</param>
/// <param name="Version">The number in its <c>ETag</c>, for <c>If-Match</c>.</param>
public sealed record ListedRedirect(string Id, string From, string To, int Status, int Version)
{
    /// <summary>Whether a live page has the old URL, so that the rule does not apply. Absent if unknown.</summary>
    public bool? IsShadowed { get; init; }

    /// <summary>For a single rule, true if it leads to a path at which this site has nothing; otherwise absent.</summary>
    public bool? LeadsNowhere { get; init; }
}
