namespace Broadsheet.Ingestion.Sources.Admin;

/// <summary>A feed of a site.</summary>
/// <param name="Address">Its address.</param>
/// <param name="Title">Its title.</param>
/// <param name="Format">Its format: <c>RSS 2.0</c>.</param>
/// <param name="Language">Its language, BCP 47.</param>
/// <param name="Items">Number of its items.</param>
/// <param name="Headlines">Headlines of the first items.</param>
internal sealed record FeedCandidate(
    string Address,
    string Title,
    string Format,
    string? Language,
    int Items,
    IReadOnlyList<string> Headlines
);
