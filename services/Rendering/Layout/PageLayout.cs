using Broadsheet.Rendering.Sponsors;

namespace Broadsheet.Rendering.Layout;

/// <summary>The HTML document around a page's content.</summary>
internal static class PageLayout
{
    /// <summary>The whole page, in UTF-8.</summary>
    public static byte[] Render(PageContext context, WebPage page)
    {
        var (edition, strings) = (context.Edition, page.Strings);
        var title = page.Title is null ? edition.Name : $"{page.Title} | {edition.Name}";
        var colourClass = page.Section is null ? null : context.Publication.ColourClassOf(page.Section);
        var verification = (page.IsHome ? context.OutsideTags?.Verification : null) ?? SafeHtml.None;
        var styles = ListStyles(context, page).Select(style => style.Element);
        return SafeHtml.FormatUtf8(
            $"""
            <!doctype html>
            <html lang="{strings.Language}" dir="{TextDirection.Direction(strings.Language)}">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>{title}</title>
            {Description(page.Description ?? edition.Description)}<meta name="color-scheme" content="light dark">
            <meta name="theme-color" content="#fdfcf9" media="(prefers-color-scheme: light)">
            <meta name="theme-color" content="#131518" media="(prefers-color-scheme: dark)">
            {styles}<link rel="icon" href="{context.Publication.Icon.Path}" type="{context.Publication.Icon.MediaType}">
            {HeadView.Render(context, page)}{page.Head}{verification}{context.OutsideTags?.Analytics
                ?? SafeHtml.None}</head>
            <body{SafeHtml.Attribute("class", page.IsHome ? "front-page" : colourClass)}>
            <a class="skip" href="#main">{strings.Skip}</a>
            {MastheadView.Render(context, page)}
            <main id="main" tabindex="-1">
            {page.Main}
            </main>
            {SignUpView.RenderBox(context)}{MastheadView.Footer(context, page)}
            {PageScript.ScriptElement(strings, page.Subscription, context.IsPreview)}</body>
            </html>

            """
        );
    }

    /// <summary>The stylesheets of a page, in their order.</summary>
    public static IEnumerable<InlineStyle> ListStyles(PageContext context, WebPage page) =>
        new[]
        {
            SelectStyle(context, page),
            page.Style,
            context.Sponsor is null ? null : SponsorView.Style,
            context.Publication.OwnStyle,
        }.OfType<InlineStyle>();

    /// <summary>The part of the publication's stylesheet that the page needs.</summary>
    public static InlineStyle SelectStyle(PageContext context, WebPage page) =>
        page.Subject switch
        {
            PageSubject.ArticlePage => context.Publication.ArticleStyle,
            PageSubject.HomePage => context.Publication.HomeStyle,
            PageSubject.CollectionPage => context.Publication.ListStyle,
            _ => context.Publication.Style,
        };

    /// <summary>The attributes <c>lang</c> and <c>dir</c>, with a leading space.</summary>
    public static SafeHtml LangAttributes(string language) =>
        SafeHtml.Format($" lang=\"{language}\" dir=\"{TextDirection.Direction(language)}\"");

    /// <summary>
    /// The attributes <c>lang</c> and <c>dir</c> if the language differs from the text around it; else empty.
    /// </summary>
    public static SafeHtml LangAttributes(string language, UiStrings surrounding) =>
        language == surrounding.Language ? SafeHtml.None : LangAttributes(language);

    /// <summary>Replaces the placeholder in a text with markup.</summary>
    public static SafeHtml Fill(string pattern, string placeholder, SafeHtml content)
    {
        var start = pattern.IndexOf(placeholder, StringComparison.Ordinal);
        return start < 0
            ? SafeHtml.Format($"{pattern}")
            : SafeHtml.Format($"{pattern[..start]}{content}{pattern[(start + placeholder.Length)..]}");
    }

    private static SafeHtml Description(string? text) =>
        string.IsNullOrWhiteSpace(text)
            ? SafeHtml.None
            : SafeHtml.Format($"<meta name=\"description\" content=\"{text}\">\n");
}
