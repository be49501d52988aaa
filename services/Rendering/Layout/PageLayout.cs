using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.Templates;
using Broadsheet.Site.Languages;
using Broadsheet.Site.Settings;
using Broadsheet.Themes;

namespace Broadsheet.Rendering.Layout;

/// <summary>The HTML document around a page's content.</summary>
internal static class PageLayout
{
    /// <summary>The whole page, in UTF-8.</summary>
    public static byte[] Render(PageContext context, WebPage page)
    {
        var strings = page.Strings;
        var variables = new ThemeVariables
        {
            Site = SiteView.Create(context, page),
            Page = new()
            {
                Template = FindTemplate(page.Model),
                Title = page.Title,
                Url = page.Path is null ? null : context.Site.AddressOf(page.Path),
                Language = strings.Language,
                Lang = LangAttributes(strings.Language),
                Colour = page.Section is null ? null : context.Publication.ColourClassOf(page.Section),
                Head = RenderHead(context, page),
                Breaking = BreakingView.Render(context, page),
                Signup = page.HasSignupBlock ? SafeHtml.None : SignUpView.RenderBox(context),
                Scripts = SafeHtml.Join([
                    PageScript.ScriptElement(strings, page.Subscription, context.IsPreview),
                    ThemeView.RenderScript(context),
                ]),
            },
            Text = TemplateText.For(strings),
            Theme = ThemeView.Create(context, strings) with { Lists = page.Lists },
            Content = page.Main,
            Home = page.Model as HomeModel,
            Article = page.Model as ArticleModel,
            List = page.Model as ListModel,
            Search = page.Model as SearchModel,
            StaticPage = page.Model as StaticPageModel,
            Message = page.Model as MessageModel,
        };
        return context.Theme.Render(variables, context.Now, context.Publication.Zone);
    }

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

    public static string? FindTemplate(object? model) =>
        model switch
        {
            HomeModel => "home",
            ArticleModel => "article",
            ListModel => "list",
            SearchModel => "search",
            StaticPageModel => "page",
            MessageModel => "message",
            _ => null,
        };

    private static SafeHtml RenderHead(PageContext context, WebPage page)
    {
        var edition = context.Edition;
        var title = page.Title is null ? edition.Name : $"{page.Title} | {edition.Name}";
        var verification = (page.IsHome ? context.OutsideTags?.Verification : null) ?? SafeHtml.None;
        var schemeTags = GetSchemeTags(context.ColourScheme);
        var styles = PageStyles.Render(context, page);
        return SafeHtml.Format(
            $"""
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>{title}</title>
            {Description(page.Description ?? edition.Description)}{SafeHtml.FromTrusted(schemeTags)}
            {styles}<link rel="icon" href="{context.Publication.Icon.Path}" type="{context.Publication.Icon.MediaType}">
            {HeadView.Render(context, page)}{verification}{context.OutsideTags?.Analytics ?? SafeHtml.None}
            """
        );
    }

    private static string GetSchemeTags(ColourScheme scheme) =>
        scheme switch
        {
            ColourScheme.Light =>
                """<meta name="color-scheme" content="light"><meta name="theme-color" content="#fdfcf9">""",
            ColourScheme.Dark =>
                """<meta name="color-scheme" content="dark"><meta name="theme-color" content="#131518">""",
            _ => """
                <meta name="color-scheme" content="light dark">
                <meta name="theme-color" content="#fdfcf9" media="(prefers-color-scheme: light)">
                <meta name="theme-color" content="#131518" media="(prefers-color-scheme: dark)">
                """,
        };

    private static SafeHtml Description(string? text) =>
        string.IsNullOrWhiteSpace(text)
            ? SafeHtml.None
            : SafeHtml.Format($"<meta name=\"description\" content=\"{text}\">\n");
}
