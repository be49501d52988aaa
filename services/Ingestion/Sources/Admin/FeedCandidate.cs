namespace Broadsheet.Ingestion.Sources.Admin;

/// <summary>A feed that was found on a website.</summary>
/// <param name="Address">URL of the feed. Send it as <c>address</c> to add the feed as a source.</param>
/// <param name="Title">The name that the feed gives itself.</param>
/// <param name="Format">Name and version of its format, such as <c>RSS 2.0</c>.</param>
/// <param name="Language">Its language, BCP 47.</param>
/// <param name="Items">Number of items that the feed has now.</param>
/// <param name="Headlines">Headlines of its first five items.</param>
internal sealed record FeedCandidate(
    string Address,
    string Title,
    string Format,
    string? Language,
    int Items,
    IReadOnlyList<string> Headlines
);
