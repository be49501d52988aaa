namespace Broadsheet.Clients.Search;

/// <summary>The articles that a search has found, the best first.</summary>
public sealed record SearchHits(IReadOnlyList<SearchHits.Entry> Hits)
{
    public sealed record Entry(string Id, string Headline, string Path);
}
