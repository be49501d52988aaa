using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Reads;

namespace Broadsheet.Rendering.Pages;

/// <summary>Finds the most read articles of an edition.</summary>
internal sealed class MostReadArticles(IReadModel model, ReadRanking ranking)
{
    private const int MostOnPage = 10;

    // Some belong to other editions or were withdrawn.
    private const int Candidates = 25;

    // Fewer would not be a ranking.
    private const int Fewest = 5;

    /// <summary>
    /// The articles, the most read first; none if too few were read. Pages that list them are refreshed every few
    /// minutes, so the order needs no event.
    /// </summary>
    public async Task<IReadOnlyList<Article>> FindAsync(Edition edition, CancellationToken cancellation)
    {
        if (ranking.Order is not { Count: >= Fewest } order)
            return [];
        var articles = (await model.FindAsync([.. order.Take(Candidates)], cancellation))
            .Where(article => article.MayBePromoted() && SectionAddresses.EditionOf(article) == edition.Segment)
            .Take(MostOnPage)
            .ToList();
        return articles.Count < Fewest ? [] : articles;
    }
}
