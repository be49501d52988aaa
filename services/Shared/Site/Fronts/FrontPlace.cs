namespace Broadsheet.Site.Fronts;

/// <summary>An article as a front shows it.</summary>
/// <param name="ArticleId">Id of the article.</param>
/// <param name="Headline">The article's headline, not that of its slot.</param>
/// <param name="Section">Names of its section, the outermost first.</param>
/// <param name="Published">Time of its first publication.</param>
/// <param name="Origin"><see cref="Pinned"/>, <see cref="Automatic"/> or <see cref="ArticlePin"/>.</param>
public sealed record FrontPlace(
    string ArticleId,
    string Headline,
    IReadOnlyList<string> Section,
    DateTimeOffset Published,
    string Origin
)
{
    /// <summary>A slot pins the article.</summary>
    public const string Pinned = "slot";

    /// <summary>The article is backfill.</summary>
    public const string Automatic = "automatic";

    /// <summary>The article has a pin of its own, which stands above the slots of a home page.</summary>
    public const string ArticlePin = "pin";

    /// <summary>Index of its slot, from 0; null above and below the slots.</summary>
    public int? Slot { get; init; }

    /// <summary>True if its slot's own headline has given way to the article's; otherwise null.</summary>
    public bool? IsHeadlineOutdated { get; init; }

    /// <summary>Media id of the picture that is shown: the slot's, else the article's.</summary>
    public string? PictureId { get; init; }

    /// <summary>True if a note retracts the article; otherwise null.</summary>
    public bool? IsRetracted { get; init; }
}
