using Broadsheet.Formats.Text;

namespace Broadsheet.Formats.Pages;

/// <summary>
/// Finds the part of a page that is the article. First drops the parts that are certainly beside it. Then chooses the
/// part that holds the text, by its names or, without such names, by where the prose is. Last drops the boilerplate
/// within that part.
/// </summary>
/// <remarks>
/// The limits were set on collections of judged pages (decision 16). Lengths are characters without white space.
/// </remarks>
internal static class ArticleExtractor
{
    // Names lie: some templates call the article itself "comments" or "sidebar". So a part is dropped for its name only
    // while it holds a small share of the page's prose, or a larger one with enough prose elsewhere.
    private static readonly ShareLimit CommentsLimit = new(0.3, LargerShare: 1, MinProseElsewhere: 400);
    private static readonly ShareLimit HiddenLimit = new(0.4, LargerShare: 0.6, MinProseElsewhere: 200);
    private static readonly ShareLimit LayoutTagLimit = new(0.4, LargerShare: 0.6, MinProseElsewhere: 400);
    private static readonly ShareLimit BoilerplateLimit = new(0.3, LargerShare: 0.5, MinProseElsewhere: 600);

    // A footer may be the only prose of a page whose text is missing.
    private const int MaxFooterProse = 600;

    // Old systems wrap the whole page in one form.
    private const double MaxFormShare = 0.3;

    // Articles in short lines (lists, poems) have little prose; this much text without links is an article too.
    private const int MinPlainTextBesideLayoutTag = 600;
    private const double MaxLayoutTagShareBesidePlainText = 0.85;

    // Names that templates also use within articles: only small parts with many links, or nearly empty ones, go.
    private const double MaxAmbiguousShare = 0.15;
    private const double MinAmbiguousLinkDensity = 0.15;
    private const int MaxAmbiguousLabelLength = 60;

    // A byline with date, reading time and tags is shorter.
    private const int MaxSmallPrintLength = 250;

    // A card is a picture, a headline and a teaser, so it is short and largely a link.
    private const int MaxCardLength = 600;
    private const double MaxCardShare = 0.1;
    private const double MinCardLinkDensity = 0.4;
    private const double MinTeaserLinkDensity = 0.1;
    private const double MaxTeaserProseShare = 0.8;

    // Looking through all siblings of each card would take quadratic time.
    private const int MaxCardSiblings = 60;

    // On a front page the cards are the content: they stay if they hold most of the prose and little is left without.
    private const double MaxCardsShare = 0.6;
    private const int MinProseBesideCards = 500;

    // A heading that is a link leads to another article.
    private const double MinLinkedHeadingDensity = 0.8;

    // A named part must hold most of the prose that the densest part has, and a short paragraph at least.
    private const double MinNamedShare = 0.6;
    private const int MinNamedProse = 100;

    // The first part with half of the longest one's prose is the article: longer ones behind it are others.
    private const double MinFirstShare = 0.5;

    // An inner part with nearly all of the prose is chosen for having less around it.
    private const double MinInnerShare = 0.9;

    // A parent replaces the chosen part if it has clearly more prose and is mostly prose. A name is good evidence, so
    // the parent of a named part must be purer.
    private const double MinParentGain = 1.3;
    private const double MinProseShareAroundNamed = 0.65;
    private const double MinProseShareAroundDensest = 0.5;

    // The lead stands at most this far above the body, and is a few lines that are short beside it.
    private const int MaxLeadLevels = 9;
    private const int MaxLeadRuns = 4;
    private const double MaxLeadShare = 0.5;
    private const int MaxLeadLengthBesideShortBody = 200;
    private const double MaxLeadLinkDensity = 0.3;
    private const int MinLeadLength = 30;

    // Enough characters to tell that a line and the page's description are the same text.
    private const int DescriptionPrefixLength = 40;

    // A line with a date that is shorter than this is a dateline.
    private const int MaxDatelineLength = 80;

    // Names above this level are those of the page's layout.
    private const int NamedLevels = 4;

    // Readability's score of a paragraph: one point, one for each comma, one for every 100 characters up to three.
    private const double CharactersPerPoint = 100;
    private const double MaxLengthPoints = 3;

    /// <summary>
    /// The article's part of the page, with what does not belong to it dropped; null if there is no text.
    /// </summary>
    /// <param name="root">The page, as read from its body element.</param>
    /// <param name="headline">The article's headline, which its text does not repeat.</param>
    /// <param name="description">The description in the page's metadata: often the article's opening
    /// sentences.</param>
    /// <param name="address">URL of the page, if known.</param>
    public static PageNode? FindArticle(PageNode root, string headline, string? description, Uri? address = null)
    {
        var parts = ArticleBounds.FindTextParts(root);
        DropSurroundings(root, headline, parts);
        var article = ChooseArticle(root);
        if (article is null)
            return null;
        if (parts.Count > 0)
            article = article
                .SelfAndAncestors()
                .First(node => parts.TrueForAll(part => part.SelfAndAncestors().Contains(node)));
        article = IncludeLead(article, headline, description);
        ArticleBounds.DropNextArticles(article, headline, address);
        if (article.ProseLength > 0)
            BoilerplateRemover.RemoveBoilerplate(article, headline);
        return article.TextLength > 0 ? article : null;
    }

    private static void DropSurroundings(PageNode root, string headline, List<PageNode> textParts)
    {
        // A part with the headline and prose, or with a part of the text, belongs to the article, whatever its name.
        var title = root.SelfAndDescendants()
            .FirstOrDefault(run =>
                run.Parent?.TagName is "h1" && string.Equals(run.Line, headline, StringComparison.OrdinalIgnoreCase)
            );
        var kept = textParts.Append(title).SelectMany(node => node?.SelfAndAncestors() ?? []).ToHashSet();
        double pageProse = Math.Max(root.ProseLength, 1);
        var cards = new List<PageNode>();
        foreach (var node in root.SelfAndDescendants().Where(node => node.Element is not null && node != root).ToList())
        {
            if (node.IsDropped)
                continue;
            var share = node.ProseLength / pageProse;
            if (node.ProseLength > 0 && kept.Contains(node))
                continue;
            if (FindDropReason(node, share, pageProse - node.ProseLength, root) is { } reason)
                node.Drop(reason);
            else if (!node.IsInFigure && IsCard(node, share))
                cards.Add(node);
        }
        var cardProse = cards.Sum(card => card.ProseLength);
        if (cardProse < MaxCardsShare * root.ProseLength || root.ProseLength - cardProse > MinProseBesideCards)
            foreach (var card in cards)
                card.Drop("card");
    }

    private static string? FindDropReason(PageNode node, double share, double proseElsewhere, PageNode root)
    {
        var plainTextElsewhere = root.TextLength - root.LinkedLength - (node.TextLength - node.LinkedLength);
        if (node.Role.HasFlag(ElementRole.Comments) && CommentsLimit.Allows(share, proseElsewhere))
            return "comments";
        if (node.Role.HasFlag(ElementRole.Hidden) && HiddenLimit.Allows(share, proseElsewhere))
            return "hidden";
        // Credits have the names of small print. Buttons and advertising are no words of a figure.
        if (node.IsInFigure && (node.Role.HasFlag(ElementRole.Caption) || !node.Role.HasFlag(ElementRole.Boilerplate)))
            return null;
        if (
            node.TagName is "footer" or "aside"
            && (
                LayoutTagLimit.Allows(share, proseElsewhere)
                || node.TagName == "footer" && node.ProseLength < MaxFooterProse
                || share < MaxLayoutTagShareBesidePlainText && plainTextElsewhere > MinPlainTextBesideLayoutTag
            )
        )
            return node.TagName;
        if (node.TagName is "form" or "fieldset" && share < MaxFormShare)
            return node.TagName;
        if (node.Role.HasFlag(ElementRole.Body) || node.TagName is "body" || node.IsEmbeddedPost)
            return null;
        if (node.Role.HasFlag(ElementRole.Boilerplate) && BoilerplateLimit.Allows(share, proseElsewhere))
            return "boilerplate";
        if (
            node.Role.HasFlag(ElementRole.LikelyBoilerplate)
            && share < MaxAmbiguousShare
            && node.TagName is not ("article" or "p" or "figure")
            && (
                node.LinkDensity > MinAmbiguousLinkDensity
                || node.ProseLength == 0 && node.TextLength < MaxAmbiguousLabelLength
            )
        )
            return "likely boilerplate";
        if (
            node.Role.HasFlag(ElementRole.SmallPrint)
            && node.TextLength < MaxSmallPrintLength
            && share < MaxAmbiguousShare
            && node.TagName is not ("h1" or "h2" or "article")
        )
            return "small print";
        return null;
    }

    // A card is one of several siblings of the same class that each link to another page.
    private static bool IsCard(PageNode node, double share) =>
        node.LinkCount > 0
        && node.TextLength < MaxCardLength
        && share < MaxCardShare
        && node.TagName is "div" or "li" or "article" or "section" or "a"
        && node.Element!.ClassName is { Length: > 0 } className
        && (
            node.LinkDensity > MinCardLinkDensity
            || node.LinkDensity > MinTeaserLinkDensity
                && node.ProseLength < MaxTeaserProseShare * node.TextLength
                && node.SelfAndDescendants()
                    .Any(inner =>
                        inner.TagName is "h2" or "h3" or "h4" or "h5" && inner.LinkDensity > MinLinkedHeadingDensity
                    )
        )
        && node.Parent!.Children.Take(MaxCardSiblings)
            .Where(sibling => sibling.Element?.ClassName == className && sibling.LinkCount > 0)
            .Take(2)
            .Count() == 2;

    private static PageNode? ChooseArticle(PageNode root)
    {
        var nodes = root.SelfAndDescendants().Where(node => node.Element is not null && node.TextLength > 0).ToList();
        var densest = FindDensest(root);
        var densestProse = densest?.ProseLength ?? 0;
        foreach (var role in new[] { ElementRole.Body, ElementRole.Article, ElementRole.Main })
        {
            var candidates = nodes
                .Where(node =>
                    (
                        node.Role.HasFlag(role)
                        || role == ElementRole.Article && node.TagName == "article"
                        || role == ElementRole.Main && node.TagName == "main"
                    )
                    && node.TagName is not ("body" or "aside" or "footer" or "nav")
                    && (node.Role & (ElementRole.Boilerplate | ElementRole.Comments)) == 0
                    && node.ProseLength > 0
                )
                .ToList();
            if (candidates.Count == 0)
                continue;
            var mostProse = candidates.Max(node => node.ProseLength);
            if (
                mostProse < MinNamedShare * densestProse
                || mostProse < MinNamedProse
                || role == ElementRole.Main && mostProse < MinNamedShare * root.ProseLength
            )
                continue;
            var first = candidates.First(node => node.ProseLength >= MinFirstShare * mostProse);
            var candidateSet = candidates.ToHashSet();
            var innermost = first
                .SelfAndDescendants()
                .Where(node => candidateSet.Contains(node) && node.ProseLength >= MinInnerShare * first.ProseLength)
                .MinBy(node => node.TextLength)!;
            return WidenToParent(innermost, MinProseShareAroundNamed);
        }
        return densest ?? (root.TextLength > 0 ? root : null);
    }

    // The chosen part may be one column or chapter of the article. A parent with clearly more prose and little else is
    // the whole. A title or linked heading behind the part shows that the parent holds other articles too.
    private static PageNode WidenToParent(PageNode part, double minProseShare)
    {
        for (var (child, parent) = (part, part.Parent); parent is not null; (child, parent) = (parent, parent.Parent))
        {
            if (
                parent.ProseLength <= MinParentGain * part.ProseLength
                || parent.ProseLength <= minProseShare * parent.TextLength
            )
                continue;
            var hasOtherArticle = parent
                .Children.SkipWhile(sibling => sibling != child)
                .Skip(1)
                .Where(sibling => sibling.DropReason is null)
                .SelectMany(sibling => sibling.SelfAndDescendants())
                .Any(node =>
                    node.TagName is "h1" || node.TagName is "h2" or "h3" && node.LinkDensity > MinLinkedHeadingDensity
                );
            if (hasOtherArticle)
                break;
            part = parent;
        }
        return part;
    }

    // The opening sentences often stand between the headline and the element that the template calls the body. The
    // article is then the part that holds both, without all else that stands before the body.
    private static PageNode IncludeLead(PageNode body, string headline, string? description)
    {
        var leads = new List<PageNode>();
        var top = body;
        for (
            var (ancestor, level) = (body.Parent, 0);
            ancestor is not null && level < MaxLeadLevels && leads.Count == 0;
            (ancestor, level) = (ancestor.Parent, level + 1)
        )
        {
            var isBelowTitle = false;
            foreach (var node in ancestor.SelfAndDescendants().TakeWhile(node => node != body))
            {
                isBelowTitle |= node.TagName is "h1";
                if (node.Element is null && IsLead(node, headline, description, isBelowTitle))
                    leads.Add(node);
            }
            top = ancestor;
            if (isBelowTitle)
                break;
        }
        if (
            leads.Count is 0 or > MaxLeadRuns
            || leads.Sum(lead => lead.TextLength) > MaxLeadShare * body.TextLength + MaxLeadLengthBesideShortBody
        )
            return body;
        var articleNodes = leads
            .SelectMany(lead => lead.SelfAndAncestors())
            .Concat(body.SelfAndAncestors())
            .ToHashSet();
        DropOthers(top);
        return top;

        void DropOthers(PageNode node)
        {
            foreach (var child in node.Children)
            {
                if (!articleNodes.Contains(child))
                    child.Drop("before the body");
                else if (child != body)
                    DropOthers(child);
            }
        }
    }

    private static bool IsLead(PageNode run, string headline, string? description, bool isBelowTitle)
    {
        if (
            run.Parent!.TagName is "h1" or "figcaption" or "li"
            || run.LinkDensity > MaxLeadLinkDensity
            || string.Equals(run.Line, headline, StringComparison.OrdinalIgnoreCase)
            || run.SelfAndAncestors().Take(NamedLevels).Any(node => node.Role.HasFlag(ElementRole.Caption))
        )
            return false;
        if (run.Line.Length > DescriptionPrefixLength && description is not null)
        {
            var descriptionStart = description[..Math.Min(DescriptionPrefixLength, description.Length)];
            if (
                description.StartsWith(run.Line[..DescriptionPrefixLength], StringComparison.OrdinalIgnoreCase)
                || run.Line.StartsWith(descriptionStart, StringComparison.OrdinalIgnoreCase)
            )
                return true;
        }
        if (
            !isBelowTitle
            || DateParser.FindDate(run.Line) is not null && run.Line.Length < MaxDatelineLength
            || run.ProseLength == 0 && BoilerplateClassifier.Classify(run.Line) != BoilerplateClassifier.LineKind.None
        )
            return false;
        return run.ProseLength > 0
            || run.TextLength > MinLeadLength
                && run.SelfAndAncestors().Take(NamedLevels).Any(node => node.Role.HasFlag(ElementRole.Lead));
    }

    // Scores as Mozilla's Readability does: each run of prose counts in full for the block that holds it, by half for
    // the next block above and by a third for the one above that.
    private static PageNode? FindDensest(PageNode root)
    {
        var scores = new Dictionary<PageNode, double>();
        foreach (var run in root.SelfAndDescendants().Where(node => node.Element is null && node.ProseLength > 0))
        {
            var block =
                run.Parent!.TagName is "p" or "pre" or "blockquote" or "span" or "font" && run.Parent.Parent is not null
                    ? run.Parent.Parent
                    : run.Parent;
            var score =
                1 + run.Line.AsSpan().Count(',') + Math.Min(run.TextLength / CharactersPerPoint, MaxLengthPoints);
            foreach (var divisor in new[] { 1, 2, 3.0 })
            {
                if (block is null)
                    break;
                scores[block] = scores.GetValueOrDefault(block) + score / divisor;
                block = block.Parent;
            }
        }
        if (scores.Count == 0)
            return null;
        var best = scores.MaxBy(entry => entry.Value * (1 - entry.Key.LinkDensity)).Key;
        return WidenToParent(best, MinProseShareAroundDensest);
    }

    /// <summary>Limit of the page's prose that a part may hold and still be dropped.</summary>
    /// <param name="Share">Share of the prose, 0 to 1, below which the part is dropped in any case.</param>
    /// <param name="LargerShare">Share below which it is dropped if enough prose stands elsewhere.</param>
    /// <param name="MinProseElsewhere">Characters of prose elsewhere that are enough.</param>
    private readonly record struct ShareLimit(double Share, double LargerShare, int MinProseElsewhere)
    {
        public bool Allows(double share, double proseElsewhere) =>
            share < Share || share < LargerShare && proseElsewhere > MinProseElsewhere;
    }
}
