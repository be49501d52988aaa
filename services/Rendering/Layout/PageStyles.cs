using Broadsheet.Rendering.Comments;
using Broadsheet.Rendering.Sponsors;
using Broadsheet.Themes;

namespace Broadsheet.Rendering.Layout;

/// <summary>The stylesheets of a page: first the product's, then the theme's, then the publication's.</summary>
internal static class PageStyles
{
    // Other themes inherit and copy the built-in templates, so those cannot read the built-in theme's settings.
    private static readonly InlineStyle SmallLogo = InlineStyle.Create(":root{--logo-scale:.6}");
    private static readonly InlineStyle LargeLogo = InlineStyle.Create(":root{--logo-scale:1.5}");
    private static readonly InlineStyle NoDate = InlineStyle.Create(".dated b{display:none}");

    // Reporting an error should not be the most prominent action below an article.
    private static readonly InlineStyle QuietLinks = InlineStyle.Create(
        ".comments p.comments-links a:not([data-thread-link])"
            + "{padding-inline:0;border-color:transparent;color:var(--quiet);font-weight:400;text-decoration:underline}"
    );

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
            SelectPart(context, page).ForScheme(context.ColourScheme),
            .. page.Styles,
            context.Theme.IsBuiltIn && page.Styles.Contains(CommentLinks.Style) ? QuietLinks : null,
            context.Sponsor is null ? null : SponsorView.Style,
        ];
        return styles.OfType<InlineStyle>().Distinct().Select(style => context.Theme.IsBuiltIn ? style : style.Layered);
    }

    private static InlineStyle SelectPart(PageContext context, WebPage page) =>
        page.Subject switch
        {
            _ when !context.Theme.IsBuiltIn => SelectBase(context.Theme.Version, context.Publication.BaseStyles),
            _ when page.HasTable => context.Publication.Style,
            PageSubject.ArticlePage => context.Publication.ArticleStyle,
            PageSubject.HomePage => context.Publication.HomeStyle,
            PageSubject.CollectionPage => context.Publication.ListStyle,
            _ => context.Publication.Style,
        };

    private static InlineStyle SelectBase(ThemeVersion theme, BaseStyles styles)
    {
        if (theme.Manifest.Styles == ThemeStyles.Components)
            return styles.Components;
        // An uploaded theme may use any class on any page.
        return ShippedThemes.Ids.Contains(theme.Id) ? styles.Shipped : styles.All;
    }

    private static IEnumerable<InlineStyle> ListOwn(PageContext context)
    {
        var publication = context.Publication;
        if (context.Theme.IsBuiltIn)
        {
            var size = context.FindThemeSetting("logo_size");
            if (size is "60%" or "150%")
                yield return size == "60%" ? SmallLogo : LargeLogo;
            if (context.FindThemeSetting("show_date") == "false")
                yield return NoDate;
        }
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
