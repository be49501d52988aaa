using System.Text.RegularExpressions;
using AngleSharp.Dom;
using Broadsheet.Contracts;

namespace Broadsheet.Text.Html;

/// <summary>Finds the role of elements in a text where their names alone do not tell it.</summary>
internal sealed partial class HtmlStructure
{
    /// <summary>Most characters of a term or a summary. Longer ones are running text.</summary>
    public const int MaxTerm = 300;

    // Some templates put a whole article into an aside.
    private const int MaxAside = 2_000;

    private readonly HashSet<IElement> blockContainers = [];
    private readonly HashSet<IElement> wrappers = [];
    private readonly HashSet<IElement> partContainers = [];
    private readonly Dictionary<IElement, bool> hasWords = [];
    private readonly Dictionary<INode, string> deletions = [];

    /// <summary>Reads the structure once, because the writer asks for it at every level.</summary>
    public HtmlStructure(IElement root) => FindBlockContainers(root);

    /// <summary>Whether an element contains a block, such as a paragraph, at any level.</summary>
    public bool ContainsBlock(IElement element) => blockContainers.Contains(element);

    /// <summary>Whether an element contains a table, a quotation or preformatted text.</summary>
    public bool IsWrapper(IElement element) => wrappers.Contains(element);

    /// <summary>Whether an element contains more of a figure than words: see <see cref="FigurePartKind"/>.</summary>
    public bool ContainsFigurePart(IElement element) => partContainers.Contains(element);

    /// <summary>Whether an element of a figure is a card for another page. Its blocks become one linked line.</summary>
    public bool IsCardLink(IElement element) =>
        element.LocalName == "a"
        && element.HasAttribute("href")
        && !IsWrapper(element)
        && element.QuerySelector("figure") is null;

    /// <summary>Whether a node has text that readers see.</summary>
    public bool HasWords(INode node)
    {
        if (node is not IElement element)
            return node is IText text && !string.IsNullOrWhiteSpace(text.Data);
        if (!hasWords.TryGetValue(element, out var found))
            hasWords[element] = found =
                ElementAppearance.FindSign(element) is not null
                || (!HtmlTags.SkippedTags.Contains(element.NodeName) && element.ChildNodes.Any(HasWords));
        return found;
    }

    /// <summary>
    /// <c>del</c> or <c>s</c> for words in a block that is struck out as a whole; else null. Bodies allow these
    /// elements only within blocks.
    /// </summary>
    public string? FindDeletion(IText text) => deletions.GetValueOrDefault(text);

    /// <summary>
    /// Whether a span is a paragraph, as in some templates. Without a space, the last word of one would join the first
    /// word of the next.
    /// </summary>
    public static bool IsShownAsBlock(IElement element) =>
        element.LocalName == "span"
        && element.GetAttribute("style") is { Length: < 1_000 } style
        && style.Replace(" ", "").Contains("display:block", StringComparison.OrdinalIgnoreCase);

    /// <summary>Whether a node has lines of its own, which separate its words from those around it.</summary>
    public static bool IsBlock(INode node) =>
        node is IElement element && (HtmlTags.BlockTags.Contains(element.NodeName) || IsShownAsBlock(element));

    /// <summary>Whether blog software put an element into its feeds for readers to share or subscribe.</summary>
    public static bool IsWidget(IElement element) => HasClass(element, Widget());

    /// <summary>Whether an element is a box or a pull quote, which stand apart from the running text.</summary>
    public static bool IsAside(IElement element) =>
        (element.NodeName == "ASIDE" || HasClass(element, Box()) || IsPullQuote(element))
        && HtmlCleaner.ExtractShortText(element, MaxAside) is not null;

    /// <summary>Whether an element repeats words of the text in large type.</summary>
    public static bool IsPullQuote(IElement element) => HasClass(element, PullQuote());

    /// <summary>
    /// Whether a list consists of terms and their descriptions. Galleries of old blogs have pictures as terms and are
    /// written as pictures.
    /// </summary>
    public static bool IsDefinitionList(IElement list) =>
        list.FirstElementChild?.NodeName == "DT"
        && list.LastElementChild?.NodeName == "DD"
        && list.Children.All(part =>
            part.NodeName == "DD"
            || part.NodeName == "DT" && HtmlCleaner.ExtractShortText(part, MaxTerm) is { Length: > 0 }
        );

    /// <summary>Whether details have a summary. Without one, a browser would only show "Details".</summary>
    public static bool HasSummary(IElement details) =>
        details.FirstElementChild is { NodeName: "SUMMARY" } summary
        && HtmlCleaner.ExtractShortText(summary, MaxTerm) is { Length: > 0 };

    /// <summary>
    /// The elements of a table, without those of inner tables. Otherwise inner tables would be read again at every
    /// level.
    /// </summary>
    public static IEnumerable<IElement> DescendantsOutsideInnerTables(IElement table)
    {
        var next = new Stack<IElement>(table.Children.Reverse());
        while (next.TryPop(out var part))
        {
            ReadingBudget.CountStep();
            yield return part;
            if (part.NodeName != "TABLE")
                foreach (var child in part.Children.Reverse())
                    next.Push(child);
        }
    }

    private static bool HasClass(IElement element, Regex pattern) =>
        element.GetAttribute("class") is { Length: > 0 and < 1_000 } names && pattern.IsMatch(names);

    private void FindBlockContainers(IElement parent)
    {
        var nodes = parent.ChildNodes;
        for (var at = 0; at < nodes.Length; at++)
        {
            if (nodes[at] is not IElement child)
                continue;
            ReadingBudget.CountStep();
            FindBlockContainers(child);
            if (HtmlTags.BlockTags.Contains(child.NodeName) || blockContainers.Contains(child))
            {
                blockContainers.Add(parent);
                if (child.NodeName is "DEL" or "S" or "STRIKE" || ElementAppearance.FindTag(child) == "s")
                    MarkDeleted(child, child.NodeName == "DEL" ? "del" : "s");
            }
            if (child.NodeName is "TABLE" or "BLOCKQUOTE" or "PRE" || wrappers.Contains(child))
                wrappers.Add(parent);
            if (
                (child.LocalName == "img" && ElementAppearance.FindSign(child) is null)
                || child.LocalName is "figcaption" or "noscript"
                || FigureSection.IsBlockOfItsOwn(child)
                || EmbeddedMedium.Tags.Contains(child.NodeName)
                || EmbeddedMedium.IsPlaceholder(child)
                || partContainers.Contains(child)
            )
                partContainers.Add(parent);
        }
    }

    // Elements are noted too, so that nested deletions are read once.
    private void MarkDeleted(INode node, string tag)
    {
        ReadingBudget.CountStep();
        if ((node is not IText text || !string.IsNullOrWhiteSpace(text.Data)) && deletions.TryAdd(node, tag))
            foreach (var child in node.ChildNodes)
                MarkDeleted(child, tag);
    }

    // FeedBurner, Jetpack, Substack, AddToAny, Sassy Social Share, Social Warfare, Mailchimp for WordPress and Ghost.
    [GeneratedRegex(
        @"(?:^|\s)(?:feedflare|sharedaddy|jp-relatedposts|wpcnt|subscription-widget[\w-]{0,40}|button-wrapper"
            + @"|addtoany_share_save_container|a2a_kit|heateor_sss_[\w-]{1,60}|swp_social_panel|mc4wp-form"
            + @"|kg-signup-card)(?:\s|$)",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Widget();

    [GeneratedRegex(
        @"\b(?:(?:fact|info)-?box|callout(?:-card)?)(?:\s|$)",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Box();

    [GeneratedRegex(@"\b(?:pull-?quote|kg-blockquote-alt)(?:\s|$)", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex PullQuote();
}
