using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;

namespace Broadsheet.Rendering.Themes.Checks;

/// <summary>Reads a sample page as a browser would, and finds what a theme has left out or spoilt.</summary>
internal sealed class PageChecker(SamplePage sample, string html)
{
    private const string Layout = "templates/layout.liquid";

    private readonly IDocument document = new HtmlParser().ParseDocument(html);
    private readonly string template = $"templates/{sample.Template}.liquid";

    public bool HasMenu => Has($"a[href='{SampleContent.MenuUrl}']");

    public bool HasSignup => !sample.Page.HasSignupBlock && Has("input[name=newsletter]");

    /// <summary>Marks the components that a theme must place, also those that are empty on the sample.</summary>
    public static WebPage MarkComponents(WebPage page) =>
        page with
        {
            Main = page.Model is null ? Mark(page.Main, "content") : page.Main,
            Model = page.Model switch
            {
                HomeModel home => home with { Sponsor = Mark(home.Sponsor, "home.sponsor") },
                ArticleModel article => article with
                {
                    BeforeBody = Mark(article.BeforeBody, "article.before_body"),
                    Body = Mark(article.Body, "article.body"),
                    Notes = Mark(article.Notes, "article.notes"),
                    AfterBody = Mark(article.AfterBody, "article.after_body"),
                },
                ListModel list => list with
                {
                    Content = Mark(list.Content, "list.content"),
                    Pagination = Mark(list.Pagination, "list.pagination"),
                },
                SearchModel search => search with
                {
                    Form = Mark(search.Form, "search.form"),
                    Notice = Mark(search.Notice, "search.notice"),
                    Pagination = Mark(search.Pagination, "search.pagination"),
                },
                StaticPageModel text => text with { Body = Mark(text.Body, "static_page.body") },
                var other => other,
            },
        };

    /// <summary><paramref name="builtIn"/> is the same page in the built-in theme, which has every component.</summary>
    public IEnumerable<string> ListErrors(PageChecker builtIn)
    {
        if (!Has("head link[rel=manifest]"))
            yield return $"{Layout}: put {{{{ page.head }}}} into the head element.";
        if (!Has("script[data-moment]"))
            yield return $"{Layout}: put {{{{ page.scripts }}}} at the end of the body element.";
        if (!Has("main"))
            yield return $"{Layout}: put {{{{ content }}}} into a main element.";
        foreach (var name in builtIn.ListComponents().Except(ListComponents()))
            yield return $"{template}: {{{{ {name} }}}} is missing.";
        if (Has(":is([hidden], noscript) [data-component='article.notes']"))
            yield return $"{template}: {{{{ article.notes }}}} is in an element that readers do not see.";
        if (
            sample.Page.Model is MessageModel message
            && !document.Body!.TextContent.Contains(message.Text, StringComparison.Ordinal)
        )
            yield return $"{template}: {{{{ message.text }}}} is missing.";
        if (document.QuerySelector($"[{SampleContent.Trap}]") is { } element)
            yield return $"{Locate(element)}: text became markup in a <{element.LocalName}> here or in a partial. "
                + "Put quotation marks around each attribute value.";
        if (
            sample.Page.Model is ArticleModel { Label: { } label }
            && !document.Body!.TextContent.Contains(label.Text, StringComparison.OrdinalIgnoreCase)
        )
            yield return $"{template}: a sponsored article has no label. Show article.label.text.";
        if (FindUnlabelled() is { } headline)
            yield return $"{Locate(headline)}: a sponsored story has no label beside its <{headline.LocalName}>, "
                + "here or in a partial. Show the card's label, or the kicker of a search hit.";
    }

    public void AddWarnings(ThemeFindings findings)
    {
        if (!Has("html[lang][dir]"))
            findings.AddWarnings(
                ThemeEffects.Inaccessible,
                $"{Layout}: write <html{{{{ page.lang }}}}>, for screen readers and right-to-left text."
            );
        if (!Has("dialog.breaking"))
            findings.AddWarnings(
                ThemeEffects.NoBreaking,
                $"{Layout}: without {{{{ page.breaking }}}} in the masthead, readers see no breaking news."
            );
        if (!Has("a[href^='/_account/me']"))
            findings.AddWarnings(
                ThemeEffects.NoAccount,
                $"{Layout}: without site.reader_links in the masthead, members cannot find their account."
            );
        if (!Has($"a[href='{SampleContent.ImprintUrl}']"))
            findings.AddWarnings(
                ThemeEffects.NoLegal,
                $"{Layout}: without site.footer_links, readers find no imprint or other legal page."
            );
        if (document.QuerySelectorAll("h1").Length != 1)
            findings.AddWarnings(ThemeEffects.Inaccessible, $"{template}: the page should have exactly one h1.");
        if (sample.Page.Model is ArticleModel && !Has(".story .body, [data-story] .body"))
            findings.AddWarnings(
                ThemeEffects.Media,
                $"{template}: give the article's element data-story, which pictures and players need."
            );
        if (sample.Page.Model is HomeModel home && home.Top.Any(card => !Has($"main a[href='{card.Url}']")))
            findings.AddWarnings(
                ThemeEffects.Fronts,
                $"{template}: it leaves out some of home.top, so editors cannot rely on their front."
            );
        var blocks = (sample.Page.Model as HomeModel)?.Blocks ?? (sample.Page.Model as ListModel)?.Blocks ?? [];
        foreach (var block in blocks.Where(block => block.Cards is [var first, ..] && !Has($"a[href='{first.Url}']")))
            findings.AddWarnings(
                ThemeEffects.Fronts,
                $"{template}: it leaves out the stories of a block with the layout {block.Layout}."
            );
    }

    private static SafeHtml Mark(SafeHtml component, string name) =>
        SafeHtml.Format($"{component}<span data-component=\"{name}\"></span>");

    private bool Has(string selector) => document.QuerySelector(selector) is not null;

    private IEnumerable<string?> ListComponents() =>
        document.QuerySelectorAll("[data-component]").Select(mark => mark.GetAttribute("data-component"));

    private string Locate(IElement element) => element.Closest("main") is null ? Layout : template;

    // Each label counts for one headline: the nearest element around it must have as many labels as headlines.
    private IElement? FindUnlabelled()
    {
        var headlines = document
            .Body!.Descendants<IText>()
            .Where(text => text.Data.Contains(SampleContent.SponsoredWord, StringComparison.OrdinalIgnoreCase));
        return headlines
            .Select(text => text.ParentElement!)
            .FirstOrDefault(headline => !headline.GetInclusiveAncestors().OfType<IElement>().Any(HasLabels));

        static bool HasLabels(IElement element)
        {
            var words = element.TextContent.ToUpperInvariant().AsSpan();
            return words.Count(SampleContent.SponsorName.ToUpperInvariant())
                >= words.Count(SampleContent.SponsoredWord.ToUpperInvariant());
        }
    }
}
