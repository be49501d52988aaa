using AngleSharp.Dom;
using AngleSharp.Html.Dom;

namespace Broadsheet.Text.Html;

/// <summary>
/// Turns emphasis that only a style shows into elements, because styles are removed. Google Docs, Word for the web and
/// Pages write bold and italics in <c>style</c> attributes, or as classes of the document's style sheet.
/// </summary>
internal sealed class StyledEmphasis
{
    private const int MaxRule = 2_000;
    private const int MaxClasses = 20;

    // Declarations by selector, for the selectors ".name" and "tag.name".
    private readonly Dictionary<string, string> rules = [];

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
    public static void ToElements(IHtmlDocument document)
    {
        var emphasis = new StyledEmphasis();
        // A fragment's style sheet is in the body if any text comes before it.
        foreach (var sheet in (document.Head?.Children.AsEnumerable() ?? []).Concat(document.Body!.Children))
            if (sheet.LocalName == "style")
                emphasis.ReadRules(sheet.TextContent);
        emphasis.Visit(document.Body!, Marks.None);
    }

    // Rules within others, as in @media, apply only sometimes and are skipped.
    private void ReadRules(string sheet)
    {
        var (depth, start, selectors) = (0, 0, "");
        for (var at = 0; at < sheet.Length; at++)
        {
            if (sheet[at] == '{' && depth++ == 0)
                (selectors, start) = (sheet[start..at], at + 1);
            else if (sheet[at] == '}' && depth > 0 && --depth == 0)
            {
                if (at - start < MaxRule && selectors.Length < MaxRule && !sheet.AsSpan(start..at).Contains('{'))
                    AddRule(selectors, sheet[start..at]);
                start = at + 1;
            }
        }
    }

    private void AddRule(string selectors, string declarations)
    {
        ReadingBudget.CountStep();
        // An @import or a comment may come first.
        var names = selectors.Replace("<!--", "").Split(';')[^1].Split("*/")[^1];
        foreach (var selector in names.Split(',', StringSplitOptions.TrimEntries))
            if (rules.GetValueOrDefault(selector, "") is { Length: < MaxRule } earlier)
                rules[selector] = earlier + ";" + declarations;
    }

    // Returns whether the element contains a block.
    private bool Visit(IElement element, Marks open)
    {
        var style = GetStyle(element);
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
                added &= HtmlStructure.IsBlock(child) ? Marks.None : ~ReadResets(GetStyle(child));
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

    private string? GetStyle(IElement element)
    {
        var own = element.GetAttribute("style");
        if (rules.Count == 0 || element.ClassName is null)
            return own;
        var inherited = element
            .ClassList.Take(MaxClasses)
            .Select(name =>
                $"{rules.GetValueOrDefault("." + name)};{rules.GetValueOrDefault($"{element.LocalName}.{name}")};"
            );
        return string.Concat(inherited) + own;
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
