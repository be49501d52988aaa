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
        foreach (var run in root.SelfAndDescendants().Where(node => node.Element is null))
        {
            var columns = SavedTextLines.CountColumns(run.Line);
            if (run.LinkDensity >= 0.5)
            {
                if (columns < MinHeadlineColumns)
                    continue;
                headlines.Add(run.Line);
                (textColumns, heading) = (0, null);
            }
            else if (run.Parent!.IsHeading)
            {
                hasHeading = true;
                heading = columns >= MinHeadlineColumns ? run : heading;
            }
            else if (run.ProseLength > 0)
            {
                textColumns += columns;
                if (heading is not null && !meta.IsDeclaredList)
                    ownSections +=
                        heading.Parent!.TagName == "h1" || heading.Line == meta.Headline ? MinOwnSections : 1;
                heading = null;
                if (textColumns > MaxTeaserColumns || ownSections >= MinOwnSections)
                    return false;
            }
        }
        return headlines.Count >= MinHeadlines && (!hasHeading || LeadsToOwnPages(page, meta.Address ?? address));
    }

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
