using Broadsheet.Contracts;
using Broadsheet.Rendering.Fronts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Sponsors;
using Broadsheet.Site;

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
    private const int BandsBeforeMostRead = 2;
    private const int MostReadHeadlines = 10;

    // With fewer articles, the latest headlines would only repeat the rest of the page, and bands would be half empty.
    private const int FewestForLatest = 14;

    /// <summary>
    /// Renders the page. <paramref name="ranked"/> are the newest and the pinned articles, the most important first
    /// (<see cref="HomeRanking"/>). <paramref name="sections"/> are the newest articles of each section, in the order
    /// of the navigation. The <paramref name="latest"/> newest articles are all on the page. The slots of
    /// <paramref name="curated"/> take the first places.
    /// </summary>
    public static WebPage Render(
        PageContext context,
        IReadOnlyList<Article> ranked,
        IReadOnlyList<(Section Section, IReadOnlyList<Article> Articles)> sections,
        int latest = int.MaxValue,
        CuratedFront? curated = null
    )
    {
        var newest = ranked.OrderByDescending(article => article.FirstPublished).Take(latest).ToList();
        curated ??= CuratedFront.None;
        var order = curated.ArrangeHome(ranked, context);
        var top = order.Select(place => curated.Present(place.Article));
        if (newest.Count < FewestForLatest)
        {
            List<Article> all = [.. top.UnionBy(ranked, article => article.Id)];
            return CreatePage(
                context,
                all,
                SafeHtml.Format($"{SmallFrontView.Render(all, context)}\n{MostRead(context)}")
            );
        }
        var candidates = top.Take(1 + MostBeside + PicturesBeside).ToList();
        var sublinks = candidates is [{ Story: { } story } lead, ..]
            ? ranked
                .Where(article => article.Story == story && article.Id != lead.Id && article.Language == lead.Language)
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
        var headlines = CardView.HasPicture(candidates[0])
            ? newest
                .Take(
                    FrontColumns.CountHeadlines(newest, HeightOf(candidates[0], sublinks, beside), place =>
                        BeginsDay(newest, place, context)
                    )
                )
                .ToList()
            : newest.Take(LatestBesideText).ToList();
        var plan = BandPlan.Create(sections, newest, front.Select(article => article.Id).ToHashSet(), headlines);
        var bands = plan.Select(band => BandView.Render(band, context)).ToList();
        return CreatePage(
            context,
            [.. front.UnionBy(headlines, article => article.Id), .. plan.SelectMany(band => band.Articles)],
            SafeHtml.Format(
                $"""
                {Front(candidates[0], beside, sublinks, headlines, context)}
                {further.Select(band => BandView.Render(band, context))}{bands.Take(BandsBeforeMostRead)}{MostRead(
                    context
                )}{bands.Skip(BandsBeforeMostRead)}
                """
            )
        );
    }

    private static WebPage CreatePage(PageContext context, List<Article> shown, SafeHtml main) =>
        new()
        {
            Strings = context.Strings,
            Path = context.Edition.Home,
            Description = context.Edition.Description,
            IsHome = true,
            Subject = new PageSubject.HomePage([.. shown, .. context.MostRead]),
            Translations =
                context.Publication.Editions.Count < 2
                    ? []
                    : [.. context.Publication.Editions.Select(edition => (edition.Language, edition.Home))],
            Subscription = context.IsPreview
                ? null
                : LiveSubscription.Create(ListNames.PageTagOf(context.Edition.ListName)!, context.Edition),
            Main = context.Sponsor is null
                ? main
                : SafeHtml.Join([SponsorView.Render(context.Sponsor, context.Strings), main]),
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

    private static SafeHtml Front(
        Article lead,
        IReadOnlyList<(Article Article, CardStyle Style)> beside,
        List<Article> sublinks,
        List<Article> headlines,
        PageContext context
    )
    {
        var strings = context.Strings;

        var links = sublinks.Select(article =>
            SafeHtml.Format($"<li><a href=\"{article.Path}\">{article.LabelHeadline(strings)}</a></li>")
        );
        var below = sublinks.Count == 0 ? SafeHtml.None : SafeHtml.Format($"<ul class=\"sublinks\">{links}</ul>\n");
        var cards = beside.Select(card => CardView.Render(card.Article, context, card.Style));
        return SafeHtml.Format(
            $"""
            <section class="front{(CardView.HasPicture(lead) ? "" : " plain")} full" aria-labelledby="front"><h2 class="unseen" id="front">{strings.TopStories}</h2>
            {CardView.Render(lead, context, CardStyle.Lead, below)}{(
                beside.Count > 0 ? SafeHtml.Format($"<div class=\"beside\">\n{cards}</div>\n") : SafeHtml.None
            )}{Latest(headlines, context)}</section>
            """
        );
    }

    // The newest articles, top stories included. The bands below leave them out.
    private static SafeHtml Latest(List<Article> headlines, PageContext context) =>
        SafeHtml.Format(
            $"""
                <div class="latest"><h2><a href="{context.GetPath(
                    ReservedPaths.Latest
                )}">{context.Strings.Latest}</a></h2>
                <ol>{headlines.Select((_, place) => Headline(headlines, place, context))}</ol></div>

                """
        );

    private static SafeHtml MostRead(PageContext context)
    {
        var headlines = MostReadView.Headlines(context, context.Strings, MostReadHeadlines);
        return headlines.IsEmpty
            ? headlines
            : SafeHtml.Format($"<section class=\"block ranking\">{headlines}</section>\n");
    }

    // Every line has its time, below its day if that is not the day of the line before. Only the link has the article's
    // direction, so that all lines begin at the same edge.
    private static SafeHtml Headline(List<Article> headlines, int place, PageContext context)
    {
        var (article, strings) = (headlines[place], context.Strings);
        var day = BeginsDay(headlines, place, context)
            ? SafeHtml.Format($"<b>{strings.FormatDay(article.FirstPublished)}</b>")
            : SafeHtml.None;
        var language = PageLayout.LangAttributes(article.Language, strings);
        return SafeHtml.Format(
            $"<li>{day}{CardView.Clock(article.FirstPublished, strings)}<a href=\"{article.Path}\"{language}>{article.LabelHeadline(strings)}</a></li>\n"
        );
    }

    private static bool BeginsDay(List<Article> newest, int place, PageContext context) =>
        !context.Strings.IsSameDay(
            newest[place].FirstPublished,
            place == 0 ? context.Now : newest[place - 1].FirstPublished
        );
}
