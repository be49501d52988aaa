using Broadsheet.Contracts;
using Broadsheet.Rendering.Charts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Views;
using Broadsheet.Site.Fronts;

namespace Broadsheet.Rendering.Fronts;

/// <summary>Adds the editors' blocks to a home page or a section, once its top stories are known.</summary>
internal sealed class PageBlocks(StoryReader reader, IReadModel model)
{
    /// <summary>The context for the rest of the page, which leaves the sponsor to its block.</summary>
    public static PageContext LeaveSponsor(PageContext context, IReadOnlyList<FrontBlock> blocks) =>
        blocks.Any(block => block.Source == BlockSource.Sponsor) ? context with { Sponsor = null } : context;

    /// <summary>The paths of a page's top stories and of those in its blocks.</summary>
    public static HashSet<string> ListShown(WebPage page)
    {
        var cards = page.Model switch
        {
            HomeModel home => home.Top.Concat(home.Blocks.SelectMany(block => block.Cards)),
            ListModel list => list.Opening.Concat(list.Blocks).SelectMany(band => band.Cards),
            _ => [],
        };
        return [.. cards.Concat(FindSplash(page.Model)?.ListCards() ?? []).Select(card => card.Url)];
    }

    public async Task<WebPage> AddAsync(
        PageContext context,
        WebPage page,
        IReadOnlyList<FrontBlock> blocks,
        CancellationToken cancellation
    )
    {
        if (blocks is [])
            return page;
        var shown = ListShown(page);
        var found = await reader.ReadAsync(context, blocks, _ => shown, null, cancellation);
        var articles = found.SelectMany(stories => stories.Articles).ToList();
        context = context with { LiveUpdates = await LiveBlogUpdates.FindAsync(model, articles, cancellation) };

        var layouts = context.Theme.GetLayouts(PageLayout.FindTemplate(page.Model)!).Keys;
        var bands = found.ConvertAll(stories =>
            BlockView.Create(
                stories,
                layouts.FirstOrDefault(key => key == stories.Block.Layout, layouts.First()),
                context
            )
        );
        var filled = BlockView.GroupColumns(bands.FindAll(band => CountContent(band) > 0)).ToList();
        return page with
        {
            Model = Insert(page.Model!, filled, [.. articles.Select(article => article.Path!)]),
            Blocks = bands.ConvertAll(band => new ShownBlock(band.Title?.Name, CountContent(band))),
            Styles =
            [
                .. page.Styles,
                FrontStyle.Find(context, bands),
                .. bands.Select(band => ChartView.FindStyle(band.Content)),
            ],
            Tags = [.. found.Select(FindTag).OfType<string>(), .. PageTags.ForList(articles, context)],
            HasChannel = blocks.Any(block => block.Source == BlockSource.Channel),
            HasSignupBlock = blocks.Any(block => block.Source == BlockSource.Signup),
        };
    }

    private static SplashModel? FindSplash(object? model) =>
        (model as HomeModel)?.Splash ?? (model as ListModel)?.Splash;

    private static int CountContent(BandModel band) => band.Content.IsEmpty ? band.Cards.Count : 1;

    // Every change of an article evicts the tag of home pages. The tag of a hidden article would give away its id.
    private static string? FindTag(BlockStories stories)
    {
        if (stories.Table is { } table)
            return PageTags.ForArticle(table.Article);
        if (stories.List is { } list)
            return ListNames.PageTagOf(list);
        return stories.Articles.Count < stories.Block.ArticleIds.Count ? PageTags.Home : null;
    }

    private static object Insert(object model, List<BandModel> blocks, HashSet<string> taken)
    {
        var splash = FindSplash(model);
        if (splash is not null && blocks is [{ IsTable: true } table, ..])
        {
            splash = splash with { Block = table };
            blocks = blocks[1..];
        }
        if (model is HomeModel home)
            return home with
            {
                Splash = splash,
                Blocks = blocks,
                Latest = home.ListLatestWithout?.Invoke(taken) ?? home.Latest,
            };
        var list = (ListModel)model;
        var days = list.Days.Select(day => day with { Cards = [.. day.Cards.ExceptBy(taken, card => card.Url)] });
        return list with
        {
            Splash = splash,
            Blocks = blocks,
            Days = [.. days.Where(day => day.Cards.Count > 0)],
            Cards = [.. list.Cards.ExceptBy(taken, card => card.Url)],
        };
    }
}
