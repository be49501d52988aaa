using System.Globalization;
using AngleSharp.Dom;

namespace Broadsheet.Text.Html;

/// <summary>
/// Builds nested lists from the flat items of word processors. Word writes paragraphs that begin with a bullet or a
/// number. Word for the web and Google Docs write a list for each item or level. Others put a list beside its item.
/// </summary>
internal sealed class FlatLists
{
    private const int MaxLevels = 9;
    private const int MaxMarker = 12;
    private const int MaxElementsBeforeMarker = 20;

    // Word's indent of a list paragraph, in points.
    private const double DefaultIndent = 36;

    // The lists that the next item may continue, the outermost first.
    private readonly List<OpenList> open = [];

    private sealed record OpenList(IElement List, double Level, string? Id, ListMarker Marker, IElement Item);

    /// <summary>Changes the tree.</summary>
    public static void Nest(IElement root) => new FlatLists().Visit(root);

    private void Visit(IElement parent)
    {
        foreach (var node in parent.ChildNodes.ToArray())
        {
            ReadingBudget.CountStep();
            if (node is not IElement element)
            {
                if (open.Count > 0 && node is IText text && !string.IsNullOrWhiteSpace(text.Data))
                    open.Clear();
                continue;
            }
            if (element.LocalName == "p" && TakeParagraph(element))
                continue;
            if (element.LocalName is "ul" or "ol" && TakeItems(element))
                continue;
            // A list goes on across the wrappers of its items and across empty paragraphs, but not out of a cell.
            var endsList = element.LocalName is not ("div" or "p" or "span" or "o:p" or "br");
            if (endsList)
                open.Clear();
            Visit(element);
            if (endsList)
                open.Clear();
        }
        if (parent.LocalName is "ul" or "ol")
            MoveListsIntoItems(parent);
    }

    // A list that became an item of its own would take a number from the next one.
    private static void MoveListsIntoItems(IElement list)
    {
        IElement? item = null;
        foreach (var child in list.ChildNodes.ToArray())
            if (child.NodeName is "UL" or "OL" && item is not null)
            {
                ReadingBudget.ThrowIfExceeded();
                item.AppendChild(child);
            }
            else if (child is IElement || (child is IText text && !string.IsNullOrWhiteSpace(text.Data)))
                item = child.NodeName == "LI" ? (IElement)child : null;
    }

    // Word: "mso-list:l0 level2 lfo1". Its filtered HTML has only a class and an indent.
    private bool TakeParagraph(IElement paragraph)
    {
        var style = paragraph.GetAttribute("style");
        var list = CssDeclarations.Find(style, "mso-list")?.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
        var level = list switch
        {
            [_, ['l', 'e', 'v', 'e', 'l', var digit], ..] => digit - '0',
            null when paragraph.ClassName?.Contains("Mso", StringComparison.Ordinal) == true => ReadIndent(style),
            _ => (double?)null,
        };
        if (level is null || FindMarker(paragraph, isItem: list is not null) is not { } written)
            return false;
        var before = open.FindLast(other => other.Level == level)?.Marker;
        var text = string.Concat(written.TextContent.Where(character => !char.IsWhiteSpace(character)));
        if (ListMarker.Parse(text, before, isNested: open.Count > 0 && open[0].Level < level) is not { } marker)
            return false;
        written.TextContent = "";
        var item = paragraph.Owner!.CreateElement("li");
        if (paragraph.GetAttribute("dir") is { } direction)
            item.SetAttribute("dir", direction);
        Add(item, paragraph, level.Value, list?[0], marker);
        item.AppendChild(paragraph);
        return true;
    }

    // Word fills the gap after a marker with no-break spaces in seven-point type.
    private static INode? FindMarker(IElement paragraph, bool isItem)
    {
        foreach (var span in paragraph.Descendants<IElement>().Take(MaxElementsBeforeMarker))
            if (CssDeclarations.Find(span.GetAttribute("style"), "mso-list") == "ignore")
                return span;
        using var texts = paragraph
            .Descendants<IText>()
            .SkipWhile(text => string.IsNullOrWhiteSpace(text.Data))
            .GetEnumerator();
        var first = texts.MoveNext() ? texts.Current : null;
        return
            first is { Length: <= MaxMarker }
            && texts.MoveNext()
            && texts.Current is { } gap
            && string.IsNullOrWhiteSpace(gap.Data)
            && (
                gap.ParentElement!.GetAttribute("style") is { } style
                    && (CssDeclarations.Find(style, "font") ?? CssDeclarations.Find(style, "font-size")) is { } font
                    && (
                        font.Contains("7.0pt", StringComparison.Ordinal)
                        || font.StartsWith("7pt", StringComparison.Ordinal)
                    )
                || (isItem && gap.Data.Contains("\u00A0\u00A0", StringComparison.Ordinal))
            )
            ? first
            : null;
    }

    private static double ReadIndent(string? style) =>
        CssDeclarations.Find(style, "margin-left") is { Length: > 2 } margin
        && double.TryParse(margin[..^2], NumberStyles.Float, CultureInfo.InvariantCulture, out var length)
            ? Math.Round(
                length
                    * margin[^2..] switch
                    {
                        "in" => 72,
                        "cm" => 72 / 2.54,
                        _ => 1,
                    }
            )
            : DefaultIndent;

    // Word for the web: <li data-aria-level="2" data-listid="4">. Google Docs: <ul class="lst-kix_abc-1">.
    private bool TakeItems(IElement list)
    {
        var name = list.ClassList.FirstOrDefault(name =>
            name.StartsWith("lst-", StringComparison.Ordinal) && name is [.., '-', >= '0' and <= '9']
        );
        if (
            (name is null && list.FirstElementChild?.HasAttribute("data-aria-level") != true)
            || list.Children.Any(child => child.LocalName != "li")
        )
            return false;
        var type = list.LocalName == "ul" ? null : ReadType(list);
        var number = type is null ? null : ReadNumber(list, "start");
        foreach (var item in list.Children.ToArray())
            Add(
                item,
                list,
                ReadNumber(item, "data-aria-level") ?? name?[^1] - '0' ?? 1,
                item.GetAttribute("data-listid") ?? name,
                new ListMarker(type, number++)
            );
        return true;
    }

    private static string ReadType(IElement list) =>
        CssDeclarations.Find(list.GetAttribute("style"), "list-style-type") switch
        {
            "lower-alpha" or "lower-latin" => "a",
            "upper-alpha" or "upper-latin" => "A",
            "lower-roman" => "i",
            "upper-roman" => "I",
            _ => list.GetAttribute("type") ?? "1",
        };

    private static int? ReadNumber(IElement element, string name) =>
        int.TryParse(element.GetAttribute(name), CultureInfo.InvariantCulture, out var number) ? number : null;

    // A list that continues no other one is put before the place of its first item.
    private void Add(IElement item, IElement place, double level, string? id, ListMarker marker)
    {
        ReadingBudget.ThrowIfExceeded();
        while (open.Count > 0 && (open[^1].Level > level || (open.Count == MaxLevels && open[^1].Level < level)))
            open.RemoveAt(open.Count - 1);
        var sibling = open.Count > 0 && open[^1].Level == level ? open[^1] : null;
        if (sibling is not null)
            open.RemoveAt(open.Count - 1);
        // Without numbers, only the id tells where one ordered list ends and the next begins.
        var isNewCount = marker is { Type: not null, Number: null } && sibling?.Id != id;
        IElement list;
        if (sibling is not null && !isNewCount && marker.Follows(sibling.Marker))
            list = sibling.List;
        else
        {
            list = place.Owner!.CreateElement(marker.Type is null ? "ul" : "ol");
            if (marker.Type is not null)
                list.SetAttribute("type", marker.Type);
            if (marker.Number is { } start and not 1)
                list.SetAttribute("start", start.ToString(CultureInfo.InvariantCulture));
            if (open.Count > 0)
                open[^1].Item.AppendChild(list);
            else
                place.Before(list);
        }
        list.AppendChild(item);
        open.Add(new OpenList(list, level, id, marker, item));
    }
}
