using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.Views;
using Broadsheet.Site.Fronts;

namespace Broadsheet.Rendering.Fronts;

/// <summary>The top of a front whose lead has a shape.</summary>
/// <param name="Shape">That shape.</param>
/// <param name="Lead">The lead, with its slot's headline and picture.</param>
/// <param name="Links">The stories that are grouped below it.</param>
/// <param name="Rows">The other top stories.</param>
internal sealed record Splash(FrontShape Shape, Article Lead, IReadOnlyList<Article> Links, IReadOnlyList<Band> Rows)
{
    private const int MostLinks = 4;

    public IEnumerable<Article> Articles => [Lead, .. Links, .. Rows.SelectMany(row => row.Articles)];

    /// <summary>Null if the first of the order has no shape.</summary>
    /// <param name="front">The front.</param>
    /// <param name="order">Its articles in their order.</param>
    /// <param name="newest">The newest articles, among which are those about the lead's story.</param>
    public static Splash? Find(CuratedFront front, IReadOnlyList<PlacedArticle> order, IReadOnlyList<Article> newest)
    {
        if (order is not [{ Article: var lead }, ..] || front.FindShape(lead) is not { } shape)
            return null;
        var grouped = order
            .Skip(1)
            .TakeWhile(place => shape == FrontShape.Package && place.Origin == FrontPlace.Pinned);
        var named = (lead.RelatedIds ?? []).SelectMany(id => front.Linked.Where(article => article.Id == id));
        var sameStory = newest.Where(article =>
            lead.Story is not null
            && article.Story == lead.Story
            && article.Language == lead.Language
            && article.MayBePromoted()
        );
        var picked = front.Blocks.SelectMany(block => block.ArticleIds).ToHashSet();
        var links = grouped
            .Select(place => front.Present(place.Article))
            .Concat(named.Concat(sameStory).Where(article => !front.Pins(article) && !picked.Contains(article.Id)))
            .DistinctBy(article => article.Id)
            .Take(MostLinks)
            .ToList();
        var others = order.Skip(1).ExceptBy(links.Select(link => link.Id), place => place.Article.Id).ToList();
        var rows = BandPlan.CreateFurtherSlots(
            others.Select(place => front.Present(place.Article)),
            shown: 0,
            chosen: Math.Max(1, CuratedFront.CountFixed(others))
        );
        return new(shape, front.Present(lead), links, rows);
    }

    public SplashModel CreateModel(PageContext context) =>
        new()
        {
            Shape = Shape.ToString().ToLowerInvariant(),
            Card = CardView.Create(Lead, context, CardStyle.Lead),
            Links = CardView.Create(Links, context, CardStyle.Brief),
        };

    public List<BandModel> CreateRows(PageContext context) => [.. Rows.Select(row => BandView.Create(row, context))];
}
