using AngleSharp.Dom;
using AngleSharp.Html.Dom;

namespace Broadsheet.Text.Html;

/// <summary>
/// Turns emphasis that only a style shows into elements, because styles are removed. Google Docs, Word for the web and
/// Pages write bold and italics in <c>style</c> attributes, or as classes of the document's style sheet.
/// </summary>
internal sealed class StyledEmphasis(ElementStyles styles)
{
    [Flags]
    private enum Marks
    {
        None = 0,
        Strong = 1,
        Em = 2,
        S = 4,
        Sup = 8,
        Sub = 16,
    }

    /// <summary>Changes the document.</summary>
    public static void ToElements(IHtmlDocument document, ElementStyles styles) =>
        new StyledEmphasis(styles).Visit(document.Body!, Marks.None);

    // Returns whether the element contains a block.
    private bool Visit(IElement element, Marks open)
    {
        var style = styles.Get(element);
        // Google Docs puts a whole pasted text into a b element that is not bold.
        if (element.LocalName is "b" or "strong" && ReadResets(style).HasFlag(Marks.Strong))
        {
            var span = ElementMoves.MoveChildren(element, element.Owner!.CreateElement("span"));
            element.Replace(span);
            element = span;
        }
        open |= GetOwnMarks(element);
        var added =
            style is not null
            && element.LocalName is "span" or "font" or "a" or "b" or "i" or "u" or "strong" or "em" or "p" or "li"
                ? ReadMarks(style) & ~open
                : Marks.None;
        // Marks cannot hold blocks. A list item with a paragraph gets none, so the spans in it need their own.
        if (added != Marks.None)
            foreach (var child in element.Children)
                added &= HtmlStructure.IsBlock(child) ? Marks.None : ~ReadResets(styles.Get(child));
        var hasBlock = false;
        var nodes = element.ChildNodes;
        for (var at = 0; at < nodes.Length; at++)
        {
            ReadingBudget.CountStep();
            if (nodes[at] is IElement child)
                hasBlock |= HtmlStructure.IsBlock(child) | Visit(child, open | added);
        }
        if (added != Marks.None && !hasBlock)
            foreach (var mark in Enum.GetValues<Marks>().Reverse().Where(mark => (added & mark) != 0))
                element.AppendChild(
                    ElementMoves.MoveChildren(element, element.Owner!.CreateElement(mark.ToString().ToLowerInvariant()))
                );
        return hasBlock;
    }

    // The marks that an element has without help. Headings are bold already.
    private static Marks GetOwnMarks(IElement element) =>
        element.LocalName switch
        {
            "b" or "strong" or "th" or "h1" or "h2" or "h3" or "h4" or "h5" or "h6" => Marks.Strong,
            "i" or "em" => Marks.Em,
            "s" or "strike" or "del" => Marks.S,
            "sup" => Marks.Sup,
            "sub" => Marks.Sub,
            "a" => Marks.None,
            _ => ElementAppearance.FindTag(element) is { } tag ? Enum.Parse<Marks>(tag, ignoreCase: true) : Marks.None,
        };

    // An element cannot undo the mark around it, so that mark is left to the parts that state it themselves.
    private static Marks ReadResets(string? style) =>
        (CssDeclarations.Find(style, "font-weight") is "normal" or "400" ? Marks.Strong : Marks.None)
        | (CssDeclarations.Find(style, "font-style") == "normal" ? Marks.Em : Marks.None);

    private static Marks ReadMarks(string style)
    {
        var font = CssDeclarations.Find(style, "font")?.Split(' ') ?? [];
        var weight = CssDeclarations.Find(style, "font-weight") ?? Array.Find(font, word => word == "bold");
        var slant = CssDeclarations.Find(style, "font-style") ?? Array.Find(font, word => word == "italic");
        var lines = CssDeclarations.Find(style, "text-decoration-line")
            ?? CssDeclarations.Find(style, "text-decoration");
        return (weight is "bold" or "bolder" or "600" or "700" or "800" or "900" ? Marks.Strong : Marks.None)
            | (slant is "italic" or "oblique" ? Marks.Em : Marks.None)
            | (lines?.Contains("line-through", StringComparison.Ordinal) == true ? Marks.S : Marks.None)
            | CssDeclarations.Find(style, "vertical-align") switch
            {
                "super" => Marks.Sup,
                "sub" => Marks.Sub,
                _ => Marks.None,
            };
    }
}
