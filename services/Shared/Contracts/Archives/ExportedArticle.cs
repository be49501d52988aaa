namespace Broadsheet.Contracts;

/// <summary>An article for the site's export, whether readers get it or not.</summary>
/// <param name="Id">Id of the article.</param>
/// <param name="State">One of <see cref="ArticleStates"/>.</param>
public sealed record ExportedArticle(string Id, string State)
{
    /// <summary>
    /// The whole article. Null if it was killed, if its source withdrew it, or if its right has ended.
    /// </summary>
    public Article? Article { get; init; }

    /// <summary>The other paths at which readers have had it.</summary>
    public IReadOnlyList<string> EarlierPaths { get; init; } = [];

    /// <summary>The posts of a live blog that readers get, the newest first.</summary>
    public IReadOnlyList<LivePost> Posts { get; init; } = [];

    /// <summary>Whether a change of it is scheduled.</summary>
    public bool HasPlans { get; init; }
}
