using System.Text.RegularExpressions;
using AngleSharp.Dom;
using Broadsheet.Contracts;
using Broadsheet.Text.Html;

namespace Broadsheet.Ingestion.Policy;

/// <summary>The paragraphs and lines of a body.</summary>
internal static partial class TextBlocks
{
    private const string Blocks = "p, div, h1, h2, h3";

    /// <summary>The blocks that have text and nothing else in them, with their text.</summary>
    public static IEnumerable<(IElement Block, string Text)> Find(IElement body) =>
        from block in body.QuerySelectorAll(Blocks)
        where block.ChildElementCount == 0 || block.QuerySelector(Blocks + ", img, table, ul, ol, iframe") is null
        let text = HtmlCleaner.ExtractText(block)
        where text is not null
        select (block, text);

    /// <summary>The lines of HTML or plain text, markup included. This needs no tree, so it suits every item.</summary>
    public static IEnumerable<string> SplitLines(string? body) =>
        body is null ? []
        : body.Contains('<') ? LineEnd().Split(body)
        : body.Split('\n');

    [GeneratedRegex(
        @"</(?:p|div|li|td|h[1-6])>|<br\b[^<>]{0,99}>|<p>",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex LineEnd();
}
