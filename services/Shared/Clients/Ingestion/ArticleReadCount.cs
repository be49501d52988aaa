namespace Broadsheet.Clients.Ingestion;

/// <summary>An article and the number of its reads.</summary>
/// <param name="Id">Names the article in <c>/api/articles/{id}</c>.</param>
/// <param name="Reads">Requests for its page in the days of the report.</param>
/// <param name="Headline">Its current headline; absent while Storage is down.</param>
/// <param name="Path">Path of its page on the site; absent while Storage is down.</param>
public sealed record ArticleReadCount(string Id, long Reads, string? Headline, string? Path)
{
    /// <summary>True if a note retracts the article; otherwise absent.</summary>
    public bool? IsRetracted { get; init; }
}
