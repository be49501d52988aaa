using System.Text;
using AngleSharp.Dom;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Pages;

/// <summary>
/// A block of a page, or a run of text within one, with counts of the text below it. Dropping a node subtracts its
/// counts from all its ancestors. So a question about a node costs the same however large the page is.
/// </summary>
internal sealed class PageNode
{
    // A run of text is prose if it is long or a longer sentence, and not a line of links. Lengths are in columns,
    // because a Chinese or Japanese letter carries as much as two Latin ones.
    private const int MinProseColumns = 140;
    private const int MinSentenceColumns = 40;
    private const double MaxProseLinkDensity = 0.35;
    private const double MaxSentenceLinkDensity = 0.5;

    // A shorter line is not a sentence, even if all letters are wide.
    private const int MinMeasuredLength = 20;

    private const int MaxReportedRuns = 10;

    private readonly List<PageNode> children = [];
    private readonly List<INode> run = [];
    private readonly Dictionary<IElement, bool> blockContainers;
    private readonly Dictionary<string, ElementRole> knownNames;
    private readonly bool isFigure;
    private List<IElement>? hiddenElements;
    private int embeddedPostLength;

    private PageNode(PageNode? parent, IElement? element)
    {
        blockContainers = parent?.blockContainers ?? [];
        knownNames = parent?.knownNames ?? [];
        Removals = parent?.Removals ?? [];
        IsInFigure = parent is not null && (parent.IsInFigure || parent.isFigure);
        // Some templates set every box in a figure, also that for their newsletter.
        isFigure =
            !IsInFigure && element?.LocalName is "figure" or "figcaption" && element.QuerySelector("form") is null;
        Parent = parent;
        Element = element;
        TagName = element?.LocalName ?? "";
        Role = element is null ? ElementRole.None : ElementRoleClassifier.GetRole(element, knownNames);
    }

    public PageNode? Parent { get; }

    /// <summary>The block; null for a run of text and inline elements.</summary>
    public IElement? Element { get; }

    /// <summary>The block's tag in lower case, empty for a run.</summary>
    public string TagName { get; }

    public ElementRole Role { get; }

    public IReadOnlyList<PageNode> Children => children;

    /// <summary>Parts of the whole page that were dropped by <see cref="DropAndReport"/>.</summary>
    public List<(string What, string Text)> Removals { get; }

    public bool IsInFigure { get; }

    /// <summary>The runs of text in this node that were not dropped.</summary>
    public IEnumerable<PageNode> Runs => SelfAndDescendants().Where(node => node.Element is null);

    /// <summary>Text of a run, as one line; empty for a block.</summary>
    public string Line { get; private set; } = "";

    /// <summary>Text and inline elements of a run; empty for a block.</summary>
    public IReadOnlyList<INode> Nodes => run;

    /// <summary>Length of all text in the node, without white space.</summary>
    public int TextLength { get; private set; }

    /// <summary>Characters of <see cref="TextLength"/> that are in links.</summary>
    public int LinkedLength { get; private set; }

    /// <summary>Number of links in the node.</summary>
    public int LinkCount { get; private set; }

    /// <summary>
    /// Characters of <see cref="TextLength"/> in runs of prose: long lines or sentences, with few links.
    /// </summary>
    public int ProseLength { get; private set; }

    /// <summary>Whether most of the text is a quoted post of a social network.</summary>
    public bool IsEmbeddedPost => embeddedPostLength * 2 > TextLength;

    /// <summary>Whether this is a heading of any level.</summary>
    public bool IsHeading => TagName is ['h', >= '1' and <= '6'];

    /// <summary>Reason for which the node was dropped, for diagnosis; null if it was not.</summary>
    public string? DropReason { get; private set; }

    /// <summary>Whether the node or one of its ancestors was dropped.</summary>
    public bool IsDropped
    {
        get
        {
            for (var node = this; node is not null; node = node.Parent)
                if (node.DropReason is not null)
                    return true;
            return false;
        }
    }

    /// <summary>Share of the text that is in links, 0 to 1.</summary>
    public double LinkDensity => TextLength == 0 ? 0 : (double)LinkedLength / TextLength;

    /// <summary>
    /// Builds the tree of an element. Scripts, hidden elements and other invisible text are left out.
    /// </summary>
    public static PageNode FromElement(IElement root)
    {
        var node = new PageNode(null, root);
        node.AddContent(root, inLink: false);
        return node;
    }

    /// <summary>This node and all below it that were not dropped, in the page's order.</summary>
    public IEnumerable<PageNode> SelfAndDescendants()
    {
        // Uses a stack, because nested iterators would pass each node through all levels above it.
        var pending = new Stack<PageNode>([this]);
        while (pending.TryPop(out var node))
        {
            if (node.DropReason is not null)
                continue;
            ReadingBudget.CountStep();
            yield return node;
            for (var index = node.children.Count - 1; index >= 0; index--)
                pending.Push(node.children[index]);
        }
    }

    public IEnumerable<PageNode> SelfAndAncestors()
    {
        for (var node = this; node is not null; node = node.Parent)
            yield return node;
    }

    /// <summary>Whether another node has the same tag and class, as the repeated parts of a template do.</summary>
    public bool IsLike(PageNode other) => TagName == other.TagName && Element?.ClassName == other.Element?.ClassName;

    /// <summary>Drops a node that might be text of the article, so that the sender is told.</summary>
    /// <param name="what">Its name in a sentence: "the notice".</param>
    public void DropAndReport(string what)
    {
        Removals.Add((what, string.Join(' ', Runs.Take(MaxReportedRuns).Select(node => node.Line))));
        Drop(what);
    }

    /// <summary>Drops the node with all below it.</summary>
    /// <param name="reason">Reason, for diagnosis.</param>
    public void Drop(string reason)
    {
        if (DropReason is not null)
            return;
        DropReason = reason;
        // The counts of a dropped ancestor were already subtracted.
        for (var node = Parent; node is not null; node = node.DropReason is null ? node.Parent : null)
        {
            node.TextLength -= TextLength;
            node.LinkedLength -= LinkedLength;
            node.LinkCount -= LinkCount;
            node.ProseLength -= ProseLength;
        }
    }

    /// <summary>Removes the dropped and hidden elements from the page's own tree too.</summary>
    public void RemoveDroppedElements()
    {
        foreach (var element in hiddenElements ?? [])
            element.Remove();
        foreach (var child in children)
        {
            if (child.DropReason is null)
            {
                child.RemoveDroppedElements();
                if (child.IsHeading && child.TextLength == 0)
                    child.Element!.Remove();
            }
            else if (child.Element is { } element)
                element.Remove();
            else
                foreach (var node in child.run)
                    node.Parent?.RemoveChild(node);
        }
    }

    public override string ToString() =>
        Element is null
            ? $"“{Line}”"
            : $"<{TagName} class=“{Element.ClassName}” id=“{Element.Id}”> {TextLength}/{LinkedLength}/{ProseLength}";

    private void AddContent(IElement content, bool inLink)
    {
        PageNode? openRun = null;
        AddChildNodes(content);
        CloseRun();

        void AddChildNodes(INode parent)
        {
            foreach (var node in parent.ChildNodes)
            {
                ReadingBudget.CountStep();
                if (node is IText)
                    (openRun ??= new PageNode(this, null)).run.Add(node);
                else if (node is not IElement element)
                    continue;
                else if (IsSkipped(element))
                    HideUnlessMedium(element);
                else if (HtmlTags.BlockTags.Contains(element.NodeName))
                    AddBlock(element);
                else if (
                    element.LocalName == "br"
                    && openRun is not null
                    && openRun.run.Count > 0
                    && openRun.run[^1] is IElement { LocalName: "br" }
                )
                    CloseRun();
                else if (ContainsBlocks(element))
                    AddBlock(element);
                else if (ElementRoleClassifier.IsHiddenOrComments(element, knownNames))
                    (hiddenElements ??= []).Add(element);
                else
                    (openRun ??= new PageNode(this, null)).run.Add(node);
            }
        }

        void AddBlock(IElement element)
        {
            CloseRun();
            var child = new PageNode(this, element);
            child.AddContent(element, inLink || IsLink(element));
            if (ElementRoleClassifier.IsEmbeddedPost(element))
                child.embeddedPostLength = child.TextLength;
            AddChild(child);
        }

        void CloseRun()
        {
            if (openRun is not null)
            {
                openRun.MeasureRun(inLink);
                if (openRun.TextLength > 0)
                    AddChild(openRun);
            }
            openRun = null;
        }
    }

    private void AddChild(PageNode child)
    {
        children.Add(child);
        TextLength += child.TextLength;
        LinkedLength += child.LinkedLength;
        LinkCount += child.LinkCount;
        ProseLength += child.ProseLength;
        embeddedPostLength += child.embeddedPostLength;
    }

    private void MeasureRun(bool inLink)
    {
        var text = new StringBuilder();
        foreach (var node in run)
            AppendText(node, text, inLink);
        Line = PlainText.ToLine(text.ToString()) ?? "";
        if (Line.Length == 0)
            (TextLength, LinkedLength, LinkCount) = (0, 0, 0);
        if (inLink && TextLength > 0)
            LinkCount = Math.Max(LinkCount, 1);
        var columns = Line.Length < MinMeasuredLength ? Line.Length : SavedTextLines.CountColumns(Line);
        if (
            TextLength > 0
            && LinkDensity < MaxSentenceLinkDensity
            && (
                columns >= MinProseColumns && LinkDensity < MaxProseLinkDensity
                || columns >= MinSentenceColumns && BoilerplateClassifier.IsSentenceEnd(Line)
            )
        )
            ProseLength = TextLength;
    }

    private void AppendText(INode node, StringBuilder line, bool inLink)
    {
        if (node is IText text)
        {
            line.Append(text.Data);
            var letters = 0;
            foreach (var letter in text.Data)
                letters += char.IsWhiteSpace(letter) ? 0 : 1;
            TextLength += letters;
            LinkedLength += inLink ? letters : 0;
            return;
        }
        if (node is not IElement element)
            return;
        if (IsSkipped(element))
        {
            HideUnlessMedium(element);
            return;
        }
        if (ElementRoleClassifier.IsHiddenOrComments(element, knownNames))
        {
            (hiddenElements ??= []).Add(element);
            return;
        }
        if (element.LocalName is "br" or "img")
            line.Append(' ');
        var isLink = IsLink(element);
        LinkCount += isLink ? 1 : 0;
        ReadingBudget.CountStep();
        foreach (var child in element.ChildNodes)
            AppendText(child, line, inLink || isLink);
    }

    // Keeps players, embedded posts, and pictures for browsers without scripts. Other frames are advertising.
    private void HideUnlessMedium(IElement element)
    {
        var isMedium =
            element.LocalName is "video" or "audio" or "noscript"
            || element.LocalName == "iframe"
                && (
                    element.HasAttribute("allowfullscreen")
                    || element.GetAttribute("src")?.Contains("/embed", StringComparison.Ordinal) == true
                    || element.GetAttribute("allow")?.Contains("fullscreen", StringComparison.OrdinalIgnoreCase) == true
                );
        if (!isMedium)
            (hiddenElements ??= []).Add(element);
    }

    private static bool IsLink(IElement element) =>
        element.LocalName == "a"
        && element.GetAttribute("href") is { } address
        && address is not ['#', ..]
        && !address.StartsWith("javascript:", StringComparison.OrdinalIgnoreCase);

    private static bool IsSkipped(IElement element) => HtmlTags.SkippedTags.Contains(element.NodeName);

    // Cached, because all levels above need it.
    private bool ContainsBlocks(IElement element)
    {
        if (blockContainers.TryGetValue(element, out var containsBlocks))
            return containsBlocks;
        var isLeaf = true;
        var nodes = element.ChildNodes;
        for (var index = 0; index < nodes.Length && !containsBlocks; index++)
            if (nodes[index] is IElement child)
            {
                isLeaf = false;
                containsBlocks = HtmlTags.BlockTags.Contains(child.NodeName) || ContainsBlocks(child);
            }
        return !isLeaf && (blockContainers[element] = containsBlocks);
    }
}
