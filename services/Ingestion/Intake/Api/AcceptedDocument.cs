namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>The response to a document. Its articles are stored, to be published or reviewed.</summary>
/// <param name="Id">Id of its first article.</param>
/// <param name="Page">Permanent URL that redirects to the first article's page.</param>
/// <param name="Receipts">URL of the first article's receipts, which show its progress.</param>
/// <param name="Articles">Every article of the document, in its order.</param>
/// <param name="Dropped">Reasons for the items that were left out, one sentence each.</param>
internal sealed record AcceptedDocument(
    string Id,
    string Page,
    string Receipts,
    IReadOnlyList<AcceptedArticle> Articles,
    IReadOnlyList<string> Dropped
)
{
    /// <summary>
    /// The notices of all its articles, such as an order that matches none; absent if there are none.
    /// </summary>
    public string? Notice { get; init; }

    /// <summary><c>review</c> or <c>rejected</c> if its first article is not published; otherwise absent.</summary>
    public string? State { get; init; }
}
