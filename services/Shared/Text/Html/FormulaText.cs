using AngleSharp.Dom;

namespace Broadsheet.Text.Html;

/// <summary>Writes MathML as a line of text. Without its layout, x² would become x2 and ½ would become 12.</summary>
internal static class FormulaText
{
    /// <summary>The formula as its author gave it in text or TeX, else in signs such as <c>(a+b)/2</c>.</summary>
    public static string Read(IElement math) =>
        math.GetAttribute("alttext")
        ?? math.QuerySelectorAll("annotation")
            .FirstOrDefault(note =>
                note.GetAttribute("encoding")?.Contains("tex", StringComparison.OrdinalIgnoreCase) == true
            )
            ?.TextContent
        ?? Write(math);

    private static string Write(INode node)
    {
        ReadingBudget.CountStep();
        if (node is not IElement element)
            return node is IText text ? text.Data : "";
        var content = element.ChildNodes.Select(Write).ToList();
        var parts = content.Select(part => part.Trim()).Where(part => part.Length > 0).ToList();
        return (element.LocalName, parts) switch
        {
            ("mfrac", [var above, var below]) => $" {Group(above)}/{Group(below)} ",
            ("msup", [var term, var power]) => $"{Group(term)}^{Group(power)}",
            ("msub", [var term, var index]) => $"{Group(term)}_{Group(index)}",
            ("msubsup" or "munderover", [var term, var from, var to]) => $"{term}_{Group(from)}^{Group(to)} ",
            ("mroot", [var term, var degree]) => $"{Group(term)}^(1/{Group(degree)})",
            ("msqrt", _) => "√" + Group(string.Concat(content).Trim()),
            ("mtable" or "mtr" or "mfenced", _) => $"({string.Join(", ", parts)})",
            ("annotation" or "annotation-xml" or "script" or "style", _) => "",
            _ => string.Concat(content),
        };
    }

    private static string Group(string term) => term.Length == 1 || term.All(char.IsDigit) ? term : $"({term})";
}
