using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;
using Broadsheet.Contracts;
using Broadsheet.Text.Charts;
using Ganss.Xss;

namespace Broadsheet.Text.Html;

/// <summary>
/// Converts HTML from outside to the subset that <c>Article.Body</c> allows. No other code creates bodies. There are
/// two independent steps, so that one catches mistakes of the other: <see cref="HtmlBlockWriter"/> writes new HTML with
/// known elements, and HtmlSanitizer removes everything that is not allowed.
/// </summary>
public static partial class HtmlCleaner
{
    /// <summary>Most characters of markup that are read.</summary>
    public const int MaxMarkup = 5_000_000;

    /// <summary>Most lines of a text without tags, each of which may become a paragraph.</summary>
    public const int MaxLines = HtmlLimits.MaxChildren;

    /// <summary>Most characters that are kept.</summary>
    public const int MaxLength = 1_000_000;

    /// <summary>The allowed elements, as in <c>Article.Body</c>.</summary>
    public static readonly IReadOnlyList<string> AllowedElements =
    [
        "p",
        "h2",
        "h3",
        "h4",
        "ul",
        "ol",
        "li",
        "dl",
        "dt",
        "dd",
        "details",
        "summary",
        "blockquote",
        "aside",
        "figure",
        "figcaption",
        "img",
        "pre",
        "code",
        "table",
        "caption",
        "thead",
        "tbody",
        "tr",
        "th",
        "td",
        "a",
        "em",
        "strong",
        "s",
        "mark",
        "del",
        "ins",
        "ruby",
        "rt",
        "rp",
        "sub",
        "sup",
        "br",
        "hr",
        "abbr",
        "cite",
        "q",
        "time",
    ];

    private static readonly HtmlSanitizer Sanitizer = new(
        new HtmlSanitizerOptions
        {
            AllowedTags = new HashSet<string>(AllowedElements, StringComparer.OrdinalIgnoreCase),
            AllowedAttributes = new HashSet<string>(StringComparer.OrdinalIgnoreCase)
            {
                "href",
                "rel",
                "src",
                "alt",
                "width",
                "height",
                "title",
                "datetime",
                "colspan",
                "rowspan",
                "scope",
                "start",
                "lang",
                "dir",
                "cite",
                "id",
                "reversed",
                "type",
                "value",
                "open",
                ChartMarkup.Kind,
                ChartMarkup.Unit,
                ChartMarkup.Source,
                ChartMarkup.Colour,
                ChartMarkup.Omit,
            },
            AllowedSchemes = new HashSet<string>(StringComparer.OrdinalIgnoreCase) { "http", "https", "mailto", "tel" },
            UriAttributes = new HashSet<string>(StringComparer.OrdinalIgnoreCase) { "href", "src", "cite" },
        }
    );

    // Parses like a browser with scripts, so the content of noscript is text. Each thread has its own parser, because
    // creating one takes longer than reading a short article.
    private static readonly ThreadLocal<HtmlParser> Parser = new(() =>
        new HtmlParser(new HtmlParserOptions { IsScripting = true })
    );

    // This parser creates an object for each token, so it is only used if needed.
    private static readonly ThreadLocal<HtmlParser> BudgetedParser = new(() =>
        new HtmlParser(new HtmlParserOptions { IsScripting = true, OnToken = (_, _) => ReadingBudget.CountStep() })
    );

    static HtmlCleaner()
    {
        var make = Sanitizer.HtmlParserFactory;
        var parser = new ThreadLocal<HtmlParser>(make);
        Sanitizer.HtmlParserFactory = () => parser.Value!;
    }

    // Elements that separate words. The pattern Block finds the same ones in a text.
    private static readonly HashSet<string> BlockTags =
    [
        "P",
        "DIV",
        "BR",
        "H1",
        "H2",
        "H3",
        "H4",
        "H5",
        "H6",
        "LI",
        "TR",
        "TD",
        "TH",
        "DT",
        "DD",
        "SUMMARY",
        "CAPTION",
        "FIGCAPTION",
        "BLOCKQUOTE",
    ];

    /// <summary>The cleaned body, which may be empty, or a problem if it is too long or nested too deep.</summary>
    /// <param name="html">HTML, or plain text, whose lines or blocks become paragraphs.</param>
    /// <param name="page">Base of relative addresses.</param>
    /// <param name="needsId">Whether <see cref="CleanBody.ForId"/> is needed.</param>
    public static Result<CleanBody> Clean(string? html, Uri? page, bool needsId = false, bool keepsMissingAlt = false)
    {
        if (string.IsNullOrWhiteSpace(html))
            return new CleanBody("", null);
        if (html.Length > MaxMarkup)
            return new Problem($"The body has {html.Length:N0} characters of markup; send at most {MaxMarkup:N0}.", 413)
                .WithCode("article.tooLong")
                .At("body");
        var isMarkup = Tag().IsMatch(html);
        if (!isMarkup && html.AsSpan().Count('\n') > MaxLines)
            return new Problem(
                $"The body has more than {MaxLines:N0} lines; send at most that many, or several articles.",
                413
            )
                .WithCode("article.tooLong")
                .At("body");
        var tree = Parse(isMarkup ? Unclosed().Replace(html, "$0</$1>") : TextParagraphs.ToHtml(html));
        if (!tree.Ok)
            return tree.Problem;
        var (root, omissions) = (tree.Value.Body!, new Omissions());
        // Ids come from the tree as it was sent, so this is written before the tree is changed.
        var forId = needsId ? HtmlBlockWriter.Write(root, page, new Omissions(), isForId: true) : null;
        if (isMarkup)
        {
            var styles = new ElementStyles(tree.Value);
            ReviewMarkup.Remove(tree.Value, styles, omissions);
            StyledEmphasis.ToElements(tree.Value, styles);
            FlatLists.Nest(root);
        }
        var written = HtmlBlockWriter.Write(root, page, omissions, keepsMissingAlt: keepsMissingAlt);
        if (written.Length > MaxLength)
            return new Problem(
                $"The body has {written.Length:N0} characters; send at most {MaxLength:N0}, or several articles.",
                413
            )
                .WithCode("article.tooLong")
                .At("body");
        return Sanitize(written) with
        {
            ForId = forId is null || forId == written ? null : Sanitize(forId),
            Changes = omissions.ToSentences(),
        };
    }

    private static CleanBody Sanitize(string written)
    {
        using var clean = Sanitizer.SanitizeDom(written);
        return new CleanBody(
            HtmlSerializer.GetInnerHtml(clean.Body!, Sanitizer.OutputFormatter),
            ExtractCleanText(clean.Body!)
        );
    }

    // A faster version for trees without invisible elements.
    private static string? ExtractCleanText(IHtmlElement body)
    {
        var text = new StringBuilder();
        foreach (var node in body.GetDescendants())
        {
            if (node is IText words)
                text.Append(words.ParentElement is { LocalName: "rt" or "rp" } ? "" : words.Data);
            else if (BlockTags.Contains(node.NodeName))
                text.Append(' ');
        }
        return PlainText.ToLine(text.ToString());
    }

    /// <summary>Parses an HTML document or fragment, unless it is nested too deep.</summary>
    public static Result<IHtmlDocument> Parse(string html)
    {
        // Pages in AMP have an element of their own with the attributes of img.
        html = SurrogatePairs.Decode(html.Replace("<amp-img", "<img", StringComparison.OrdinalIgnoreCase));
        if (HtmlLimits.FindViolation(html, out var isHeavy) is { } refused)
            return refused;
        ReadingBudget.ThrowIfExceeded();
        // Given as a string, the parser would expect scripts to write into it and read each character more slowly.
        var document = (isHeavy ? BudgetedParser : Parser).Value!.ParseDocument(html.AsMemory());
        ReadingBudget.ThrowIfExceeded();
        // The scan can miss some nesting, for example of misnested formatting, so the tree is checked too.
        return FindLimitViolation(document.DocumentElement) is { } problem ? problem : Result.Success(document);
    }

    /// <summary>
    /// Parses a body that <see cref="Clean"/> has written. The limits on input do not apply: cleaning adds the end tags
    /// that a sender left out, so an accepted body may exceed them.
    /// </summary>
    public static IHtmlDocument ParseCleaned(string html) => Parser.Value!.ParseDocument(html.AsMemory());

    /// <summary>The visible text of a piece of HTML, as one line.</summary>
    public static string? ExtractText(string? html)
    {
        if (html is null || html.AsSpan().IndexOfAny('<', '&') < 0)
            return PlainText.ToLine(html);
        if (!Tag().IsMatch(html))
            return PlainText.ToLine(WebUtility.HtmlDecode(SurrogatePairs.Decode(html)));
        return Parse(Block().Replace(html, " $0")) is { Ok: true, Value: var tree } ? ExtractText(tree.Body!) : null;
    }

    /// <summary>The visible text of an element, as one line.</summary>
    /// <param name="element">The element.</param>
    /// <param name="separatesBlocks">Puts spaces around paragraphs and other blocks.</param>
    public static string? ExtractText(IElement element, bool separatesBlocks = false)
    {
        var text = new StringBuilder();
        Append(element);
        return PlainText.ToLine(text.ToString());

        void Append(IElement parent)
        {
            var nodes = parent.ChildNodes;
            for (var at = 0; at < nodes.Length; at++)
            {
                ReadingBudget.CountStep();
                var node = nodes[at];
                if (node is IText words)
                    text.Append(words.Data);
                else if (
                    node is IElement
                    {
                        LocalName: not ("script" or "style" or "template" or "noscript" or "svg" or "rt" or "rp")
                    } inner
                )
                {
                    var space = separatesBlocks && BlockTags.Contains(inner.NodeName) ? " " : "";
                    text.Append(space);
                    Append(inner);
                    text.Append(space);
                }
            }
        }
    }

    /// <summary>
    /// All text of an element as one line, or null if it is longer than the limit. It stops reading at the limit,
    /// because nested elements with the same name may each contain the whole page.
    /// </summary>
    public static string? ExtractShortText(IElement element, int limit)
    {
        var text = new StringBuilder();
        return Append(element) && PlainText.ToLine(text.ToString()) is { } line && line.Length <= limit ? line : null;

        bool Append(IElement parent)
        {
            foreach (var node in parent.ChildNodes)
            {
                ReadingBudget.CountStep();
                if (node is IText words)
                    text.Append(words.Data);
                if (text.Length > limit * PlainText.MaxRawPerKeptCharacter || node is IElement inner && !Append(inner))
                    return false;
            }
            return true;
        }
    }

    /// <summary>Converts a paragraph of plain text to HTML.</summary>
    public static string ToParagraph(string text) => $"<p>{Escape(text)}</p>";

    /// <summary>Converts plain text to HTML: see <see cref="TextParagraphs"/>.</summary>
    public static string TextToHtml(string text) => TextParagraphs.ToHtml(Escape(text));

    /// <summary>Escapes a text for HTML content or an attribute.</summary>
    public static string Escape(string text) =>
        text.AsSpan().IndexOfAny("&<>\"") < 0
            ? text
            : new StringBuilder(text)
                .Replace("&", "&amp;")
                .Replace("<", "&lt;")
                .Replace(">", "&gt;")
                .Replace("\"", "&quot;")
                .ToString();

    // Walks level by level, because finding the next sibling takes linear time.
    private static Problem? FindLimitViolation(IElement root)
    {
        var level = new List<IElement> { root };
        for (var depth = 0; level.Count > 0; depth++)
        {
            if (depth > HtmlLimits.MaxDepth + 50)
                return HtmlLimits.TooDeep;
            var next = new List<IElement>();
            foreach (var element in level)
            {
                var nodes = element.ChildNodes;
                if (nodes.Length > HtmlLimits.MaxChildren)
                    return HtmlLimits.TooWide;
                for (var at = 0; at < nodes.Length; at++)
                    if (nodes[at] is IElement child)
                        next.Add(child);
            }
            level = next;
        }
        return null;
    }

    [GeneratedRegex(@"<(/?[a-zA-Z]|!--)", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Tag();

    // XML closes such an element at once, but HTML leaves it open, and the rest of the text would be lost.
    [GeneratedRegex(
        @"<(iframe|script|style|textarea|title|noembed|xmp)\b[^<>]*/>",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Unclosed();

    [GeneratedRegex(
        @"</?(p|div|br|h[1-6]|li|t[rdh]|d[td]|summary|(fig)?caption|blockquote)\b",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Block();
}
