namespace Broadsheet.Site.Fronts;

/// <summary>An article as a front shows it.</summary>
/// <param name="ArticleId">Names the article in <c>/api/articles/{id}</c>.</param>
/// <param name="Headline">The article's headline, not that of its slot.</param>
/// <param name="Section">Names of its section, the outermost first.</param>
/// <param name="Published">Time of its first publication.</param>
/// <param name="Origin">
/// The reason for its place: <c>slot</c> if a slot pins it, <c>pin</c> if the article itself is pinned, or
/// <c>automatic</c>.
/// </param>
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

    /// <summary>Index of its slot, from 0; absent above and below the slots.</summary>
    public int? Slot { get; init; }

    /// <summary>True if its slot's own headline has given way to the article's; otherwise absent.</summary>
    public bool? IsHeadlineOutdated { get; init; }

    /// <summary>Media id of the picture that is shown: the slot's, else the article's.</summary>
    public string? PictureId { get; init; }

    /// <summary>True if a note retracts the article; otherwise absent.</summary>
    public bool? IsRetracted { get; init; }
}
