using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.SavedText;
using Broadsheet.Formats.Text;
using Broadsheet.Text;

namespace Broadsheet.Formats.Pages;

/// <summary>
/// Drops boilerplate within the article's part of a page: rows of links and buttons, boxes, small print at both ends.
/// </summary>
/// <remarks>Lengths are characters without white space, if not said otherwise.</remarks>
internal static partial class BoilerplateRemover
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

    // Prose longer than this is never one of the phrases that are looked for.
    private const int MaxPhraseLength = 200;
    private const int MaxCreditLength = 80;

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
        var listHeadings = FindListHeadings(article);
        foreach (var node in article.SelfAndDescendants().Where(node => node != article).Take(MaxParts).ToList())
            if (
                !node.IsDropped
                && !listHeadings.Contains(node)
                && !listHeadings.Contains(node.Parent!)
                && FindDropReason(node, headline) is { } reason
            )
                node.Drop(reason);
        DropLinkBoxes(article);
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
        if (IsLinkRow(node) || IsEditLink(node))
            return "row of links";
        if (node.Element is null && AccessNotice.IsBox(node.Line))
            return "paywall or consent";
        if (node.Element is not null || node.ProseLength > 0 && node.TextLength > MaxPhraseLength)
            return null;
        if (
            string.Equals(node.Line, headline, StringComparison.OrdinalIgnoreCase)
            && node.Parent!.TagName is "h1" or "h2" or "h3" or "div" or "span" or "a"
        )
            return "headline";
        if (
            node.TextLength < MaxCreditLength
            && node.Parent!.TagName is not ("figcaption" or "li" or "td")
            && PictureCreditParser.ParseCreditLine(node.Line) is not null
            && Credit().IsMatch(node.Line)
        )
            return "picture credit";
        var kind = BoilerplateClassifier.Classify(node.Line, inBody: true);
        return kind is BoilerplateClassifier.LineKind.None or BoilerplateClassifier.LineKind.LinkBoxHeading
            ? null
            : kind.ToString();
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

    // Wikis set "[edit]" beside each heading.
    private static bool IsEditLink(PageNode node) =>
        node.Line is ['[', .., ']']
        && node.LinkDensity > MinLinkRowDensity
        && node.Parent!.Children.Any(sibling => sibling.IsHeading);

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
    private static void DropLinkBoxes(PageNode article)
    {
        var shortRuns = article
            .SelfAndDescendants()
            .Where(node => node.Element is null && node.TextLength < MaxBoxHeadingLength)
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
                && parent.SelfAndDescendants().First(node => node.Element is null) == run
                && parent.ProseLength < MaxBoxProseShare * article.ProseLength
                && parent.TextLength < MaxBoxTextShare * article.TextLength
            )
                box = parent;
            box.Drop("box of links");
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

    private static void DropSmallPrint(PageNode article)
    {
        // A quoted post ends with its author and date.
        var runs = article
            .SelfAndDescendants()
            .Where(node => node.Element is null && !node.Parent!.IsEmbeddedPost)
            .ToList();
        var firstProse = runs.FindIndex(run => run.ProseLength > 0);
        foreach (var run in runs.Take(firstProse))
            if (
                DateParser.FindDate(run.Line) is not null && SavedTextLines.CountWords(run.Line) <= MaxDatelineWords
                || BylineParser.ParseLine(run.Line, bare: false).HasAny
                || IsTimeElement(run)
            )
                run.Drop("small print");
        if (firstProse < 0)
            return;
        var lastProse = runs.FindLastIndex(run => run.ProseLength > 0);
        foreach (var run in runs.Skip(lastProse + 1))
            if (
                run.Parent!.TagName is not ("li" or "td" or "th" or "dt" or "dd" or "pre" or "figcaption")
                    && run.TextLength < MaxTrailingLineLength
                    && (run.Parent!.TagName != "p" || run.LinkDensity > MinTrailingLinkDensity)
                    && !BoilerplateClassifier.IsSentenceEnd(run.Line)
                || SavedTextLines.CountWords(run.Line) <= MaxTrailingDateWords
                    && DateParser.FindDate(run.Line) is not null
            )
                run.Drop("after the text");
    }

    // "25 Nov" is no date that can be read, but the page says that it is one.
    private static bool IsTimeElement(PageNode run) =>
        run.Parent!.Element is { ChildElementCount: 1, FirstElementChild: { LocalName: "time" } time }
        && PlainText.ToLine(time.TextContent) == run.Line;

    // A name alone is no credit here, since a paragraph may be only a name.
    [GeneratedRegex(@"^\W*(?:©|\(c\)|[\p{L} -]{3,25}\s?[:：])", RegexOptions.IgnoreCase, RegexTimeout.None)]
    private static partial Regex Credit();
}
