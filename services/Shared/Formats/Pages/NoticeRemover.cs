using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Text;

namespace Broadsheet.Formats.Pages;

/// <summary>
/// Drops offers, requests for consent and labels within an article, and reports each. A sentence goes for its words
/// only in a box of its own, never as a paragraph among the others.
/// </summary>
/// <remarks>Lengths are characters without white space.</remarks>
internal static partial class NoticeRemover
{
    private const int MaxParts = 6_000;
    private const int MaxSiblings = 60;
    private const int MaxBoxLength = 600;
    private const int MaxCreditLength = 80;

    // "Story continues below advertisement"
    private const int MaxLabelLength = 35;

    public static void RemoveNotices(PageNode article)
    {
        var isBelowProse = false;
        foreach (var node in article.SelfAndDescendants().Skip(1).Take(MaxParts).ToList())
        {
            if (
                node.IsDropped
                || node.IsInFigure
                || (node.Element is null ? node.Parent! : node).Role.HasFlag(ElementRole.Caption)
            )
                continue;
            if (IsBox(node, article) && (IsPrompt(node) || HasOnlyNotices(node, isBelowProse)))
                node.DropAndReport("the notice");
            else if (node.Element is null && IsLabel(node))
                node.DropAndReport("the line");
            else
                isBelowProse |= node.Element is null && node.ProseLength > 0;
        }
    }

    // A small part with an element of its own, unlike those that hold the paragraphs beside it.
    private static bool IsBox(PageNode node, PageNode article) =>
        node.Element is not null
        && node.TextLength is > 0 and < MaxBoxLength
        && node.ProseLength < article.ProseLength
        && !node.IsEmbeddedPost
        && (
            node.TagName is "div" or "section" or "aside" or "form" or "footer"
            || node.TagName.Contains('-')
            || node.TagName == "p"
                && (
                    node.Role.HasFlag(ElementRole.Paywall)
                    || node.ProseLength == 0 && node.Element.ClassName is not null
                )
        )
        && (node.Role & (ElementRole.Body | ElementRole.Lead)) == 0
        && !node.Parent!.Children.Take(MaxSiblings)
            .Any(sibling => sibling.IsLike(node) && sibling.ProseLength > 0 && sibling.TextLength != node.TextLength);

    // A box that waits for the reader's answer: a switch, a sign-up form, a frame that is not loaded, or an offer.
    private static bool IsPrompt(PageNode box)
    {
        if (box.Element!.QuerySelector("figure, table, pre, blockquote, h1") is not null)
            return false;
        var prose = box.Runs.Where(run => run.ProseLength > 0).ToList();
        var hasButton = box.Element.QuerySelector("button, input, [role='button']") is not null;
        return prose.Count > 0
                && box.Element.QuerySelectorAll("input[type='checkbox'], [role='switch']") is [var toggle]
                && toggle.Closest("li") is null
            || hasButton && box.Element.QuerySelector("iframe:not([src]), input[type='email']") is not null
            || hasButton && prose is [var first, ..] && AccessNotice.IsBox(first.Line)
            || box.Role.HasFlag(ElementRole.Paywall)
                && box.TagName != "p"
                && prose.Count <= 1
                && (hasButton || box.Runs.Any(run => run.LinkDensity >= 1));
    }

    // The opening paragraph often has an element of its own too.
    private static bool HasOnlyNotices(PageNode box, bool isBelowProse) =>
        box.ProseLength == 0
            ? box.Runs.Any(run => AccessNotice.IsBox(run.Line)) || box.TagName != "p" && box.Runs.All(IsNotice)
            : isBelowProse && box.Runs.Where(run => run.ProseLength > 0).All(IsNotice);

    private static bool IsNotice(PageNode run) => AccessNotice.IsBox(run.Line) || IsBoilerplate(run);

    private static bool IsBoilerplate(PageNode run) =>
        BoilerplateClassifier.Classify(run.Line, inBody: true)
            is not (BoilerplateClassifier.LineKind.None or BoilerplateClassifier.LineKind.LinkBoxHeading);

    // A line that is no sentence: "Advertisement", "Read more:" with a link, "Photo: Northlight".
    private static bool IsLabel(PageNode run) =>
        run.ProseLength == 0
        && run.Parent!.TagName is not ("li" or "td" or "th" or "dt" or "dd" or "pre" or "blockquote")
        && !BoilerplateClassifier.IsSentenceEnd(run.Line)
        && (
            (run.LinkCount > 0 || run.TextLength < MaxLabelLength && !run.Parent.IsHeading) && IsBoilerplate(run)
            || run.TextLength < MaxCreditLength
                && PictureCreditParser.ParseCreditLine(run.Line) is not null
                && Credit().IsMatch(run.Line)
        );

    // A name alone is no credit here, since a paragraph may be only a name.
    [GeneratedRegex(@"^\W*(?:©|\(c\)|[\p{L} -]{3,25}\s?[:：])", RegexOptions.IgnoreCase, RegexTimeout.Milliseconds)]
    private static partial Regex Credit();
}
