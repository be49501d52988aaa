using System.Text;
using AngleSharp;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;

namespace Broadsheet.Text.Html;

/// <summary>
/// Writes a tree as HTML in linear time. AngleSharp's own method takes quadratic time, because it searches each text
/// among its siblings.
/// </summary>
public static class HtmlSerializer
{
    /// <summary>Content of an element without its comments.</summary>
    /// <param name="parent">The element.</param>
    /// <param name="formatter">Writes tags, attributes and texts.</param>
    public static string GetInnerHtml(IElement parent, IMarkupFormatter formatter)
    {
        var markup = new StringBuilder();
        WriteChildren(parent, formatter, markup);
        return markup.ToString();
    }

    private static void WriteChildren(IElement parent, IMarkupFormatter formatter, StringBuilder into)
    {
        var isLiteral = parent.Flags.HasFlag(NodeFlags.LiteralText);
        var nodes = parent is IHtmlTemplateElement template ? template.Content.ChildNodes : parent.ChildNodes;
        for (var at = 0; at < nodes.Length; at++)
        {
            ReadingBudget.CountStep();
            var node = nodes[at];
            if (node is IText text)
                into.Append(isLiteral ? formatter.LiteralText(text) : formatter.Text(text));
            else if (node is IElement element)
                WriteElement(element, formatter, into);
        }
    }

    private static void WriteElement(IElement element, IMarkupFormatter formatter, StringBuilder into)
    {
        var isVoid = element.Flags.HasFlag(NodeFlags.SelfClosing);
        into.Append(formatter.OpenTag(element, isVoid));
        // A parser drops the first line break in these elements.
        if (
            !isVoid
            && element.Flags.HasFlag(NodeFlags.LineTolerance)
            && element.FirstChild is IText { Data: ['\n', ..] }
        )
            into.Append('\n');
        if (!isVoid)
            WriteChildren(element, formatter, into);
        into.Append(formatter.CloseTag(element, isVoid));
    }
}
