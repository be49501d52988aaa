using System.Text.RegularExpressions;
using AngleSharp.Dom;
using Broadsheet.Contracts;
using Broadsheet.Formats.Text;

namespace Broadsheet.Formats.Pages;

/// <summary>
/// Places of a page's headings: whether each stands beside the article, and how much of the page's prose is before it.
/// </summary>
internal sealed partial class PageOutline
{
    // Limits the search for headings, because those of the article are near its beginning.
    private const int MaxNodes = 20_000;

    // A branch with this share of the prose belongs to the article.
    private const double MinMainShare = 0.4;

    private readonly HashSet<IElement> mainBranch = [];
    private readonly Dictionary<IElement, bool> outsideArticle = [];
    private readonly Dictionary<IElement, (double ProseBefore, bool IsFollowedByProse)> headings = [];

    /// <summary>Reads the outline of a page.</summary>
    /// <param name="root">The page, as read from its body element, before any part of it was dropped.</param>
    public PageOutline(PageNode? root)
    {
        if (root is null)
            return;
        // The branch with most of the prose is not beside the article, whatever its name: some templates wrap article
        // and sidebar in one "content-sidebar".
        for (
            var node = root;
            node is not null;
            node = node.Children.FirstOrDefault(child =>
                    child.Element is not null && child.ProseLength >= MinMainShare * root.ProseLength
                )
        )
            mainBranch.Add(MainElement = node.Element!);
        double pageProse = Math.Max(root.ProseLength, 1);
        var proseBefore = 0;
        IElement? lastHeading = null;
        foreach (var node in root.SelfAndDescendants().Take(MaxNodes))
        {
            if (node.TagName is ['h', >= '1' and <= '6'])
                headings[lastHeading = node.Element!] = (proseBefore / pageProse, false);
            if (node.Element is not null || node.ProseLength == 0)
                continue;
            if (lastHeading is not null && !IsWithin(node, lastHeading))
            {
                headings[lastHeading] = headings[lastHeading] with { IsFollowedByProse = true };
                lastHeading = null;
            }
            proseBefore += node.ProseLength;
        }
    }

    /// <summary>The smallest element with most of the page's prose; null if the page is empty.</summary>
    public IElement? MainElement { get; }

    /// <summary>Share of the page's prose that stands before a heading, 0 to 1.</summary>
    public double GetProseShareBefore(IElement heading) =>
        headings.TryGetValue(heading, out var place) ? place.ProseBefore : 0;

    /// <summary>Whether prose follows a heading with no other heading between.</summary>
    public bool IsFollowedByProse(IElement heading) =>
        headings.TryGetValue(heading, out var place) && place.IsFollowedByProse;

    /// <summary>Whether an element holds most of the page's prose.</summary>
    public bool HoldsMostProse(IElement element) => mainBranch.Contains(element);

    /// <summary>Whether a heading stands outside the article: in navigation, the site's name or a box.</summary>
    public bool IsOutsideArticle(IElement element)
    {
        for (IElement? ancestor = element; ancestor is not null; ancestor = ancestor.ParentElement)
        {
            // Cached, because all headings in an element need it.
            if (!outsideArticle.TryGetValue(ancestor, out var isOutside))
                outsideArticle[ancestor] = isOutside = IsOutsideByName(ancestor);
            if (isOutside)
                return true;
        }
        return false;
    }

    private bool IsOutsideByName(IElement element) =>
        element.LocalName is "aside" or "nav" or "footer"
        || ElementRoleClassifier.IsHidden(element) && !mainBranch.Contains(element)
        || element.LocalName is not ("body" or "html")
            && OutsideName()
                .IsMatch(
                    WhiteSpace.TakeStart($"{element.ClassName} {element.Id}", ElementRoleClassifier.MaxNameLength)!
                )
            && !mainBranch.Contains(element);

    private static bool IsWithin(PageNode node, IElement heading)
    {
        for (var ancestor = node.Parent; ancestor is not null; ancestor = ancestor.Parent)
            if (ancestor.Element == heading)
                return true;
        return false;
    }

    [GeneratedRegex(
        @"(?<![a-z])(?:logo|site-?title|site-?name|site-?branding|brand|branding|blog-?title|sidebar|related"
            + @"|modal|cookie|popup)(?![a-z])",
        RegexOptions.IgnoreCase,
        RegexTimeout.None
    )]
    private static partial Regex OutsideName();
}
