using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Fronts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Sponsors;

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
        var hasLead = number is null && !list.IsByTime && (order.Count >= FewestForLead || chosen > 0);
        var leading = hasLead ? top.Take(Leading).ToList() : [];
        var further = BandPlan.CreateFurtherSlots(top, leading.Count, chosen);
        var shown = leading.Concat(further.SelectMany(band => band.Articles)).Select(article => article.Id);
        var rest = articles.ExceptBy(shown, article => article.Id).ToList();
        var introduction = SafeHtml.None;
        if (number is null && list.Introduction is { } page)
        {
            list = list with { Name = page.Title, Language = page.Language };
            introduction = SafeHtml.Format($"<div class=\"body block\">\n{page.Body}</div>\n");
        }
        var sponsor = SponsorView.Render(context.Sponsor, strings);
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
            Section = list.Section?.Address,
            Subscription =
                leaf.Number is null && !context.IsPreview ? LiveSubscription.Create(list.Tag, context.Edition) : null,
            Subject = new PageSubject.CollectionPage(list.Name, list.Language, Steps(list, context), articles),
            Main = SafeHtml.Format(
                $"""
                <header class="heading">
                {Above(list, context)}<h1{PageLayout.LangAttributes(list.Language, strings)}>{list.Name}</h1>
                {Profile(list.Author, context)}{Describe(list, context)}{Below(list.Below, context)}{Similar(list)}{(
                    number is null ? SafeHtml.None : SafeHtml.Format($"<p class=\"meta\">{number}</p>")
                )}
                </header>
                {sponsor}{introduction}{Lead(leading, further, chosen > 0, context)}{(
                    Days(rest, list.Section is not null, context)
                )}
                {PageLinks(leaf.NewerAddress(list.Path), leaf.OlderAddress(list.Path), strings.Newer, strings.Older, strings)}
                """
            ),
        };
    }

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
        var links = SafeHtml.Join([Link("prev", before, beforeText), Link("next", after, afterText)]);
        return SafeHtml.Format($"<nav class=\"pages\" aria-label=\"{strings.Pages}\">{links}</nav>");

        static SafeHtml Link(string relation, string? address, string text) =>
            address is null ? SafeHtml.None : SafeHtml.Format($"<a rel=\"{relation}\" href=\"{address}\">{text}</a>");
    }

    // An author's description is in the profile.
    private static SafeHtml Describe(ListPage list, PageContext context) =>
        list is { Author: null, Description.Length: > 0 }
            ? SafeHtml.Format($"<p class=\"standfirst\"{SiteLanguage(context)}>{list.Description}</p>\n")
            : SafeHtml.None;

    private static SafeHtml Profile(AuthorProfile? author, PageContext context) =>
        author is null
            ? SafeHtml.None
            : SafeHtml.Format(
                $"<div class=\"byline\"{SiteLanguage(context)}>{CardView.Portrait(author.Photo)}<p><b>{author.Role}</b> {author.About}</p></div>\n"
            );

    private static SafeHtml Lead(
        List<Article> articles,
        IReadOnlyList<Band> further,
        bool isCurated,
        PageContext context
    )
    {
        if (articles.Count == 0)
            return SafeHtml.None;
        var band = new Band(articles.Count < FewestForLead ? BandLayout.Row : BandLayout.Feature, null, articles)
        {
            IsOpening = true,
        };
        return SafeHtml.Format(
            $"""
            <section class="opening"><h2 class="unseen">{(
                isCurated ? context.Strings.TopStories : context.Strings.Latest
            )}</h2>
            {BandView.Cards(band, context)}{further.Select(row => BandView.Render(row, context))}</section>

            """
        );
    }

    /// <summary>Rows of articles, under the headings of their days if those have several.</summary>
    public static SafeHtml Days(IReadOnlyList<Article> articles, bool isSection, PageContext context)
    {
        var days = articles.GroupBy(article => context.Strings.FormatDay(article.FirstPublished)).ToList();
        var section = isSection ? CardParts.Headline : CardParts.SectionBeside;
        if (days.Count * FewestInDay <= articles.Count)
            return SafeHtml.Join(
                days.Select(day => Rows(SafeHtml.Format($"<h2 class=\"day\">{day.Key}</h2>"), day, CardParts.Clock))
            );
        return Rows(SafeHtml.Format($"<h2 class=\"unseen\">{context.Strings.Older}</h2>"), articles, CardParts.Day);

        SafeHtml Rows(SafeHtml heading, IEnumerable<Article> listed, CardParts time)
        {
            var style = CardStyle.Row with { Parts = CardParts.Picture | CardParts.Standfirst | time | section };
            return SafeHtml.Format(
                $"""
                <section class="block">{heading}
                <div class="cards rows">
                {listed.Select(article => CardView.Render(article, context, style))}
                </div>
                </section>

                """
            );
        }
    }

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
                        (context.Publication.NameOf(address, name), "/" + SectionAddresses.Encode(address))
                    ),
            ];

    // Links to the parent sections, or the kind of list.
    private static SafeHtml Above(ListPage list, PageContext context)
    {
        if (list.Kind is not null)
            return SafeHtml.Format($"<p class=\"kicker\">{list.Kind}</p>\n");
        if (list.Section is not { Names.Count: > 1 } section)
            return SafeHtml.None;
        var levels = SectionAddresses.Levels(section.Address).Skip(section.Edition.Length == 0 ? 1 : 2).SkipLast(1);
        var links = levels.Zip(section.Names, (address, name) =>
            SafeHtml.Format(
                $"<li><a href=\"/{SectionAddresses.Encode(address)}\">{context.Publication.NameOf(address, name)}</a></li>"
            )
        );
        return SafeHtml.Format(
            $"<nav class=\"breadcrumb\" aria-label=\"{context.Strings.Breadcrumb}\"><ol{PageLayout.LangAttributes(context.Publication.LanguageOf(section), context.Strings)}>{links}</ol></nav>\n"
        );
    }

    private static SafeHtml Similar(ListPage list)
    {
        if (list.Similar.Count == 0)
            return SafeHtml.None;
        var links = list.Similar.Select(other =>
            SafeHtml.Format($"<li><a href=\"{other.Path}\">{other.Name}</a></li>")
        );
        return SafeHtml.Format($"<nav class=\"pills\" aria-label=\"{list.Kind}\"><ul>{links}</ul></nav>\n");
    }

    private static SafeHtml Below(IReadOnlyList<Section> below, PageContext context)
    {
        if (below.Count == 0)
            return SafeHtml.None;
        var links = below.Select(section =>
            SafeHtml.Format(
                $"<li><a href=\"/{SectionAddresses.Encode(section.Address)}\"{PageLayout.LangAttributes(context.Publication.LanguageOf(section), context.Strings)}>{context.Publication.NameOf(section)}</a></li>"
            )
        );
        return SafeHtml.Format(
            $"<nav class=\"pills\" aria-label=\"{context.Strings.Subsections}\"><ul>{links}</ul></nav>\n"
        );
    }

    // Editors describe lists and authors in the first edition's language.
    private static SafeHtml SiteLanguage(PageContext context) =>
        PageLayout.LangAttributes(context.Site.Language, context.Strings);
}
