using Broadsheet.Contracts;
using Broadsheet.Rendering.Fronts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Sponsors;

namespace Broadsheet.Rendering.Views;

/// <summary>
/// An edition's home page: the lead story with others beside it, the latest headlines, and bands (<see
/// cref="BandPlan"/>).
/// </summary>
internal static class HomeView
{
    /// <summary>Articles in and beside the lead at most, with those below its headline.</summary>
    public const int MostOnFront = 1 + MostBeside + PicturesBeside + MostSublinks;

    private const int MostBeside = 3;

    private const int PicturesBeside = 2;
    private const int MostSublinks = 3;

    // A lead without a picture is not as high.
    private const int LatestBesideText = 8;

    private const int MostReadHeadlines = 10;

    // With fewer articles, the latest headlines would only repeat the rest of the page, and bands would be half empty.
    private const int FewestForLatest = 14;

    /// <summary>
    /// Renders the page. <paramref name="ranked"/> are the newest and the pinned articles, the most important first
    /// (<see cref="HomeRanking"/>). <paramref name="sections"/> are the newest articles of each section, in the order
    /// of the navigation. The <paramref name="latest"/> newest articles are all on the page. The slots of
    /// <paramref name="curated"/> take the first places. If it <paramref name="hasBlocks"/> of stories, only the top
    /// is filled.
    /// </summary>
    public static WebPage Render(
        PageContext context,
        IReadOnlyList<Article> ranked,
        IReadOnlyList<(Section Section, IReadOnlyList<Article> Articles)> sections,
        int latest = int.MaxValue,
        CuratedFront? curated = null,
        bool hasBlocks = false
    )
    {
        curated ??= CuratedFront.None;
        var isSmall = Math.Min(ranked.Count, latest) < FewestForLatest;
        ranked = curated.SkipPicked(ranked);
        var newest = ranked.OrderByDescending(article => article.FirstPublished).Take(latest).ToList();
        var order = curated.ArrangeHome(ranked, context);
        var top = order.Select(place => curated.Present(place.Article));
        var home = new HomeModel
        {
            Today = context.Strings.FormatDay(context.Now),
            MostRead = hasBlocks ? [] : MostReadView.ListHeadlines(context, context.Strings, MostReadHeadlines),
            Sponsor = SponsorView.Render(context.Sponsor, context.Strings),
        };
        if (Splash.Find(curated, order, ranked) is { } splash)
        {
            var taken = splash.Articles.Select(article => article.Id).ToHashSet();
            return RenderSplash(context, home, splash, hasBlocks ? [] : BandPlan.Create(sections, newest, taken));
        }
        if (isSmall)
        {
            List<Article> all = [.. top.UnionBy(ranked, article => article.Id)];
            if (hasBlocks)
                all = [.. all.Take(Math.Max(1 + MostBeside, CuratedFront.CountFixed(order)))];
            return CreatePage(context, all, SmallFrontView.Arrange(home, all, context));
        }
        var candidates = top.Take(1 + MostBeside + PicturesBeside).ToList();
        var sublinks =
            !hasBlocks && candidates is [{ Story: { } story } lead, ..]
                ? ranked
                    .Where(article =>
                        article.Story == story && article.Id != lead.Id && article.Language == lead.Language
                    )
                    .Where(article => !curated.Pins(article))
                    .Take(MostSublinks)
                    .ToList()
                : [];
        var beside = ChooseBeside(candidates, sublinks, curated);
        var further = BandPlan.CreateFurtherSlots(top, 1 + beside.Count, CuratedFront.CountFixed(order));
        List<Article> front =
        [
            .. candidates.Take(1),
            .. beside.Select(card => card.Article),
            .. sublinks,
            .. further.SelectMany(band => band.Articles),
        ];
        // Other themes may count on a complete timeline on the automatic page.
        if (hasBlocks || context.Theme.IsBuiltIn)
            newest.RemoveAll(article => front.Exists(other => other.Id == article.Id));
        var headlines = ChooseHeadlines(newest);
        var plan = hasBlocks
            ? []
            : BandPlan.Create(sections, newest, front.Select(article => article.Id).ToHashSet(), headlines);
        List<Article> shown =
        [
            .. front.UnionBy(hasBlocks ? newest : headlines, article => article.Id),
            .. plan.SelectMany(band => band.Articles),
        ];
        home = home with
        {
            Beside = [.. beside.Select(card => CardView.Create(card.Article, context, card.Style))],
            Rows = [.. further.Select(band => BandView.Create(band, context))],
            SameStory = CardView.Create(sublinks, context, CardStyle.Line),
            Latest = [.. GroupByDay(headlines, context)],
            ListLatestWithout = hasBlocks && context.Theme.IsBuiltIn ? ListLatestWithout : null,
            Bands = [.. plan.Select(band => BandView.Create(band, context))],
        };
        home = AddOrders(home, [CardView.Create(candidates[0], context, CardStyle.Lead)], shown);
        return CreatePage(context, shown, hasBlocks ? home with { More = [] } : home);

        List<Article> ChooseHeadlines(List<Article> some)
        {
            if (!CardView.HasPicture(candidates[0]))
                return [.. some.Take(LatestBesideText)];
            var height = HeightOf(candidates[0], sublinks, beside);
            return [.. some.Take(FrontColumns.CountHeadlines(some, height, place => BeginsDay(some, place, context)))];
        }

        // A column of repeated headlines is better than an empty one.
        IReadOnlyList<BandModel> ListLatestWithout(IReadOnlySet<string> paths)
        {
            var others = newest.FindAll(article => !paths.Contains(article.Path!));
            return [.. GroupByDay(others is [] ? headlines : ChooseHeadlines(others), context)];
        }
    }

    private static WebPage RenderSplash(PageContext context, HomeModel home, Splash splash, IReadOnlyList<Band> plan)
    {
        List<Article> shown = [.. splash.Articles, .. plan.SelectMany(band => band.Articles)];
        home = home with
        {
            Splash = splash.CreateModel(context),
            Rows = splash.CreateRows(context),
            Bands = [.. plan.Select(band => BandView.Create(band, context))],
        };
        return CreatePage(context, shown, AddOrders(home, [], shown));
    }

    // The same cards as two plain lists, for themes with a layout of their own.
    private static HomeModel AddOrders(HomeModel home, CardModel[] lead, List<Article> shown)
    {
        List<CardModel> top = [.. lead, .. home.Beside, .. home.Rows.SelectMany(row => row.Cards)];
        var others = home
            .Bands.Concat(home.Latest)
            .SelectMany(band => band.Cards)
            .Concat(home.SameStory)
            .ExceptBy(top.Select(card => card.Url), card => card.Url);
        var times = shown.ToLookup(article => article.Path, article => article.FirstPublished);
        return home with { Top = top, More = [.. others.OrderByDescending(card => times[card.Url].First())] };
    }

    private static WebPage CreatePage(PageContext context, List<Article> shown, HomeModel home) =>
        new()
        {
            Strings = context.Strings,
            Path = context.Edition.Home,
            Description = context.Edition.Description,

            Subject = new PageSubject.HomePage([.. shown, .. context.MostRead]),
            Translations =
                context.Publication.Editions.Count < 2
                    ? []
                    : [.. context.Publication.Editions.Select(edition => (edition.Language, edition.Home))],
            Subscription = context.IsPreview
                ? null
                : LiveSubscription.Create(ListNames.PageTagOf(context.Edition.ListName)!, context.Edition),
            Styles = [FrontStyle.Find(context, home.Splash)],
            Model = home,
        };

    // Below a lead without a picture they stand in a row, where a missing picture would be a hole.
    private static IReadOnlyList<(Article Article, CardStyle Style)> ChooseBeside(
        List<Article> candidates,
        List<Article> sublinks,
        CuratedFront curated
    )
    {
        var others = candidates.Skip(1).ToList();

        return CardView.HasPicture(candidates[0])
            ?
            [
                .. FrontColumns
                    .ChooseBeside(others, FrontColumns.EstimateLead(candidates[0], sublinks), curated.HasOwnPicture)
                    .Select(card => (card.Article, card.IsFull ? CardStyle.Beside : CardStyle.Line)),
            ]
            : [.. others.Take(MostBeside).Select(article => (article, CardStyle.Beside))];
    }

    private static int HeightOf(
        Article lead,
        List<Article> sublinks,
        IReadOnlyList<(Article Article, CardStyle Style)> beside
    ) =>
        Math.Max(
            FrontColumns.EstimateLead(lead, sublinks),
            beside.Sum(card => FrontColumns.EstimateBeside(card.Article, card.Style == CardStyle.Beside))
        );

    private static IEnumerable<BandModel> GroupByDay(List<Article> headlines, PageContext context)
    {
        for (var start = 0; start < headlines.Count; )
        {
            var time = headlines[start].FirstPublished;
            var day = headlines
                .Skip(start)
                .TakeWhile(article => context.Strings.IsSameDay(article.FirstPublished, time));
            var cards = CardView.Create(day, context, CardStyle.Line);
            yield return BandView.CreateDay(
                BeginsDay(headlines, start, context) ? context.Strings.FormatDay(time) : null,
                cards
            );
            start += cards.Count;
        }
    }

    private static bool BeginsDay(List<Article> newest, int place, PageContext context) =>
        !context.Strings.IsSameDay(
            newest[place].FirstPublished,
            place == 0 ? context.Now : newest[place - 1].FirstPublished
        );
}
