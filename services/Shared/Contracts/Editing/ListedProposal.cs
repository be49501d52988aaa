namespace Broadsheet.Contracts;

/// <summary>An update from a source that waits for an editor's approval.</summary>
/// <param name="Id">
/// Names the proposal in the URLs that take or ignore it. Each proposed text has its own. It is <c>embargo</c> if the
/// source no longer names the article's embargo; taking that proposal releases the article.
/// </param>
/// <param name="Source">Name of the source that sent it.</param>
/// <param name="Received">Time at which the site received this text.</param>
/// <param name="Status">Whether the source has this text as published or as withdrawn.</param>
/// <param name="Headline">The proposed headline, as plain text.</param>
/// <param name="Standfirst">The proposed summary below the headline; absent if it has none.</param>
/// <param name="Body">The proposed text, as sanitised HTML.</param>
/// <param name="Changes">
/// Names of the fields that the source has changed. Taking the proposal applies only these.
/// </param>
/// <param name="Article">The whole article as the source has it, without the editors' changes.</param>
public sealed record ListedProposal(
    string Id,
    string Source,
    DateTimeOffset Received,
    ArticleStatus Status,
    string Headline,
    string? Standfirst,
    string Body,
    IReadOnlyList<string> Changes,
    Article Article
)
{
    /// <summary>The id of the proposal to release a story whose source no longer names its embargo.</summary>
    public const string DroppedEmbargoId = "embargo";

    /// <summary>The end of the embargo that the source no longer names; absent for other proposals.</summary>
    public DateTimeOffset? DroppedEmbargo { get; init; }
}
