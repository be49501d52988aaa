using Broadsheet.Rendering.Comments;
using Broadsheet.Rendering.Sponsors;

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

    public static SafeHtml Render(PageContext context, WebPage page) =>
        SafeHtml.Join([
            RenderLink(FindBaseUrl(context)),
            .. ListBase(context, page).Select(style => style.Element),
            RenderLink(FindThemeUrl(context)),
            .. ListOwn(context).Select(style => style.Element),
        ]);

    /// <summary>The inline ones, which the Content-Security-Policy must allow.</summary>
    public static IEnumerable<InlineStyle> List(PageContext context, WebPage page) =>
        ListBase(context, page).Concat(ListOwn(context));

    /// <summary>The URLs of the linked ones.</summary>
    public static IEnumerable<string> ListUrls(PageContext context) =>
        new[] { FindBaseUrl(context), FindThemeUrl(context) }.OfType<string>();

    private static string? FindBaseUrl(PageContext context) =>
        context.LinksStylesheet && !context.IsPreview ? Stylesheet.For(context).File.Path : null;

    private static string? FindThemeUrl(PageContext context) => context.Theme.FindAssetUrl("theme.css");

    private static SafeHtml RenderLink(string? url) =>
        url is null ? SafeHtml.None : SafeHtml.Format($"<link rel=\"stylesheet\" href=\"{url}\">\n");

    private static IEnumerable<InlineStyle> ListBase(PageContext context, WebPage page)
    {
        if (FindBaseUrl(context) is null)
            yield return Stylesheet.For(context).Inline;
        InlineStyle?[] styles =
        [
            context.Publication.Style?.ForScheme(context.ColourScheme),
            .. page.Styles,
            context.Theme.IsBuiltIn && page.Styles.Contains(CommentLinks.Style) ? QuietLinks : null,
            context.Sponsor is null ? null : SponsorView.Style,
        ];
        foreach (var style in styles.OfType<InlineStyle>().Distinct())
            yield return context.Theme.IsBuiltIn ? style : style.Layered;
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
