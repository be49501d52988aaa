using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Fronts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Sponsors;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Site.Fronts;
using Broadsheet.Site.Sponsors;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Pages;

/// <summary>Reads and renders the home pages of the editions.</summary>
internal sealed class HomePages(
    IReadModel model,
    PageEvictor evictor,
    ReadModelUpdater updater,
    MostReadArticles mostRead,
    FrontReader fronts,
    PageBlocks pageBlocks,
    ThemeLists themeLists,
    PageContextBuilder contexts,
    MessagePages messages,
    SponsorCatalog sponsors,
    IOptions<SiteOptions> site
)
{
    // The newest articles among which the most important are chosen.
    public const int CandidatesForHome = 60;
    public const int MaxPins = 20;

    private const int LatestOnHome = 24;

    private PublicationProfile Publication => PublicationProfile.For(site.Value);

    /// <summary>The home page of an edition, with its launched front or with that of a preview.</summary>
    public async Task<PageResponse> GetAsync(
        Edition edition,
        CancellationToken cancellation,
        CuratedFront? front = null,
        bool areBlocksEmpty = false
    )
    {
        if (!updater.IsComplete)
            return messages.Unavailable();
        front ??= await fronts.ReadLiveAsync(FrontId.ForHome(edition.Segment), cancellation);
        var theme = contexts.Theme;
        front = front.FitTo(theme, "home");
        var blocks = front.Blocks;
        var hasStoryBlocks = !areBlocksEmpty && blocks.Any(block => block.HasStories());
        // Each section's list can fill its block even if all articles of the front are from that section.
        var (subsections, lists) = await model.GetHomeContentAsync(
            edition.Root,
            PageContextBuilder.OutermostSections,
            subsections =>
                [
                    (edition.ListName, CandidatesForHome),
                    (ListNames.Pins(edition.Segment), MaxPins),
                    (ListNames.Breaking(edition.Segment), BreakingView.Candidates),
                    .. contexts
                        .OrderNavigation(hasStoryBlocks ? [] : subsections)
                        .Select(section => (section.Address, BandPlan.MostInSection + HomeView.MostOnFront)),
                ],
            cancellation
        );
        var newest = lists[0];
        var pinned = lists[1];
        var sectionArticles = lists.Skip(3).Select(SelectPromotable).ToList();
        var context = contexts.Build(edition, subsections, lists[2]) with
        {
            Theme = theme,
            Sponsor = sponsors.Choose(SponsorSlot.Front, section: null),
            MostRead = await mostRead.FindAsync(edition, cancellation),
            LiveUpdates = await LiveBlogUpdates.FindAsync(
                model,
                front.Articles.Concat(newest).Concat(pinned).Concat(sectionArticles.SelectMany(list => list)),
                cancellation
            ),
            IsPreview = contexts.IsPreview || front.IsPreview,
        };
        if (!context.IsPreview)
            evictor.Schedule(PageTags.Home, [FindNextDay(context.Now)], [PageTags.Home]);
        var ranked = HomeRanking.Rank(pinned.Concat(newest), Publication.WeightOf);
        var page = HomeView.Render(
            PageBlocks.LeaveSponsor(context, blocks),
            ranked,
            context.Navigation.Zip(sectionArticles).ToList(),
            LatestOnHome,
            front,
            hasStoryBlocks
        );
        page = await pageBlocks.AddAsync(context, page, blocks, cancellation);
        // Blocks that all wait for their first story must not leave the page bare.
        if (hasStoryBlocks && ((HomeModel)page.Model!).Blocks.All(block => block.Cards is []))
            return await GetAsync(edition, cancellation, front, areBlocksEmpty: true);
        page = await themeLists.AddAsync(context, page, null, cancellation);
        var shown = ((PageSubject.HomePage)page.Subject!).Articles;
        return PageResponse.FromPage(context, page) with
        {
            Tags = [PageTags.Home, .. front.Tags, .. PageTags.ForList(shown, context)],
        };
    }

    private static IReadOnlyList<Article> SelectPromotable(IReadOnlyList<Article> articles) =>
        [.. articles.Where(Retractions.MayBePromoted)];

    // The masthead has the date.
    private DateTimeOffset FindNextDay(DateTimeOffset now)
    {
        var midnight = TimeZoneInfo.ConvertTime(now, Publication.Zone).Date.AddDays(1);
        return new(midnight, Publication.Zone.GetUtcOffset(midnight));
    }
}
