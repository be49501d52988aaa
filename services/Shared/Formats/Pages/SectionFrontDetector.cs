using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using Broadsheet.Formats.SavedText;
using Broadsheet.Formats.Text;
using Broadsheet.Text;

namespace Broadsheet.Formats.Pages;

/// <summary>
/// Recognises pages that only lead to articles: home pages, sections, topics and archives. Short articles, round-ups
/// and lists of links to other sites are articles, even with many headlines beside them.
/// </summary>
internal static class SectionFrontDetector
{
    private const int MinHeadlines = 10;

    // Columns, of which a wide letter has two. Names of sections are shorter than headlines.
    private const int MinHeadlineColumns = 20;

    // Between two headlines. A blog's excerpts have up to 60 words.
    private const int MaxTeaserColumns = 500;

    // Headlines without a link that have a text below. A section's page may have one for its newsletter.
    private const int MinOwnSections = 3;

    // A teaser has one paragraph, or two.
    private const int MinOwnParagraphs = 3;

    /// <summary>Whether a page has many headlines with links and no text but their teasers.</summary>
    /// <param name="page">The page.</param>
    /// <param name="root">Its body, before any part of it was dropped.</param>
    /// <param name="meta">Its metadata. A page that declares itself an article is one.</param>
    /// <param name="address">Its address, if known.</param>
    public static bool IsSectionFront(IHtmlDocument page, PageNode root, PageMetadata meta, Uri? address)
    {
        if (meta.IsDeclaredArticle)
            return false;
        var headlines = new HashSet<string>();
        var (textColumns, heading, hasHeading, ownSections) = (0, (PageNode?)null, false, 0);
        var paragraphs = new List<PageNode>();
        foreach (var run in root.Runs)
        {
            var columns = SavedTextLines.CountColumns(run.Line);
            if (run.LinkDensity >= 0.5 || paragraphs is [var first, ..] && first.Parent != run.Parent!.Parent)
                paragraphs.Clear();
            if (run.LinkDensity < 0.5 && IsParagraph(run))
                paragraphs.Add(run.Parent!);
            if (paragraphs.Count >= MinOwnParagraphs)
                return false;
            if (run.LinkDensity >= 0.5)
            {
                if (columns < MinHeadlineColumns)
                    continue;
                headlines.Add(run.Line);
                (textColumns, heading) = (0, null);
            }
            else if (run.Parent!.IsHeading || run.Line == meta.Headline)
            {
                if (run.Line == meta.Headline && IsInOwnArticle(run))
                    return false;
                hasHeading |= run.Parent.IsHeading;
                // A sub-headline or byline below the headline does not replace it.
                if (columns >= MinHeadlineColumns && !IsHeadline(heading, meta))
                    heading = run;
            }
            else if (run.ProseLength > 0)
            {
                textColumns += columns;
                if (heading is not null && !meta.IsDeclaredList)
                    ownSections += IsHeadline(heading, meta) ? MinOwnSections : 1;
                heading = null;
                if (textColumns > MaxTeaserColumns || ownSections >= MinOwnSections)
                    return false;
            }
        }
        return headlines.Count >= MinHeadlines && (!hasHeading || LeadsToOwnPages(page, meta.Address ?? address));
    }

    private static bool IsHeadline(PageNode? run, PageMetadata meta) =>
        run is not null && (run.Parent!.TagName == "h1" || run.Line == meta.Headline);

    // An article element with more than the headline, and with few links.
    private static bool IsInOwnArticle(PageNode headline) =>
        headline.SelfAndAncestors().FirstOrDefault(node => node.TagName == "article") is { LinkDensity: < 0.1 } article
        && article.TextLength > 2 * headline.TextLength;

    private static bool IsParagraph(PageNode run) =>
        run.Parent!.TagName == "p"
        && BoilerplateClassifier.IsSentenceEnd(run.Line)
        && !run.SelfAndAncestors()
            .Any(node => node.TagName is "footer" or "aside" || node.Role.HasFlag(ElementRole.Boilerplate));

    // Articles that list links lead to other sites.
    private static bool LeadsToOwnPages(IHtmlDocument page, Uri? address)
    {
        var hosts = page.QuerySelectorAll("a[href]")
            .Where(link => SavedTextLines.CountColumns(link.TextContent.Trim()) >= MinHeadlineColumns)
            .Select(link => WebAddress.Resolve(link.GetAttribute("href"), address)?.Host ?? "")
            .CountBy(host => host)
            .ToList();
        return hosts.Count > 0 && 2 * hosts.Max(host => host.Value) > hosts.Sum(host => host.Value);
    }
}
