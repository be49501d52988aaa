using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Charts;
using Broadsheet.Rendering.Fronts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Sponsors;
using Broadsheet.Rendering.Templates;
using Broadsheet.Site.Terms;

namespace Broadsheet.Rendering.Views;

/// <summary>A page of a section's, topic's or author's list, grouped by day.</summary>
internal static class ListView
{
    // The newest articles lead the first page of a list that is long enough.
    private const int Leading = 5;
    private const int FewestForLead = 3;

    // With fewer articles a day, headings of days would take more room than the articles.
    private const int FewestInDay = 3;

    /// <summary>Renders the <paramref name="articles"/> of one page of the list, below its front.</summary>
    public static WebPage Render(
        PageContext context,
        ListPage list,
        IReadOnlyList<Article> articles,
        PageRange leaf,
        CuratedFront? front = null
    )
    {
        var strings = context.Strings;
        var number = leaf.Number is { } given
            ? strings.Page.Replace("{page}", strings.FormatNumber(given), StringComparison.Ordinal)
            : null;
        front ??= CuratedFront.None;
        var order = front.ArrangeList(articles);
        var (top, chosen) = (order.Select(place => front.Present(place.Article)), CuratedFront.CountFixed(order));
        var splash = Splash.Find(front, order, articles);
        var hasLead =
            splash is null && number is null && !list.IsByTime && (order.Count >= FewestForLead || chosen > 0);
        var leading = hasLead ? top.Take(Leading).ToList() : [];
        var further = BandPlan.CreateFurtherSlots(top, leading.Count, chosen);
        var shown = (splash?.Articles ?? leading.Concat(further.SelectMany(band => band.Articles))).Select(article =>
            article.Id
        );
        var rest = articles.ExceptBy(shown, article => article.Id).ToList();
        var introduction = SafeHtml.None;
        if (number is null && list.Introduction is { } page)
        {
            list = list with { Name = page.Title, Language = page.Language };
            introduction = Component.Render("introduction", new { page.Body });
        }
        var opening = splash?.CreateRows(context) ?? CreateOpening(leading, further, chosen > 0, context);
        var splashModel = splash?.CreateModel(context);
        var days = GroupByDay(rest, list.Section is not null, context);
        return new WebPage
        {
            Strings = strings,
            Title = number is null ? list.Name : $"{list.Name}, {number}",
            Description =
                list.Description is { Length: > 0 } description && context.Edition.Segment.Length == 0
                    ? description
                    : strings
                        .ListOf.Replace("{name}", list.Name, StringComparison.Ordinal)
                        .Replace("{site}", context.Edition.Name, StringComparison.Ordinal),
            Path = leaf.OwnAddress(list.Path),
            Feed = list.Path + "/feed.xml",
            Styles = [ChartView.FindStyle(introduction), FrontStyle.Find(context, splashModel)],
            Section = list.Section?.Address,
            Subscription =
                leaf.Number is null && !context.IsPreview ? LiveSubscription.Create(list.Tag, context.Edition) : null,
            Subject = new PageSubject.CollectionPage(list.Name, list.Language, Steps(list, context), articles),
            Model = CreateHeading(list, context) with
            {
                PageName = number,
                Content = SafeHtml.Join([SponsorView.Render(context.Sponsor, strings), introduction]),
                Cards = [.. opening.Concat(days).SelectMany(band => band.Cards)],
                Splash = splashModel,
                Opening = opening,
                Days = days,
                Pagination = PageLinks(leaf, list.Path, strings),
            },
        };
    }

    /// <summary>Links to the pages with newer and older articles.</summary>
    public static SafeHtml PageLinks(PageRange range, string path, UiStrings strings) =>
        PageLinks(range.NewerAddress(path), range.OlderAddress(path), strings.Newer, strings.Older, strings);

    /// <summary>Links to the previous and the next page.</summary>
    public static SafeHtml PageLinks(
        string? before,
        string? after,
        string beforeText,
        string afterText,
        UiStrings strings
    )
    {
        if (before is null && after is null)
            return SafeHtml.None;
        return Component.Render(
            "pagination",
            strings,
            new
            {
                before,
                after,
                beforeText,
                afterText,
            }
        );
    }

    /// <summary>Rows of articles, under the headings of their days if those have several.</summary>
    public static List<BandModel> GroupByDay(IReadOnlyList<Article> articles, bool isSection, PageContext context)
    {
        var days = articles.GroupBy(article => context.Strings.FormatDay(article.FirstPublished)).ToList();
        var section = isSection ? CardParts.Headline : CardParts.SectionBeside;
        return days.Count * FewestInDay <= articles.Count
            ? days.ConvertAll(day => CreateDay(day.Key, day, CardParts.Clock))
            : [CreateDay(null, articles, CardParts.Day)];

        BandModel CreateDay(string? name, IEnumerable<Article> listed, CardParts time)
        {
            var style = CardStyle.Row with { Parts = CardParts.Picture | CardParts.Standfirst | time | section };
            return BandView.CreateDay(name, CardView.Create(listed, context, style));
        }
    }

    private static List<BandModel> CreateOpening(
        List<Article> articles,
        IReadOnlyList<Band> further,
        bool isCurated,
        PageContext context
    )
    {
        if (articles is [])
            return [];
        var layout = articles.Count < FewestForLead ? BandLayout.Row : BandLayout.Feature;
        var first = BandView.Create(new(layout, null, articles) { IsOpening = true }, context);
        var title = LinkView.Create(isCurated ? context.Strings.TopStories : context.Strings.Latest, null);
        return [first with { Title = title }, .. further.Select(row => BandView.Create(row, context))];
    }

    private static ListModel CreateHeading(ListPage list, PageContext context)
    {
        var strings = context.Strings;
        // Editors describe lists in the first edition's language.
        var ofSite = PageLayout.LangAttributes(context.Site.Language, strings);
        var below = list.Below.Select(section => LinkView.ForSection(section, context, strings) with { Colour = null });
        var kind = GetKind(list);
        var term = list.Section is null ? null : context.Publication.SectionTerms.Find(list.Section.Address);
        if (kind == "topic")
            term = context.Site.GetTaxonomy().Find(TermKind.Topic, NameKey.Create(list.Name));
        return new()
        {
            Title = list.Name,
            Kind = kind,
            Picture = TermPictures.Find(term) is { } file
                ? new()
                {
                    Url = file.Path,
                    Width = Term.PictureWidth,
                    Height = Term.PictureHeight,
                }
                : null,
            Lang = PageLayout.LangAttributes(list.Language, strings),
            Kicker = list.Kind,
            Parents = [.. Steps(list, context).SkipLast(1).Select(step => LinkView.Create(step.Name, step.Path))],
            ParentsLang = list.Section is { } own
                ? PageLayout.LangAttributes(context.Publication.LanguageOf(own), strings)
                : SafeHtml.None,
            Description = list.Description is { Length: > 0 } text ? new() { Text = text, Lang = ofSite } : null,
            Author = list.Author is null
                ? null
                : LinkView.ForAuthor(list.Name, list.Path, list.Author, context, strings),
            Links = [.. below, .. list.Similar.Select(other => LinkView.Create(other.Name, other.Path))],
            LinksLabel = list.Kind ?? strings.Subsections,
        };
    }

    private static string GetKind(ListPage list) =>
        list switch
        {
            { IsByTime: true } => "latest",
            { Kind: null } => "section",
            _ when list.Tag.StartsWith(ListNames.TopicPrefix, StringComparison.Ordinal) => "topic",
            _ => "author",
        };

    // The parent sections, outermost first, then the list itself.
    private static IReadOnlyList<(string Name, string Path)> Steps(ListPage list, PageContext context) =>
        list.Section is not { } section
            ? [(list.Name, list.Path)]
            :
            [
                .. SectionAddresses
                    .Levels(section.Address)
                    .Skip(section.Edition.Length == 0 ? 1 : 2)
                    .Zip(section.Names, (address, name) =>
                        (context.Publication.NameOf(address, name), SectionAddresses.GetPath(context.Site, address))
                    ),
            ];
}
