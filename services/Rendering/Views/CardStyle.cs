namespace Broadsheet.Rendering.Views;

/// <summary>The form of an article in a list.</summary>
/// <param name="Parts">Its parts besides the headline.</param>
/// <param name="Picture">The place of its picture, which determines the size of the file.</param>
/// <param name="Class">Additional CSS class.</param>
internal sealed record CardStyle(CardParts Parts, PicturePlacement Picture, string? Class = null)
{
    /// <summary>The lead story of a front page.</summary>
    public static CardStyle Lead { get; } = new(CardParts.All, PicturePlacement.Front, "lead");

    /// <summary>Beside the lead story.</summary>
    public static CardStyle Beside { get; } =
        new(CardParts.Section | CardParts.Picture | CardParts.StandfirstWithoutPicture, PicturePlacement.Card);

    /// <summary>The large article of a band.</summary>
    public static CardStyle Large { get; } =
        new(CardParts.Picture | CardParts.Standfirst, PicturePlacement.Half, "large");

    /// <summary>An article beside a large one.</summary>
    public static CardStyle Small { get; } =
        new(CardParts.Picture | CardParts.StandfirstWithoutPicture, PicturePlacement.Row, "minor");

    /// <summary>One of three or four equal articles.</summary>
    public static CardStyle Equal { get; } =
        new(CardParts.Picture | CardParts.StandfirstWithoutPicture, PicturePlacement.Card);

    /// <summary>A headline without a picture.</summary>
    public static CardStyle Line { get; } = new(CardParts.Section, PicturePlacement.Card);

    /// <summary>A headline below the first article of its section.</summary>
    public static CardStyle Brief { get; } = new(CardParts.Headline, PicturePlacement.Card);

    /// <summary>A row of a list, with its day and section.</summary>
    public static CardStyle Row { get; } =
        new(CardParts.Picture | CardParts.Standfirst | CardParts.Day | CardParts.SectionBeside, PicturePlacement.Row);
}
