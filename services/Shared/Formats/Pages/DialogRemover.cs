using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using Broadsheet.Text;

namespace Broadsheet.Formats.Pages;

/// <summary>
/// Removes dialogs and consent banners before anything else reads the page. They may have more prose than a short
/// report, and a heading of their own, so neither their size nor their words count.
/// </summary>
internal static class DialogRemover
{
    // Each is searched, and they may be nested.
    private const int MaxDialogs = 100;

    // Characters of a paragraph that is more than a byline or a label.
    private const int MinProse = 60;

    public static void RemoveDialogs(IHtmlDocument page)
    {
        var knownNames = new Dictionary<string, ElementRole>();
        var title = PlainText.ToLine(page.Title) ?? "";
        var dialogs = page
            .Body?.Descendants<IElement>()
            .Where(element => IsDialog(element) || IsNamedConsent(element, knownNames))
            .Take(MaxDialogs)
            .ToList();
        foreach (var element in dialogs ?? [])
        {
            ReadingBudget.ThrowIfExceeded();
            if ((IsDialog(element) || IsBanner(element)) && !HoldsArticle(element, title))
                element.Remove();
        }
    }

    private static bool IsDialog(IElement element) =>
        element.LocalName == "dialog"
        || element.GetAttribute("role")?.ToLowerInvariant() is "dialog" or "alertdialog"
        || element.GetAttribute("aria-modal") == "true"
        || element.HasAttribute("popover");

    private static bool IsNamedConsent(IElement element, Dictionary<string, ElementRole> knownNames) =>
        element.LocalName is "div" or "section" or "aside" or "form"
        && ElementRoleClassifier.GetRole(element, knownNames).HasFlag(ElementRole.Consent);

    // The same names mark a page's wrapper while the question is open, and quoted posts.
    private static bool IsBanner(IElement element) =>
        element.QuerySelector("article, main, blockquote") is null
        && (element.QuerySelector("button, input, [role='button'], a[href='#']") is not null || StandsApart(element));

    // A script may add the buttons. Then the place tells: the headline and the text of the story are elsewhere.
    private static bool StandsApart(IElement element) =>
        element.Closest("article, main") is null
        && element.QuerySelector("h1") is null
        && element
            .Owner!.QuerySelectorAll("p")
            .Any(other => !element.Contains(other) && other.TextContent.Length >= MinProse);

    // Some sites open their articles in a dialog above the front page.
    private static bool HoldsArticle(IElement element, string title) =>
        element.QuerySelector("[itemprop~='articleBody']") is not null
        || element.QuerySelector("h1, h2") is { } heading
            && (
                heading.LocalName == "h1" && heading.Closest("article") is { } article && element.Contains(article)
                || PlainText.ToLine(heading.TextContent) is { } line
                    && 2 * line.Length > title.Length
                    && title.Contains(line, StringComparison.OrdinalIgnoreCase)
            );
}
