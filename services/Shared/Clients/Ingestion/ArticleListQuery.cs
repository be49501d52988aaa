using Broadsheet.Contracts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>A page of the list of articles, the newest change first. Null filters nothing.</summary>
/// <param name="Limit">The most articles.</param>
/// <param name="State">One of <see cref="ArticleStates"/>.</param>
/// <param name="After">The <see cref="ArticleListPage.Next"/> of the page before.</param>
public sealed record ArticleListQuery(int Limit, string? State = null, string? After = null)
{
    public bool IsOldestFirst { get; init; }

    public bool HasProposals { get; init; }

    public bool HasOriginalChange { get; init; }

    /// <summary>Leaves out the wire items that the desk has not taken.</summary>
    public bool IsDeskOnly { get; init; }

    /// <summary>Ids with commas between them.</summary>
    public string? Ids { get; init; }

    public string? TranslationOf { get; init; }

    public string? Story { get; init; }

    /// <summary>A date in the publication's zone, or a time.</summary>
    public string? PublishedSince { get; init; }

    public string? PublishedBefore { get; init; }

    public string? Text { get; init; }

    public string? Section { get; init; }

    public string? Author { get; init; }

    public string? Kind { get; init; }

    public string? Language { get; init; }

    internal string? Has =>
        this switch
        {
            { HasProposals: true } => "proposals",
            { HasOriginalChange: true } => "originalChange",
            { IsDeskOnly: true } => "desk",
            _ => null,
        };
}
