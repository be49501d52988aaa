using AngleSharp.Dom;
using Broadsheet.Contracts;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Pages;

/// <summary>
/// Joins pictures and their captions to figures where the page only marks captions by class names. Otherwise a caption
/// would interrupt the text.
/// </summary>
internal static class FigureBuilder
{
    // Most levels between a caption and the element that also contains its picture.
    private const int MaxLevels = 5;

    // Length limit of a caption, in characters without white space.
    private const int MaxCaptionLength = 500;
    private const int MaxCaptions = 200;

    // Length limit of other text next to the caption, such as a button to enlarge the picture.
    private const int MaxOtherText = 40;

    /// <summary>Builds the figures of an article whose dropped elements were removed.</summary>
    public static void Build(PageNode article)
    {
        foreach (
            var caption in article
                .SelfAndDescendants()
                .Where(node =>
                    node != article
                    && node.Element is not null
                    && node.TagName != "caption"
                    && node.TextLength is > 0 and < MaxCaptionLength
                    && (node.TagName == "figcaption" || node.Role.HasFlag(ElementRole.Caption))
                )
                .Take(MaxCaptions)
                .ToList()
        )
            if (caption.Element!.Closest("figure") is null && FindPictureElement(caption, article) is { } picture)
                Wrap(picture, caption.Element);
    }

    // The picture may be in the same part as its caption, or directly before it among paragraphs.
    private static IElement? FindPictureElement(PageNode caption, PageNode article)
    {
        if (
            caption.Element!.PreviousElementSibling is { } before
            && (before.LocalName == "figure" || IsPictureAlone(before))
        )
            return before;
        if (caption.Element.QuerySelector("img") is not null)
            return null;
        var level = 0;
        for (var part = caption.Parent; part is not null && part != article && level < MaxLevels; part = part.Parent)
        {
            level++;
            if (part.TextLength > caption.TextLength + MaxOtherText)
                return null;
            if (part.Element!.QuerySelector("img") is { } image)
                return image;
        }
        return null;
    }

    /// <summary>
    /// Removes the lead picture from the text, because it is shown above it. A figure stays where it is if it has words
    /// or links that the lead picture's caption and credit lack.
    /// </summary>
    public static void RemoveLeadPicture(IElement body, Picture lead, Uri? address)
    {
        foreach (var image in body.QuerySelectorAll("img").Take(2).ToList())
        {
            if (
                WebAddress.ResolveToText(ImageSource.FindAddress(image), address) is not { } shown
                || !PageMetadata.IsSamePicture(lead.Address!, shown)
            )
                continue;
            if (image.Closest("figure") is not { } figure || !body.Contains(figure))
                image.Remove();
            else if (
                figure.QuerySelectorAll("img").Length == 1
                && figure.QuerySelectorAll("a[href]").All(link => string.IsNullOrWhiteSpace(link.TextContent))
                && PlainText.ToLine(figure.TextContent) is var words
                && (
                    words is null
                    || words.Length < 2 * MaxCaptionLength
                        && PictureCreditParser.SplitCaption(words) == (lead.Caption, lead.Credit)
                )
            )
                figure.Remove();
        }
    }

    private static bool IsPictureAlone(IElement element) =>
        (element.LocalName == "img" || element.QuerySelector("img") is not null)
        && element.TextContent.Length < 2_000
        && string.IsNullOrWhiteSpace(element.TextContent);

    private static void Wrap(IElement picture, IElement caption)
    {
        // A credit follows the caption that has already made the figure.
        if (picture.Closest("figure") is not { } figure)
        {
            figure = picture.Owner!.CreateElement("figure");
            picture.Before(figure);
            figure.Append(picture);
        }
        var words = figure.QuerySelector("figcaption")
            ?? figure.AppendElement(picture.Owner!.CreateElement("figcaption"));
        if (words.HasChildNodes)
            words.Append(picture.Owner!.CreateTextNode(" "));
        words.Append([.. caption.ChildNodes]);
        caption.Remove();
    }
}
