using Broadsheet.Formats.SavedText;
using Broadsheet.Formats.Text;

namespace Broadsheet.Formats.Pages;

/// <summary>
/// Drops boilerplate within the article's part of a page: rows of links and buttons, boxes, small print at both ends.
/// </summary>
/// <remarks>Lengths are characters without white space, if not said otherwise.</remarks>
internal static class BoilerplateRemover
{
    // No article has more parts. Beyond them the page is kept as it is, which bounds the time that it takes.
    private const int MaxParts = 6_000;

    // A list of sources has text beside its links; a menu has next to none.
    private const double MinMenuLinkDensity = 0.7;
    private const double MaxMenuProseShare = 0.3;
    private const double MinLinkTableDensity = 0.5;

    // A short block that is nearly all links, or several links with little between, is a row of buttons. A paragraph
    // must be shorter for that: authors write links into paragraphs. A longer one that is no sentence is the headline
    // of another article.
    private const int MaxLinkRowLength = 300;
    private const int MaxLinkParagraphLength = 60;
    private const int MaxLinkedHeadlineLength = 150;
    private const double MinSingleLinkDensity = 0.8;
    private const double MinLinkRowDensity = 0.5;

    // A box of related links begins with a short heading and is a small part of the article.
    private const int MaxBoxHeadingLength = 100;
    private const double MaxBoxProseShare = 0.25;
    private const double MaxBoxTextShare = 0.4;

    // A list of things has a linked heading for each, and most of its text below them.
    private const int MinListHeadings = 3;
    private const double MinListProseShare = 0.5;

    // A line with a date and more words than this is a sentence of the text.
    private const int MaxDatelineWords = 14;

    // "Last updated on 3 May 2026"
    private const int MaxTrailingDateWords = 8;

    // Behind the last prose, short lines without a sentence are buttons and labels.
    private const int MaxTrailingLineLength = 100;
    private const double MinTrailingLinkDensity = 0.5;

    /// <summary>Drops the boilerplate from an article.</summary>
    /// <param name="article">The article's part of the page.</param>
    /// <param name="headline">The headline, which the text does not repeat.</param>
    public static void RemoveBoilerplate(PageNode article, string headline)
    {
        NoticeRemover.RemoveNotices(article);
        var listHeadings = FindListHeadings(article);
        var linkedParts = article.SelfAndDescendants().Where(node => node.LinkCount > 0).ToHashSet();
        foreach (var node in article.SelfAndDescendants().Where(node => node != article).Take(MaxParts).ToList())
            if (
                !node.IsDropped
                && !node.IsInFigure
                && !listHeadings.Contains(node)
                && !listHeadings.Contains(node.Parent!)
                && FindDropReason(node, headline) is { } reason
            )
                node.Drop(reason);
        DropLinkBoxes(article, linkedParts);
        DropSmallPrint(article);
        DropTrailingHeadings(article);
    }

    private static string? FindDropReason(PageNode node, string headline)
    {
        if (
            node.TagName is "ul" or "ol" or "dl"
            && node.LinkCount > 0
            && node.LinkDensity > MinMenuLinkDensity
            && node.ProseLength < MaxMenuProseShare * node.TextLength
        )
            return "list of links";
        if (node.TagName is "table" && node.LinkDensity > MinLinkTableDensity)
            return "table of links";
        if (IsLinkRow(node) && !node.Role.HasFlag(ElementRole.Caption))
            return "row of links";
        if (node.Element is not null)
            return null;
        if (
            string.Equals(node.Line, headline, StringComparison.OrdinalIgnoreCase)
            && node.Parent!.TagName is "h1" or "h2" or "h3" or "div" or "span" or "a"
        )
            return "headline";
        return null;
    }

    private static HashSet<PageNode> FindListHeadings(PageNode article)
    {
        var headings = new HashSet<PageNode>();
        var prose = 0;
        PageNode? heading = null;
        foreach (var node in article.SelfAndDescendants().Take(MaxParts))
            if (node.IsHeading)
                heading = node.LinkDensity > MinSingleLinkDensity ? node : null;
            else if (node.ProseLength > 0 && node.Element is null && heading is not null)
            {
                headings.Add(heading);
                prose += node.ProseLength;
            }
        return headings.Count >= MinListHeadings && prose > MinListProseShare * article.ProseLength ? headings : [];
    }

    private static bool IsLinkRow(PageNode node) =>
        node.TagName is "div" or "section" or "header" or "p" or "span" or "a" or ['h', >= '1' and <= '6']
        && node.LinkCount > 0
        && node.ProseLength == 0
        && (
            node.TagName != "p"
                ? node.TextLength < MaxLinkRowLength
                : node.TextLength < MaxLinkParagraphLength
                    || node.TextLength < MaxLinkedHeadlineLength
                        && !node.Children.Any(run => BoilerplateClassifier.IsSentenceEnd(run.Line))
        )
        && (node.LinkDensity > MinSingleLinkDensity || node.LinkCount > 1 && node.LinkDensity > MinLinkRowDensity)
        && !IsLinkedParagraph(node)
        && !node.Children.Any(child => child.IsHeading && child.LinkCount == 0);

    // Some articles link a whole paragraph, and some templates wrap each in an element of its own.
    private static bool IsLinkedParagraph(PageNode node) =>
        node.Children is [{ TagName: "p", Children: [{ Element: null } run] }]
        && run.TextLength >= MaxLinkParagraphLength
        && BoilerplateClassifier.IsSentenceEnd(run.Line);

    // Drops a heading of related links with its box: the largest part that begins with the heading and is a small part
    // of the article.
    private static void DropLinkBoxes(PageNode article, HashSet<PageNode> linkedParts)
    {
        var shortRuns = article
            .Runs.Where(run => !run.IsInFigure && run.TextLength < MaxBoxHeadingLength)
            .Take(MaxParts)
            .ToList();
        foreach (var run in shortRuns)
        {
            if (
                run.IsDropped
                || BoilerplateClassifier.Classify(run.Line) != BoilerplateClassifier.LineKind.LinkBoxHeading
            )
                continue;
            var box = run;
            while (
                box.Parent is { } parent
                && parent != article
                && parent.Runs.First() == run
                && parent.ProseLength < MaxBoxProseShare * article.ProseLength
                && parent.TextLength < MaxBoxTextShare * article.TextLength
            )
                box = parent;
            // Prose without a link is a chapter whose title resembles such a heading.
            if (box.ProseLength == 0 || linkedParts.Contains(box))
                box.DropAndReport("the box");
        }
    }

    // Drops headings at the end that have no text below them, since that text was dropped.
    private static void DropTrailingHeadings(PageNode article)
    {
        var headings = new HashSet<PageNode>();
        foreach (var node in article.SelfAndDescendants().ToList())
        {
            if (node.Element is not null)
            {
                if (node.IsHeading)
                    headings.Add(node);
            }
            else if (
                !headings.Contains(node.Parent!)
                && (node.Parent!.Parent is not { } grandparent || !headings.Contains(grandparent))
            )
                headings.Clear();
        }
        foreach (var heading in headings.Where(heading => heading.ProseLength == 0))
            heading.Drop("heading at the end");
    }

    // A template marks up its date line. A bare paragraph beside the text that says more than a date is the author's.
    private static bool IsOwnParagraph(PageNode run, PageNode firstProse) =>
        run.Parent!.Element is { LocalName: "p", Attributes.Length: 0, ChildElementCount: 0 }
        && run.Parent.Parent == firstProse.Parent!.Parent
        && BylineParser.ParseLine(run.Line, bare: false).Names.Count == 0
        && SavedTextHead.CountOtherWords(run.Line) > 0;

    private static void DropSmallPrint(PageNode article)
    {
        // A quoted post ends with its author and date.
        var runs = article.Runs.Where(run => !run.IsInFigure && !run.Parent!.IsEmbeddedPost).ToList();
        var firstProse = runs.FindIndex(run => run.ProseLength > 0);
        foreach (var run in runs.Take(firstProse).Where(run => !BoilerplateClassifier.IsSentenceEnd(run.Line)))
            if (
                !IsOwnParagraph(run, runs[firstProse])
                && (
                    DateParser.FindDate(run.Line) is not null && SavedTextLines.CountWords(run.Line) <= MaxDatelineWords
                    || BylineParser.ParseLine(run.Line, bare: false).HasAny
                )
            )
                run.Drop("small print");
        if (firstProse < 0)
            return;
        var lastProse = runs.FindLastIndex(run => run.ProseLength > 0);
        foreach (var run in runs.Skip(lastProse + 1).Where(run => !BoilerplateClassifier.IsSentenceEnd(run.Line)))
            if (
                run.Parent!.TagName is not ("li" or "td" or "th" or "dt" or "dd" or "pre")
                    && run.TextLength < MaxTrailingLineLength
                    && (run.Parent!.TagName != "p" || run.LinkDensity > MinTrailingLinkDensity)
                || SavedTextLines.CountWords(run.Line) <= MaxTrailingDateWords
                    && DateParser.FindDate(run.Line) is not null
            )
                run.Drop("after the text");
    }
}
