using AngleSharp.Dom;
using AngleSharp.Html.Dom;

namespace Broadsheet.Text.Html;

/// <summary>
/// Leaves the final text of a word processor's document: removes comments and hidden text, and accepts tracked changes.
/// Only the markup of these programs counts. Words that an author struck out for readers stay.
/// </summary>
internal sealed class ReviewMarkup(ElementStyles styles, Omissions omissions, bool isExport)
{
    private const int MaxCommentMark = 40;

    private static readonly string[] Generators = ["Microsoft Word", "LibreOffice", "OpenOffice"];

    private bool hasCommentMark;

    /// <summary>Changes the document, and counts what it removes.</summary>
    public static void Remove(IHtmlDocument document, ElementStyles styles, Omissions omissions)
    {
        var generator = document
            .Head?.Children.FirstOrDefault(meta =>
                string.Equals(meta.GetAttribute("name"), "generator", StringComparison.OrdinalIgnoreCase)
            )
            ?.GetAttribute("content");
        var isExport = Array.Exists(Generators, name => generator?.StartsWith(name, StringComparison.Ordinal) == true);
        new ReviewMarkup(styles, omissions, isExport).Visit(document.Body!);
    }

    private void Visit(IElement parent)
    {
        var nodes = parent.ChildNodes;
        for (var at = 0; at < nodes.Length; at++)
        {
            ReadingBudget.CountStep();
            // LibreOffice Writer exports comments as HTML comments, which are never written. Word has conditions there.
            if (isExport && nodes[at] is IComment { Data: [' ', ..] })
                omissions.Comments++;
            if (nodes[at] is not IElement element)
                continue;
            if (IsPrivate(element))
            {
                ReadingBudget.ThrowIfExceeded();
                element.Remove();
                at--;
                continue;
            }
            Visit(element);
            if (element.LocalName == "ins" && IsTracked(element))
                element.Replace(ElementMoves.MoveChildren(element, element.Owner!.CreateElement("span")));
        }
    }

    private bool IsPrivate(IElement element)
    {
        var style = styles.Get(element);
        if (IsComment(element, style))
            omissions.Comments++;
        else if (IsDeletion(element))
            omissions.Deletions += HasContent(element) ? 1 : 0;
        else if (CssDeclarations.Find(style, "mso-hide") == "all" && CssDeclarations.Find(style, "display") == "none")
            omissions.HiddenTexts += HasContent(element) ? 1 : 0;
        else if (CssDeclarations.Find(style, "mso-element") == "comment-list")
        {
            var before = omissions.Comments;
            Visit(element);
            omissions.Comments = Math.Max(omissions.Comments, before + 1);
        }
        else if (IsCommentMark(element, style))
            hasCommentMark = true;
        else
            // Word's settings, where the conditional comment around them was lost.
            return element.LocalName == "xml" && element.FirstElementChild?.LocalName is ['w' or 'o', ':', ..];
        return true;
    }

    private bool IsComment(IElement element, string? style) =>
        CssDeclarations.Find(style, "mso-element") == "comment"
        || HasClass(element, "msocomtxt")
        // Without a comment, this is running text to which its author gave the wrong paragraph style.
        || (HasClass(element, "MsoCommentText") && (hasCommentMark || StartsWithLink(element, "#_msoanchor_")))
        // Google Docs: a paragraph, or a box of several, that begins with a link back to the commented words.
        || (element.LocalName == "p" && StartsWithLink(element, "#cmnt_ref"))
        || (
            element is { LocalName: "div", FirstElementChild: { LocalName: "p" } first }
            && StartsWithLink(first, "#cmnt_ref")
        )
        // LibreOffice Calc, and the XHTML export of Writer.
        || (element.LocalName == "comment" && element.PreviousElementSibling?.ClassName == "comment-indicator")
        || HasClass(element, "annotation_style_by_filter");

    private static bool IsCommentMark(IElement element, string? style) =>
        HasClass(element, "msocomanchor")
        || HasClass(element, "msocomoff")
        || CssDeclarations.Find(style, "mso-special-character") == "comment"
        || IsMarkLink(element, "#_msocom_")
        || IsMarkLink(element, "#cmnt")
        || (HasClass(element, "MsoCommentReference") && IsInBrackets(element));

    // The second and third class are those of Word for the web.
    private bool IsDeletion(IElement element) =>
        HasClass(element, "msoDel")
        || HasClass(element, "TrackChangeTextDeletion")
        || HasClass(element, "TrackChangeTextDeletionMarker")
        || (element.LocalName == "del" && IsTracked(element));

    // Word names the author of a change as a mail address. For strike-through, word processors write s or strike.
    private bool IsTracked(IElement change) =>
        isExport
        || change.GetAttribute("cite")?.StartsWith("mailto:", StringComparison.OrdinalIgnoreCase) == true
        || HasClass(change.ParentElement!, "msoIns");

    private static bool StartsWithLink(IElement paragraph, string target)
    {
        for (var first = paragraph.FirstElementChild; first is not null; first = first.FirstElementChild)
            if (IsMarkLink(first, target))
                return true;
        return false;
    }

    private static bool IsMarkLink(IElement element, string target) =>
        element.LocalName == "a"
        && element.GetAttribute("href")?.Contains(target, StringComparison.Ordinal) == true
        && IsInBrackets(element);

    private static bool IsInBrackets(IElement element) =>
        HtmlCleaner.ExtractShortText(element, MaxCommentMark) is ['[', .., ']'];

    private static bool HasContent(IElement element) =>
        !string.IsNullOrWhiteSpace(element.TextContent) || element.QuerySelector("img") is not null;

    // Mail programs put a prefix before each class name, such as "x_" or "gmail-".
    private static bool HasClass(IElement element, string name) =>
        element.ClassName is { } names
        && names.Contains(name, StringComparison.OrdinalIgnoreCase)
        && element.ClassList.Any(one => one.EndsWith(name, StringComparison.OrdinalIgnoreCase));
}
