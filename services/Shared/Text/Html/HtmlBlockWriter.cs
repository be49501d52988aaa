using System.Text;
using AngleSharp.Dom;
using Broadsheet.Contracts;
using Broadsheet.Text.Charts;

namespace Broadsheet.Text.Html;

/// <summary>
/// Rewrites HTML from outside with the allowed elements only. The top level consists of blocks, all text is in
/// paragraphs, empty elements are dropped, and headings begin below the page's own. The text of different blocks is
/// never joined, and the text of unknown elements is kept.
/// </summary>
internal class HtmlBlockWriter
{
    private readonly StringBuilder body = new();
    private readonly HtmlInlineWriter inline;
    private readonly HtmlStructure structure;
    private readonly Omissions omissions;
    private bool isInAside;
    private bool isInFigure;
    private readonly bool takesCharts;
    private bool takesPaywall;
    private int depth;

    protected HtmlBlockWriter(IElement root, Uri? page, Omissions omissions, bool isForId)
    {
        this.omissions = omissions;
        takesPaywall = !isForId;
        takesCharts = !isForId;
        structure = new HtmlStructure(root);
        inline = new HtmlInlineWriter(page, structure, omissions, isForId);
        inline.FindNotes(root);
    }

    protected StringBuilder Body => body;

    protected HtmlInlineWriter Inline => inline;

    protected HtmlStructure Structure => structure;

    /// <summary>Writes a body for readers, or the one of <see cref="CleanBody.ForId"/>.</summary>
    public static string Write(
        IElement root,
        Uri? page,
        Omissions omissions,
        bool isForId = false,
        bool keepsMissingAlt = false
    )
    {
        var writer = isForId
            ? new IdBodyWriter(root, page, omissions)
            : new HtmlBlockWriter(root, page, omissions, isForId: false);
        writer.inline.KeepsMissingAlt = keepsMissingAlt;
        writer.WriteContent(root, compact: false);
        return writer.body.ToString().Trim();
    }

    /// <summary>Whether a node in preformatted text always begins a line.</summary>
    protected virtual bool BreaksLine(INode node) => node.NodeName is "BR";

    /// <summary>Whether a node in preformatted text has its lines to itself.</summary>
    protected virtual bool HasOwnLines(INode node) => HtmlStructure.IsBlock(node);

    // Writes the children of a block. Each run of inline content becomes a paragraph. In a list item or a cell, the
    // first run needs none.
    protected void WriteContent(INode parent, bool compact) => WriteContent(parent, parent.ChildNodes, compact);

    private void WriteContent(INode parent, IEnumerable<INode> children, bool compact)
    {
        var run = new StringBuilder();
        var first = compact;
        Gather(children);
        Flush();

        void Gather(IEnumerable<INode> nodes)
        {
            foreach (var node in nodes)
            {
                ReadingBudget.CountStep();
                if (node is not IElement element)
                    inline.WriteNode(node, run);
                else if (ElementAppearance.IsHiddenText(element))
                    continue;
                else if (EmbeddedMedium.IsPlaceholder(element))
                    inline.WriteMediumLink(element, run);
                else if (EmbeddedMedium.IsUpload(element))
                {
                    Flush();
                    inline.WriteNode(element, run);
                    Flush();
                }
                else if (element.LocalName == "br" && HtmlInlineWriter.EndsWithBreak(run))
                    Flush();
                else if (HtmlTags.BlockTags.Contains(element.NodeName))
                {
                    if (HtmlStructure.IsWidget(element))
                        continue;
                    Flush();
                    if (first && (element.NodeName is "P" or "DIV" || (isInFigure && element.NodeName == "FIGCAPTION")))
                    {
                        inline.AddAnchor(element);
                        Gather(element.ChildNodes);
                        Flush();
                    }
                    else
                        WriteBlock(element);
                }
                else if (HtmlStructure.IsShownAsBlock(element))
                {
                    Flush();
                    inline.AddAnchor(element);
                    Gather(element.ChildNodes);
                    Flush();
                }
                else if (isInFigure && structure.IsCardLink(element))
                    inline.WriteNode(node, run);
                else if (!HtmlTags.SkippedTags.Contains(element.NodeName) && structure.ContainsBlock(element))
                {
                    inline.AddAnchor(element);
                    Gather(element.ChildNodes);
                }
                else
                    inline.WriteNode(node, run);
            }
        }

        void Flush()
        {
            var content = HtmlInlineWriter.ToTrimmedHtml(run);
            run.Clear();
            if (content.Length == 0)
                return;
            if (first)
                body.Append(content);
            else
                body.Append("<p")
                    .Append(
                        parent is IElement { LocalName: "p" } paragraph
                            ? HtmlInlineWriter.DirectionAndLanguage(paragraph)
                            : ""
                    )
                    .Append('>')
                    .Append(content)
                    .Append("</p>\n");
            first = false;
        }
    }

    private void WriteBlock(IElement element)
    {
        if (!isInAside && HtmlStructure.IsAside(element))
        {
            WriteAside(element);
            return;
        }
        inline.AddAnchor(element);
        switch (element.NodeName)
        {
            case "H1" or "H2":
                WriteInlineElement(element, "h2");
                break;
            case "H3":
                WriteInlineElement(element, "h3");
                break;
            case "H4" or "H5" or "H6":
                WriteInlineElement(element, "h4");
                break;
            case "UL" or "DIR":
                WriteElement("ul", "", () => WriteListItems(element));
                break;
            case "OL":
                WriteOrderedList(element);
                break;
            case "BLOCKQUOTE":
                WriteElement(
                    "blockquote",
                    inline.AddressAttribute(element, "cite") + HtmlInlineWriter.DirectionAndLanguage(element),
                    () => WriteContent(element, compact: false)
                );
                break;
            case "FIGURE":
                WriteFigure(element);
                break;
            case "PRE":
                WritePreformattedText(element);
                break;
            case "TABLE":
                WriteTable(element);
                break;
            // The text is cut at the marker, so none may stand within an element.
            case "HR" when takesPaywall && depth == 0 && element.Id == Paywall.MarkerId:
                body.Append(Paywall.Marker).Append('\n');
                takesPaywall = false;
                break;
            // A later marker must not count in its place, or the text between them would be public.
            case "HR" when takesPaywall && element.Id == Paywall.MarkerId:
                omissions.HasNestedPaywall = true;
                takesPaywall = false;
                WriteRule();
                break;
            case "HR":
                WriteRule();
                break;
            case "DL" when HtmlStructure.IsDefinitionList(element):
                WriteElement("dl", "", () => WriteDefinitions(element));
                break;
            case "DETAILS" when HtmlStructure.HasSummary(element):
                WriteElement("details", element.HasAttribute("open") ? " open=\"\"" : "", () =>
                    WriteContent(element, compact: false)
                );
                break;
            case "SUMMARY"
                when element.ParentElement is { NodeName: "DETAILS" } details
                    && details.FirstElementChild == element
                    && HtmlStructure.HasSummary(details):
                WriteInlineElement(element, "summary");
                break;
            case "DT" when HtmlCleaner.ExtractShortText(element, HtmlStructure.MaxTerm) is { Length: > 0 }:
                WriteLoneTerm(element);
                break;
            default:
                WriteContent(element, compact: false);
                break;
        }
    }

    // A pull quote is an aside that begins with a quotation. Any other aside is a box.
    private void WriteAside(IElement element)
    {
        var needsQuotation =
            HtmlStructure.IsPullQuote(element) && element.NodeName != "BLOCKQUOTE" && !structure.IsWrapper(element);
        isInAside = true;
        WriteElement("aside", "", () =>
        {
            if (needsQuotation)
                WriteElement("blockquote", "", () => WriteBlock(element));
            else
                WriteBlock(element);
        });
        isInAside = false;
    }

    private void WriteOrderedList(IElement list)
    {
        var type = list.GetAttribute("type") is ("a" or "A" or "i" or "I") and var letter ? $" type=\"{letter}\"" : "";
        WriteElement(
            "ol",
            HtmlInlineWriter.NumberAttribute(list, "start", -9_999, 99_999)
                + (list.HasAttribute("reversed") ? " reversed=\"\"" : "")
                + type,
            () => WriteListItems(list)
        );
    }

    private void WritePreformattedText(IElement element)
    {
        var lines = new StringBuilder();
        Append(element);
        var text = PlainText.Clean(lines.ToString()).Trim('\n', '\r');
        if (!string.IsNullOrWhiteSpace(text))
            body.Append("<pre>").Append(HtmlCleaner.Escape(text)).Append("</pre>\n");

        void Append(INode parent)
        {
            foreach (var node in parent.ChildNodes)
            {
                var isBlock = HasOwnLines(node);
                if (node is IText words)
                    lines.Append(words.Data);
                else if (BreaksLine(node) || (isBlock && IsInLine()))
                    lines.Append('\n');
                Append(node);
                if (isBlock && IsInLine())
                    lines.Append('\n');
            }
        }

        bool IsInLine() => lines.Length > 0 && lines[^1] != '\n';
    }

    // A rule separates texts, so there is none before the first text and never two in a row.
    private void WriteRule()
    {
        const string Rule = "<hr>\n";
        if (
            body.Length > 0
            && (body.Length < Rule.Length || body.ToString(body.Length - Rule.Length, Rule.Length) != Rule)
        )
            body.Append(Rule);
    }

    // A term outside a list of definitions is a small heading.
    private void WriteLoneTerm(IElement element)
    {
        var term = new StringBuilder();
        inline.WriteChildren(element, term);
        if (HtmlInlineWriter.ToTrimmedHtml(term) is { Length: > 0 } name)
            body.Append("<p><strong>").Append(name).Append("</strong></p>\n");
    }

    private void WriteListItems(IElement list)
    {
        foreach (var node in list.ChildNodes)
        {
            if (node is not IElement child)
            {
                // Browsers show words between the items too.
                if (node is IText text && PlainText.ToLine(text.Data) is { } words && words.Any(char.IsLetterOrDigit))
                    body.Append("<li>").Append(HtmlCleaner.Escape(words)).Append("</li>");
            }
            else if (child.NodeName is "UL" or "OL" or "DIR")
                WriteElement("li", "", () => WriteBlock(child));
            else if (!HtmlTags.SkippedTags.Contains(child.NodeName))
            {
                inline.AddAnchor(child);
                WriteElement(
                    "li",
                    HtmlInlineWriter.NumberAttribute(child, "value", -9_999, 99_999)
                        + HtmlInlineWriter.DirectionAndLanguage(child),
                    () => WriteContent(child, compact: true)
                );
            }
        }
    }

    private void WriteDefinitions(IElement list)
    {
        foreach (var part in list.Children)
        {
            inline.AddAnchor(part);
            if (part.NodeName == "DT")
                WriteInlineElement(part, "dt");
            else
                WriteElement("dd", HtmlInlineWriter.DirectionAndLanguage(part), () =>
                    WriteContent(part, compact: true)
                );
        }
    }

    protected virtual void WriteFigure(IElement figure)
    {
        ReadingBudget.ThrowIfExceeded();
        (var wasInFigure, isInFigure) = (isInFigure, true);
        var sections = FigureSection.Split(figure, structure);
        // A figure without a picture is normal text, or a wrapper around a table, a quotation or other figures.
        if (sections.TrueForAll(section => section.Pictures.Count == 0))
            WriteContent(figure, compact: false);
        else
            foreach (var section in sections)
                WriteFigureSection(figure, section);
        isInFigure = wasInFigure;
    }

    private void WriteFigureSection(IElement figure, FigureSection section)
    {
        var pictures = new StringBuilder();
        foreach (var picture in section.Pictures)
            inline.WriteLinkedImage(picture, pictures);
        if (pictures.Length == 0)
            WriteContent(figure, section.Caption, compact: false);
        else
        {
            body.Append("<figure>").Append(pictures);
            WriteElement(
                "figcaption",
                section.Caption.Find(HtmlStructure.IsBlock) is IElement caption
                    ? HtmlInlineWriter.DirectionAndLanguage(caption)
                    : "",
                () => WriteContent(figure, section.Caption, compact: true)
            );
            body.Append("</figure>\n");
        }
        WriteContent(figure, section.Rest, compact: false);
    }

    private void WriteTable(IElement table)
    {
        ReadingBudget.ThrowIfExceeded();
        var parts = HtmlStructure.DescendantsOutsideInnerTables(table).ToList();
        var rows = parts.FindAll(part => part.NodeName == "TR");
        // A table with one column or with inner tables is layout.
        if (
            rows.Count == 0
            || rows.Max(row => row.Children.Length) < 2
            || parts.Exists(part => part.NodeName == "TABLE")
        )
        {
            foreach (var cell in parts.Where(part => part.NodeName is "CAPTION" or "TD" or "TH"))
                WriteContent(cell, compact: false);
            return;
        }
        var chart = takesCharts ? ChartMarkup.WriteTableAttributes(table) : "";
        WriteElement("table", chart, () =>
        {
            if (parts.Find(part => part.NodeName == "CAPTION") is { } caption)
                WriteElement("caption", HtmlInlineWriter.DirectionAndLanguage(caption), () =>
                    WriteContent(caption, compact: true)
                );
            WriteRows(rows, isChart: chart != "");
        });
    }

    private void WriteRows(List<IElement> rows, bool isChart)
    {
        var spans = new RowSpans(rows);
        WriteGroup("thead", 0, spans.HeadRows);
        WriteGroup("tbody", spans.HeadRows, rows.Count);

        void WriteGroup(string name, int start, int end)
        {
            if (start == end)
                return;
            body.Append('<').Append(name).Append('>');
            for (var row = start; row < end; row++)
            {
                body.Append("<tr>");
                foreach (var cell in RowSpans.ListCells(rows[row]))
                    WriteCell(cell, spans.CountRows(cell, row), isChart);
                body.Append("</tr>");
            }
            body.Append("</").Append(name).Append('>');
        }
    }

    private void WriteCell(IElement cell, int rowSpan, bool isChart)
    {
        body.Append('<')
            .Append(cell.LocalName)
            .Append(HtmlInlineWriter.NumberAttribute(cell, "colspan", 2, RowSpans.MaxColumns))
            .Append(rowSpan > 1 ? $" rowspan=\"{rowSpan}\"" : "")
            .Append(isChart ? ChartMarkup.WriteCellAttributes(cell) : "")
            .Append('>');
        WriteContent(cell, compact: true);
        body.Append("</").Append(cell.LocalName).Append('>');
    }

    // Writes an element unless it is empty.
    protected void WriteElement(string name, string attributes, Action content)
    {
        var start = body.Length;
        body.Append('<').Append(name).Append(attributes).Append('>');
        var inside = body.Length;
        depth++;
        content();
        depth--;
        while (body.Length > inside && body[^1] == '\n')
            body.Length--;
        if (body.Length == inside)
            body.Length = start;
        else
            body.Append("</").Append(name).Append('>').Append(name is "li" or "figcaption" or "caption" ? "" : "\n");
    }

    private void WriteInlineElement(IElement element, string name)
    {
        var content = new StringBuilder();
        inline.WriteChildren(element, content);
        if (HtmlInlineWriter.ToTrimmedHtml(content) is { Length: > 0 } text)
            body.Append('<')
                .Append(name)
                .Append(HtmlInlineWriter.DirectionAndLanguage(element))
                .Append('>')
                .Append(text)
                .Append("</")
                .Append(name)
                .Append(">\n");
    }
}
