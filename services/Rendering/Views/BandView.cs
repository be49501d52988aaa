using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site.Urls;

namespace Broadsheet.Rendering.Views;

/// <summary>A band of a front page: its heading and its articles.</summary>
internal static class BandView
{
    private const int ThumbnailsOfGallery = 4;

    private static readonly CardStyle InTwo = CardStyle.Equal with { Picture = PicturePlacement.Half };
    private static readonly CardStyle InThree = CardStyle.Equal with { Picture = PicturePlacement.Third };
    private static readonly CardStyle LargeOfThree = CardStyle.Large with { Picture = PicturePlacement.TwoThirds };
    private static readonly CardStyle OfOpinion = new(
        CardParts.Author | CardParts.Standfirst,
        PicturePlacement.Card,
        "view"
    );

    public static BandModel Create(Band band, PageContext context)
    {
        var columns = band.Columns.Select(column => Create(column, context)).ToList();
        var cards = columns is []
            ? band.Articles.Select((_, place) => CreateCard(band, place, context))
            : columns.SelectMany(column => column.Cards);
        return new()
        {
            Title = FindTitle(band, context),
            Layout = band.Layout.ToString().ToLowerInvariant(),
            IsContinued = band.IsContinued,
            Cards = [.. cards],
            Columns = columns,
        };
    }

    /// <summary>Cards in rows, below the name of their day if there is one.</summary>
    public static BandModel CreateDay(string? day, IReadOnlyList<CardModel> cards) =>
        new()
        {
            Title = day is null ? null : LinkView.Create(day, null),
            Layout = "lines",
            Cards = cards,
        };

    private static CardModel CreateCard(Band band, int place, PageContext context)
    {
        var article = band.Articles[place];
        var card = CardView.Create(article, context, StyleFor(band, place));
        if (band.Layout != BandLayout.Gallery)
            return card;
        var pictures = article.Pictures.Where(PictureView.HasOwnCopy).Skip(1).Take(ThumbnailsOfGallery);
        return card with { Thumbnails = [.. pictures.Select(picture => new PictureModel(picture))] };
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
            (BandLayout.Feature or BandLayout.Mirrored, 2) when place == 1 => InTwo,
            (BandLayout.Feature or BandLayout.Mirrored, _) => place == 0 ? CardStyle.Large : CardStyle.Small,
            (BandLayout.Opinion, _) => OfOpinion,
            (BandLayout.Lines, _) => CardStyle.Line,
            (BandLayout.Columns, _) => place == 0 ? CardStyle.Equal : CardStyle.Brief,
            (BandLayout.Gallery, _) => CardStyle.Large,
            (BandLayout.Row, 1) => CardStyle.Large with { Class = null },
            (BandLayout.Strip, 1) => CardStyle.Large with { Class = null },
            (BandLayout.Strip, 2) => InTwo,
            (_, 3 or 6 or 9) => WithSection(InThree, band),
            (_, 7 or 11) when place < 3 => WithSection(InThree, band),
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

    private static LinkModel? FindTitle(Band band, PageContext context) =>
        band switch
        {
            { Section: { } section } => LinkView.ForSection(section, context, context.Strings),
            { Layout: BandLayout.Opinion } => LinkView.Create(context.Strings.Opinion, null),
            { Layout: BandLayout.Strip or BandLayout.Gallery } => LinkView.Create(context.Strings.Watch, null),
            { IsContinued: true } or { IsOfSlots: true } => null,
            _ => LinkView.Create(context.Strings.MoreNews, context.GetPath(ReservedPaths.Latest)),
        };
}
