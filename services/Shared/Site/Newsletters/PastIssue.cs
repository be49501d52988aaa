namespace Broadsheet.Site.Newsletters;

/// <summary>A sending in the archive of the newsletters.</summary>
/// <param name="Id">Id of the sending.</param>
/// <param name="Newsletter">Id of its newsletter.</param>
/// <param name="Time">Time at which it was due.</param>
/// <param name="IsDigest">Whether it lists stories. Otherwise it was the first of them, in full.</param>
/// <param name="ArticleIds">Its stories. Those that are not public any more are left out of the page.</param>
public sealed record PastIssue(
    string Id,
    string? Newsletter,
    DateTimeOffset Time,
    bool IsDigest,
    IReadOnlyList<string> ArticleIds
);
