using AngleSharp.Dom;

namespace Broadsheet.Text.Html;

/// <summary>
/// Pictures of a figure that stand together, with their caption and the content up to the next picture. A figure of a
/// body holds only pictures and one caption, so any other figure is split into such sections.
/// </summary>
internal sealed class FigureSection
{
    // More words beside a picture are running text, as in a figure that was never closed.
    private const int MaxLooseCaption = 500;

    private int looseLength;
    private bool isCaptionEnded;

    public List<IElement> Pictures { get; } = [];

    public List<INode> Caption { get; } = [];

    public List<INode> Rest { get; } = [];

    /// <summary>Splits a figure. Each of its words and links is in one of the sections.</summary>
    public static List<FigureSection> Split(IElement figure, HtmlStructure structure)
    {
        var parts = new List<(FigurePartKind Kind, List<INode> Nodes)>();
        bool? hasImage = null;
        Collect(figure);
        // A caption above the pictures belongs to them too.
        if (parts is [(FigurePartKind.Caption, _) caption, (FigurePartKind.Picture, _), ..])
        {
            parts.RemoveAt(0);
            parts.Insert(parts.TakeWhile(part => part.Kind == FigurePartKind.Picture).Count(), caption);
        }
        List<FigureSection> sections = [new()];
        foreach (var (kind, nodes) in parts)
        {
            if (kind == FigurePartKind.Picture && sections[^1].Caption.Count + sections[^1].Rest.Count > 0)
                sections.Add(new());
            sections[^1].Add(kind, nodes);
        }
        return sections;

        void Collect(IElement parent)
        {
            // Inline nodes in a row are one part, so that a sentence is never split.
            List<INode>? line = null;
            foreach (var node in parent.ChildNodes)
            {
                ReadingBudget.CountStep();
                var element = node as IElement;
                if (element is not null && (ElementAppearance.IsHiddenText(element) || HtmlStructure.IsWidget(element)))
                    continue;
                if (element is not null && FindPictures(element) is { Count: > 0 } pictures)
                {
                    line = null;
                    parts.Add((FigurePartKind.Picture, pictures));
                }
                else if (element is not null && IsControl(element))
                    continue;
                else if (element is not null && IsOnlyAround(element, structure))
                {
                    line = null;
                    Collect(element);
                }
                else if (element is not null && FindKind(element, structure) is { } kind)
                {
                    line = null;
                    parts.Add((kind, [element]));
                }
                else if (line is not null)
                    line.Add(node);
                else if (structure.HasWords(node))
                    // The space keeps this line apart from one before it in the same caption.
                    parts.Add((FigurePartKind.Words, line = [figure.Owner!.CreateTextNode(" "), node]));
            }
        }

        // The pictures in noscript are those that a script would load, so they count only if there are no others.
        List<INode>? FindPictures(IElement element) =>
            element.LocalName switch
            {
                "img" when ElementAppearance.FindSign(element) is null => [element],
                "noscript" => (hasImage ??= HasImage(figure)) ? null : [.. ImageSource.ReadNoScript(element)],
                _ => IsControl(element) ? [.. element.QuerySelectorAll("img")] : null,
            };
    }

    private void Add(FigurePartKind kind, List<INode> nodes)
    {
        if (kind == FigurePartKind.Picture)
        {
            Pictures.AddRange(nodes.OfType<IElement>());
            return;
        }
        if (kind == FigurePartKind.Words && Pictures.Count > 0 && !isCaptionEnded)
            looseLength += nodes.Sum(node =>
                node is IElement element
                    ? HtmlCleaner.ExtractShortText(element, MaxLooseCaption)?.Length ?? MaxLooseCaption + 1
                    : node.TextContent.Trim().Length
            );
        isCaptionEnded |= Pictures.Count == 0 || kind == FigurePartKind.Block || looseLength > MaxLooseCaption;
        (isCaptionEnded || kind == FigurePartKind.Medium ? Rest : Caption).AddRange(nodes);
    }

    private static bool HasImage(IElement figure) =>
        figure
            .Descendants<IElement>()
            .Any(image => image.LocalName == "img" && ImageSource.FindAddress(image) is not null);

    // A button that enlarges a picture may hold it, but its words are not the article's.
    private static bool IsControl(IElement element) =>
        HtmlTags.SkippedTags.Contains(element.NodeName) && !EmbeddedMedium.Tags.Contains(element.NodeName);

    // Whether an element only groups other parts. A link with words stays whole, as in a card for another page.
    private static bool IsOnlyAround(IElement element, HtmlStructure structure) =>
        structure.ContainsFigurePart(element)
        && !IsBlockOfItsOwn(element)
        && element.LocalName != "figcaption"
        && !EmbeddedMedium.Tags.Contains(element.NodeName)
        && (
            element.LocalName != "a" || !structure.HasWords(element) || element.QuerySelector("figcaption") is not null
        );

    // Null for inline content, and for blocks that show nothing.
    private static FigurePartKind? FindKind(IElement element, HtmlStructure structure) =>
        element.LocalName switch
        {
            "figcaption" => FigurePartKind.Caption,
            _ when EmbeddedMedium.Tags.Contains(element.NodeName) || EmbeddedMedium.IsPlaceholder(element) =>
                FigurePartKind.Medium,
            _ when IsBlockOfItsOwn(element) || structure.ContainsFigurePart(element) => FigurePartKind.Block,
            _ when HtmlStructure.IsBlock(element) && structure.HasWords(element) => FigurePartKind.Words,
            _ => null,
        };

    /// <summary>Whether an element keeps its own form within a figure, and is never part of a caption.</summary>
    public static bool IsBlockOfItsOwn(IElement element) =>
        element.LocalName
            is "figure"
                or "table"
                or "blockquote"
                or "pre"
                or "ul"
                or "ol"
                or "dl"
                or "details"
                or "aside"
                or "hr"
                or ['h', >= '1' and <= '6'];
}
