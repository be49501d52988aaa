using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Themes;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Site.Fronts;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Fronts;

/// <summary>Tells Ingestion which pages have a front, and what they would show with the slots of a draft.</summary>
internal sealed class FrontPreviews(
    FrontReader fronts,
    SitePages pages,
    HomePages homes,
    PageContextBuilder contexts,
    ThemeCatalog themes,
    IReadModel model,
    ReadModelUpdater updater,
    IOptions<SiteOptions> site
)
{
    private const int FewestPlaces = 6;
    private const int PlacesBelowSlots = 3;

    // Beyond this, only the outermost sections are added.
    private const int MostListed = 500;

    public async Task<IResult> ListAsync(CancellationToken cancellation)
    {
        var (publication, listed) = (PublicationProfile.For(site.Value), new List<ListedFront>());
        var below = SectionAddresses.GroupByParent(await model.ListSectionsAsync(cancellation));
        foreach (var edition in publication.Editions)
        {
            listed.Add(new(FrontId.ForHome(edition.Segment), edition.Home, edition.Name, edition.Language));
            AddSections(edition, edition.Root, "");
        }
        return TypedResults.Ok(new FrontList(listed));

        void AddSections(Edition edition, string parent, string prefix)
        {
            var sections = below[parent].Take(PageContextBuilder.OutermostSections);
            foreach (var section in sections.OrderBy(publication.NameOf, StringComparer.InvariantCulture))
            {
                if (section.Edition != edition.Segment || section.Names.Count == 0)
                    continue;
                var (id, name) = (FrontId.ForSection(section.Address), prefix + publication.NameOf(section));
                listed.Add(new(id, FrontId.GetPath(id), name, edition.Language));
                if (listed.Count < MostListed)
                    AddSections(edition, section.Address, name + " / ");
            }
        }
    }

    public async Task<IResult> PreviewAsync(FrontPreviewOrder order, CancellationToken cancellation)
    {
        if (!updater.IsComplete)
            return TypedResults.StatusCode(StatusCodes.Status503ServiceUnavailable);
        var address = FrontId.GetAddress(order.Id);
        var (edition, rest) = PublicationProfile.For(site.Value).EditionIn(address);
        var front = (await fronts.ReadPreviewAsync(order, cancellation)).FitTo(themes.Active, GetTemplate(order));
        // Only the whole page tells which stories are left for each block.
        var isRendered = order.NeedsPage || order.Blocks.Count > 0;
        if (FrontId.IsHome(order.Id) && rest.Length == 0)
        {
            var context = await contexts.BuildAsync(edition, cancellation);
            var ranked = HomeRanking.Rank(
                [
                    .. await ListArticlesAsync(ListNames.Pins(edition.Segment), HomePages.MaxPins),
                    .. await ListArticlesAsync(edition.ListName, HomePages.CandidatesForHome),
                ],
                context.Publication.WeightOf
            );
            var home = isRendered ? await homes.GetAsync(edition, cancellation, front) : null;
            return Describe(order, edition.Name, front, front.ArrangeHome(ranked, context), home);
        }
        if (
            FrontId.IsHome(order.Id)
            || rest.Length == 0
            || await pages.GetListAsync(edition, rest, cancellation) is not (var list, { Section: not null } page)
            || list != address
        )
            return TypedResults.NotFound();
        var first = PageRange.Create(await model.CountArticlesAsync(list, cancellation), null)!.Value;
        return Describe(
            order,
            page.Name,
            front,
            front.ArrangeList(await ListArticlesAsync(list, first.Take)),
            isRendered ? await pages.GetListAsync(edition, list, page, null, cancellation, front) : null
        );

        Task<IReadOnlyList<Article>> ListArticlesAsync(string name, int take) =>
            model.ListArticlesAsync(name, 0, take, bodies: false, cancellation);
    }

    private static string GetTemplate(FrontPreviewOrder order) => FrontId.IsHome(order.Id) ? "home" : "list";

    private IResult Describe(
        FrontPreviewOrder request,
        string name,
        CuratedFront front,
        IReadOnlyList<PlacedArticle> order,
        PageResponse? page
    )
    {
        var chosen = order.Count(place => place.Slot is not null || place.Origin != FrontPlace.Automatic);
        var places = order
            .Take(Math.Max(FewestPlaces, chosen + PlacesBelowSlots))
            .Select(place => new FrontPlace(
                place.Article.Id,
                place.Article.Headline,
                place.Article.Section,
                place.Article.FirstPublished,
                place.Origin
            )
            {
                Slot = place.Slot,
                IsRetracted = place.Article.IsRetracted() ? true : null,
                IsHeadlineOutdated = front.HasOutdatedHeadline(place.Article) ? true : null,
                PictureId = PictureView.FindFirst(front.Present(place.Article))?.MediaId,
            });
        return TypedResults.Ok(
            new FrontPreview(name, [.. places])
            {
                ShownBlocks = page?.Blocks ?? [],
                Layouts = themes.Active.GetLayouts(GetTemplate(request)),
                HasShapes = themes.Active.HasShapes(GetTemplate(request)),
                Html = page is null || !request.NeedsPage ? null : Encoding.UTF8.GetString(page.Content),
                Styles = page?.Styles ?? [],
                Scripts = page?.Scripts ?? [],
            }
        );
    }
}
