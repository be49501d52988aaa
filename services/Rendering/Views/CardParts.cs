namespace Broadsheet.Rendering.Views;

/// <summary>The parts that a card shows besides the headline.</summary>
[Flags]
internal enum CardParts
{
    Headline = 0,
    Section = 1,
    Standfirst = 2,
    Picture = 4,

    /// <summary>The standfirst, if the article has no picture: it takes the picture's room.</summary>
    StandfirstWithoutPicture = 8,

    /// <summary>The time of day instead of an age, because the day stands above the list.</summary>
    Clock = 16,

    /// <summary>Author and portrait, as opinion pieces have them.</summary>
    Author = 32,

    /// <summary>The day instead of an age, however old the article is.</summary>
    Day = 64,

    /// <summary>The section beside the time, where the headline has no line above it.</summary>
    SectionBeside = 128,

    /// <summary>The authors, beside the time.</summary>
    Byline = 256,

    All = Section | Standfirst | Picture,
}
