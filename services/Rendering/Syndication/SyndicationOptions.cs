using System.ComponentModel.DataAnnotations;

namespace Broadsheet.Rendering.Syndication;

/// <summary>Content of feeds, configured under <c>Syndication</c>.</summary>
public sealed class SyndicationOptions
{
    /// <summary>Feeds contain the full text of articles; otherwise a summary and a link.</summary>
    public bool FullText { get; set; } = true;

    /// <summary>Names of sources, separated by semicolons, whose rights allow only a summary.</summary>
    [Required(AllowEmptyStrings = true)]
    public string SummaryOnly { get; set; } = "";

    /// <summary>
    /// URL of another WebSub hub that notifies subscribers of the feeds instead of the site's own. Ingestion tells
    /// it of changes, so set it there too.
    /// </summary>
    [Url]
    public string? Hub { get; set; }

    /// <summary>
    /// Countries (ISO 3166, two letters, separated by commas) in which TV sets can find the videos. Countries that
    /// Roku's search does not support are omitted there.
    /// </summary>
    [RegularExpression(
        "^[A-Za-z]{2}(, *[A-Za-z]{2})*$",
        ErrorMessage = "it must be country codes of two letters, separated by commas, like “us, gb”."
    )]
    public string TvCountries { get; set; } = "us, gb, ca, au, ie";

    /// <summary>Parental rating of the videos in the USA Parental Rating System.</summary>
    [AllowedValues("NR", "TVY", "TVY7", "TVG", "TVPG", "TV14", "TVMA")]
    public string TvRating { get; set; } = "TVPG";

    /// <summary>
    /// URL of the podcast's cover; by default the site's icon. Directories ask for a square JPEG or PNG of 1,400 to
    /// 3,000 pixels.
    /// </summary>
    [Url]
    public string? PodcastCover
    {
        get;
        set => field = string.IsNullOrWhiteSpace(value) ? null : value;
    }

    /// <summary>
    /// E-mail address of the podcast's owner, to which Spotify sends its verification code. It is public in the feed.
    /// </summary>
    [EmailAddress(ErrorMessage = "it must be an e-mail address.")]
    public string? PodcastEmail
    {
        get;
        set => field = string.IsNullOrWhiteSpace(value) ? null : value;
    }

    /// <summary>Tells directories that the podcast has explicit content.</summary>
    public bool PodcastExplicit { get; set; }

    /// <summary>
    /// Contact for reports of security problems, an e-mail address or a URL. Without it there is no
    /// <c>security.txt</c>.
    /// </summary>
    public string? SecurityContact { get; set; }

    /// <summary>Whether feeds may contain the full text of articles from <paramref name="source"/>.</summary>
    public bool MayCarryWhole(string source) => FullText && !IsSummaryOnly(source);

    /// <summary>Whether the rights of a source allow only summaries outside the site.</summary>
    public bool IsSummaryOnly(string source) =>
        SummaryOnly
            .Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            .Contains(source, StringComparer.OrdinalIgnoreCase);
}
