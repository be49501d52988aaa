using System.Text;
using AngleSharp.Dom;

namespace Broadsheet.Text.Html;

/// <summary>
/// Writes the body from which an article's id is computed. Its output must never change, whatever readers get.
/// </summary>
internal sealed class IdBodyWriter(IElement root, Uri? page, Omissions omissions)
    : HtmlBlockWriter(root, page, omissions, isForId: true)
{
    private readonly HashSet<IElement> figuresWithoutPictures = [];

    protected override bool BreaksLine(INode node) => node.NodeName is "BR" or "DIV" or "P";

    protected override bool HasOwnLines(INode node) => false;

    // Of a figure with pictures, only one caption counts for an article's id. That must never change.
    protected override void WriteFigure(IElement figure)
    {
        ReadingBudget.ThrowIfExceeded();
        var pictures = new StringBuilder();
        var isWrapper = Structure.IsWrapper(figure);
        if (!isWrapper)
        {
            if (!figuresWithoutPictures.Contains(figure))
            {
                foreach (var picture in figure.QuerySelectorAll("img"))
                    Inline.WriteImage(picture, pictures);
                // Otherwise the same unusable pictures would be read again at every level.
                if (pictures.Length == 0)
                    figuresWithoutPictures.UnionWith(figure.QuerySelectorAll("figure"));
            }
            if (pictures.Length == 0)
                foreach (var hidden in figure.QuerySelectorAll("noscript").Take(5).SelectMany(ImageSource.ReadNoScript))
                    Inline.WriteImage(hidden, pictures);
        }
        if (isWrapper || pictures.Length == 0 || figure.QuerySelector("p p") is not null)
        {
            WriteContent(figure, compact: false);
            return;
        }
        Body.Append("<figure>").Append(pictures);
        if ((figure.QuerySelector("figcaption") ?? figure.Children.FirstOrDefault(IsWords)) is { } caption)
            WriteElement("figcaption", HtmlInlineWriter.DirectionAndLanguage(caption), () =>
                WriteContent(caption, compact: true)
            );
        Body.Append("</figure>\n");
        // The picture is the still of a film or a sound.
        if (figure.QuerySelector("video, audio, iframe") is { } medium)
        {
            var link = new StringBuilder();
            Inline.WriteMediumLink(medium, link);
            WriteElement("p", "", () => Body.Append(HtmlInlineWriter.ToTrimmedHtml(link)));
        }

        static bool IsWords(IElement part) => part.NodeName == "P" && part.QuerySelector("img") is null;
    }
}
