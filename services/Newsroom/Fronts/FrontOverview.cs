using Broadsheet.Contracts;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site.Fronts;

namespace Broadsheet.Newsroom.Fronts;

/// <summary>The data of a front's editor.</summary>
/// <param name="Front">The front as the API has it.</param>
/// <param name="Title">Its name for people.</param>
/// <param name="Rows">The draft with its backfill.</param>
public sealed record FrontOverview(FrontReport Front, string Title, IReadOnlyList<FrontRow> Rows)
{
    /// <summary>The words of the search for articles.</summary>
    public string Words { get; init; } = "";

    /// <summary>The articles that the search offers; null if it failed.</summary>
    public IReadOnlyList<ListedArticle>? Found { get; init; }

    public string Url => FrontLinks.GetUrl(Front.Id);

    public FrontRow? FindRow(string? articleId) =>
        articleId is null ? null : Rows.FirstOrDefault(row => row.ArticleId == articleId);
}
