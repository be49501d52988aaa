using Broadsheet.Rendering.Sponsors;

namespace Broadsheet.Rendering.Layout;

/// <summary>The stylesheets of a page: first the product's, then the theme's, then the publication's.</summary>
internal static class PageStyles
{
    public static SafeHtml Render(PageContext context, WebPage page)
    {
        var url = context.Theme.FindAssetUrl("theme.css");
        var link = SafeHtml.If(url is not null, () => SafeHtml.Format($"<link rel=\"stylesheet\" href=\"{url}\">\n"));
        return SafeHtml.Join([
            .. ListBase(context, page).Select(style => style.Element),
            link,
            .. ListOwn(context).Select(style => style.Element),
        ]);
    }

    /// <summary>The inline ones, which the Content-Security-Policy must allow.</summary>
    public static IEnumerable<InlineStyle> List(PageContext context, WebPage page) =>
        ListBase(context, page).Concat(ListOwn(context));

    private static IEnumerable<InlineStyle> ListBase(PageContext context, WebPage page)
    {
        InlineStyle?[] styles =
        [
            SelectPart(context, page),
            .. page.Styles,
            context.Sponsor is null ? null : SponsorView.Style,
        ];
        return styles.OfType<InlineStyle>().Select(style => context.Theme.IsBuiltIn ? style : style.Layered);
    }

    private static InlineStyle SelectPart(PageContext context, WebPage page) =>
        page.Subject switch
        {
            // Another theme may use any class on any page.
            _ when !context.Theme.IsBuiltIn => context.Publication.Style,
            PageSubject.ArticlePage => context.Publication.ArticleStyle,
            PageSubject.HomePage => context.Publication.HomeStyle,
            PageSubject.CollectionPage => context.Publication.ListStyle,
            _ => context.Publication.Style,
        };

    private static IEnumerable<InlineStyle> ListOwn(PageContext context)
    {
        var publication = context.Publication;
        if (ThemeView.FindColourStyle(context) is { } colours)
            yield return colours;
        if (
            context.Site.GetDesign().Fonts.Count > 0
            || (!context.Theme.IsBuiltIn && publication.TypeStyle.Text.Length > 0)
        )
            yield return publication.TypeStyle;
        if (publication.OwnStyle is { } own)
            yield return own;
    }
}
