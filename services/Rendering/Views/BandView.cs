using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site;

namespace Broadsheet.Rendering.Views;

/// <summary>A band of a front page: its heading and its articles.</summary>
internal static class BandView
{
    private const int ThumbnailsOfGallery = 4;

    private static readonly CardStyle InThree = CardStyle.Equal with { Picture = PicturePlacement.Third };
    private static readonly CardStyle LargeOfThree = CardStyle.Large with { Picture = PicturePlacement.TwoThirds };
    private static readonly CardStyle OfOpinion = new(
        CardParts.Author | CardParts.Standfirst,
        PicturePlacement.Card,
        "view"
    );

    /// <summary>Renders a band.</summary>
    public static SafeHtml Render(Band band, PageContext context)
    {
        if (band.Columns.Count > 0)
        {
            var columns = band.Columns.Select(column => Render(column, context));
            return SafeHtml.Format($"<div class=\"columns n{band.Columns.Count}\">\n{columns}</div>\n");
        }
        var section = band.Section;
        return SafeHtml.Format(
            $"""
            <section class="block{(band.Layout is BandLayout.Strip or BandLayout.Gallery ? " dark" : "")}{(band.IsContinued ? " continued" : "")}{(
                section is null ? "" : " " + context.Publication.ColourClassOf(section.Address)
            )}">{Heading(band, context)}
            {Cards(band, context)}
            </section>

            """
        );
    }

    /// <summary>The band's articles, in its layout.</summary>
    public static SafeHtml Cards(Band band, PageContext context)
    {
        var count = band.Articles.Count;
        // The stylesheet has rules for up to five articles, and for all longer lists.
        var style = band.Layout switch
        {
            BandLayout.Mirrored => "feature mirrored",
            BandLayout.Columns => "column",
            var layout => layout.ToString().ToLowerInvariant(),
        };
        return SafeHtml.Format(
            $"<div class=\"cards {style} n{Math.Min(count, 6).ToString(CultureInfo.InvariantCulture)}\">\n{band.Articles.Select((article, place) => CardView.Render(article, context, StyleFor(band, place), band.Layout == BandLayout.Gallery ? Thumbnails(article) : SafeHtml.None))}</div>"
        );
    }

    // The pictures after the first. Their descriptions are on the gallery's own page, to which the whole card leads.
    private static SafeHtml Thumbnails(Article article)
    {
        var pictures = article
            .Pictures.Where(PictureView.HasOwnCopy)
            .Skip(1)
            .Take(ThumbnailsOfGallery)
            .Select(picture => PictureView.Render(picture, PicturePlacement.Card, alt: ""));
        return SafeHtml.Format($"<div class=\"thumbs\">{pictures}</div>\n");
    }

    private static CardStyle StyleFor(Band band, int place)
    {
        var style = SelectStyle(band, place);
        return band.IsOpening && place == 0 ? style with { Picture = style.Picture with { IsFirst = true } } : style;
    }

    private static CardStyle SelectStyle(Band band, int place) =>
        (band.Layout, band.Articles.Count) switch
        {
            (BandLayout.Feature or BandLayout.Mirrored, 3) => place == 0 ? LargeOfThree : InThree,
            (BandLayout.Feature or BandLayout.Mirrored, _) => place == 0 ? CardStyle.Large : CardStyle.Small,
            (BandLayout.Opinion, _) => OfOpinion,
            (BandLayout.Lines, _) => CardStyle.Line,
            (BandLayout.Columns, _) => place == 0 ? CardStyle.Equal : CardStyle.Brief,
            (BandLayout.Gallery, _) => CardStyle.Large,
            (BandLayout.Row, 1) => CardStyle.Large with { Class = null },
            (_, 3) => WithSection(InThree, band),
            _ => WithSection(CardStyle.Equal, band),
        };

    // Without a common section each article names its own.
    private static CardStyle WithSection(CardStyle style, Band band) =>
        band.Section is null && band.Layout == BandLayout.Row
            ? style with
            {
                Parts = style.Parts | CardParts.Section,
            }
            : style;

    private static SafeHtml Heading(Band band, PageContext context)
    {
        var strings = context.Strings;
        if (band.Section is { } section)
            return SafeHtml.Format(
                $"<h2{PageLayout.LangAttributes(context.Publication.LanguageOf(section), strings)}><a href=\"/{SectionAddresses.Encode(section.Address)}\">{context.Publication.NameOf(section)}</a></h2>"
            );
        return band.Layout switch
        {
            BandLayout.Opinion => SafeHtml.Format($"<h2>{strings.Opinion}</h2>"),
            BandLayout.Strip or BandLayout.Gallery => SafeHtml.Format($"<h2>{strings.Watch}</h2>"),
            _ when band.IsContinued || band.IsOfSlots => SafeHtml.None,
            _ => SafeHtml.Format(
                $"<h2><a href=\"{context.GetPath(ReservedPaths.Latest)}\">{strings.MoreNews}</a></h2>"
            ),
        };
    }
}
