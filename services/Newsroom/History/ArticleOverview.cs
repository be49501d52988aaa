using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;

namespace Broadsheet.Newsroom.History;

/// <summary>The current version of a stored article, with its state and receipts.</summary>
public sealed record ArticleOverview(ArticleDetails Details, Article Article)
{
    /// <summary><c>published</c>, <c>embargoed</c>, <c>withdrawn</c> or <c>killed</c>.</summary>
    public string State => Details.State!;

    /// <summary>Path of its page in the newsroom.</summary>
    public string Url => $"/newsroom/articles/{Article.Id}";

    /// <summary>The value that a form sends back to say what the person has seen.</summary>
    public string Seen => FormatSeen(Article.Version, State);

    /// <summary>Joins version and state. The end of an embargo changes the state without a new version.</summary>
    public static string FormatSeen(int version, string state) => $"{version}-{state}";

    /// <summary>The article as a list has it.</summary>
    public ListedArticle ToListed() =>
        new ListedArticle(
            Article.Id,
            Article.Version,
            State,
            Details.Stored ?? Article.Updated,
            Details.By,
            Article.Headline,
            Article.Section,
            Article.Source.Name,
            Article.Path,
            Details.Proposals,
            Details.Plans,
            Details.StoppedPlans
        )
        {
            OriginalChange = Details.OriginalChange,
        }.AddDetails(Article);
}
