using Broadsheet.Formats.Text;
using Broadsheet.Text;

namespace Broadsheet.Formats.Pages;

/// <summary>Tells the further parts of an article's text from the other articles that follow it.</summary>
internal static class ArticleBounds
{
    private const int MaxParts = 200;
    private const double MinLinkedHeadingDensity = 0.8;

    // The name above a post is shorter.
    private const int MinHeadlineColumns = 20;

    // A title with less of the prose before it begins a chapter, not the next article.
    private const double MinProseShareBeforeNext = 0.3;

    /// <summary>
    /// The parts of a text that its template interrupts: elements that are named as the body, in equal wrappers and
    /// without a title between them. Empty if the text is in one piece.
    /// </summary>
    public static List<PageNode> FindTextParts(PageNode root)
    {
        var bodies = root.SelfAndDescendants()
            .Where(node => node.Role.HasFlag(ElementRole.Body) && node.ProseLength > 0)
            .Take(MaxParts)
            .ToList();
        // Of several levels of such names, the outermost one that repeats.
        foreach (var model in bodies.OrderByDescending(node => node.ProseLength).Take(3))
        {
            var parts = bodies.FindAll(node => IsSibling(node, model));
            if (
                parts.Count > 1
                && 2 * parts.Sum(part => part.ProseLength) > root.ProseLength
                && !root.SelfAndDescendants()
                    .SkipWhile(node => node != parts[0])
                    .TakeWhile(node => node != parts[^1])
                    .Any(IsTitle)
            )
                return parts;
        }
        return [];
    }

    /// <summary>Drops the articles that a page shows after the one with the headline.</summary>
    public static void DropNextArticles(PageNode article, string headline, Uri? address)
    {
        DropFromNextTitle(article, headline);
        var isBelowProse = false;
        foreach (var node in article.SelfAndDescendants().Skip(1).ToList())
            if (node.IsDropped)
                continue;
            else if (isBelowProse && node.TagName == "article" && LeadsElsewhere(node, headline, address))
                node.DropAndReport("another article");
            else
                isBelowProse |= node.Element is null && node.ProseLength > 0;
    }

    // Some pages go on with the next article, whose title looks as this one's does.
    private static void DropFromNextTitle(PageNode article, string headline)
    {
        var titles = article
            .SelfAndDescendants()
            .Where(node => node.TagName == "h1")
            .SkipWhile(node => !HasLine(node, headline))
            .ToList();
        if (
            titles is not [{ Element.ClassName.Length: > 0 } title, ..]
            || titles.Skip(1).FirstOrDefault(title.IsLike) is not { } next
            || article.Runs.TakeWhile(run => !run.SelfAndAncestors().Contains(next)).Sum(run => run.ProseLength)
                < MinProseShareBeforeNext * article.ProseLength
        )
            return;
        foreach (var node in next.SelfAndAncestors().TakeWhile(node => node != article))
        foreach (var sibling in node.Parent!.Children.SkipWhile(sibling => sibling != node).Skip(1))
            sibling.Drop("next article");
        next.DropAndReport("another article");
    }

    // Whether two nodes are alike on each level up to their common ancestor.
    private static bool IsSibling(PageNode? one, PageNode? other)
    {
        for (; one != other; (one, other) = (one.Parent, other.Parent))
            if (
                one is null
                || other is null
                || !one.IsLike(other)
                || one.TagName == "article"
                || one.Role.HasFlag(ElementRole.Comments)
            )
                return false;
        return true;
    }

    private static bool IsTitle(PageNode node) =>
        node.TagName == "h1" || node.IsHeading && node.LinkDensity > MinLinkedHeadingDensity;

    private static bool HasLine(PageNode node, string line) =>
        node.Runs.Any(run => string.Equals(run.Line, line, StringComparison.OrdinalIgnoreCase));

    // The posts of a live blog link to this page, and the entries of a list of things to other sites.
    private static bool LeadsElsewhere(PageNode inner, string headline, Uri? address) =>
        inner.SelfAndDescendants().FirstOrDefault(node => node.IsHeading)
            is { LinkDensity: > MinLinkedHeadingDensity } heading
        && heading.Runs.Sum(run => SavedTextLines.CountColumns(run.Line)) >= MinHeadlineColumns
        && !HasLine(heading, headline)
        && (heading.Element!.QuerySelector("a[href]") ?? heading.Element.Closest("a[href]"))?.GetAttribute("href")
            is { } link
        && !link.Contains('#')
        && !link.StartsWith('?')
        && (
            address is null
            || WebAddress.Resolve(link, address) is { } target
                && target.Host == address.Host
                && target.AbsolutePath != address.AbsolutePath
        );
}
