namespace Broadsheet.Site.Social;

/// <summary>The parts of an article that anyone may see in a social post, with labels in its language.</summary>
/// <param name="Headline">The headline, or for a withdrawn article the notice that replaces it.</param>
/// <param name="Language">The article's language.</param>
/// <param name="IconPath">The path of the site's icon, a PNG.</param>
public sealed record SocialBrief(string Headline, string Language, string IconPath)
{
    /// <summary>Rendering's endpoint, which takes an article.</summary>
    public const string Path = "/render/social";

    public string? Standfirst { get; init; }

    public string? SponsorLabel { get; init; }

    /// <summary>Its retractions, then its corrections and clarifications, the newest first.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>The ids of its pictures that are behind the paywall.</summary>
    public IReadOnlyList<string> RestrictedPictureIds { get; init; } = [];

    /// <summary>The origins of the mirrors that work.</summary>
    public IReadOnlyList<string> Mirrors { get; init; } = [];

    public string? PictureId { get; init; }

    /// <summary>The path of a JPEG in 16:9, which every network accepts whatever the original's size.</summary>
    public string? PicturePath { get; init; }

    public string? PictureAlt { get; init; }

    /// <summary>Whether a link to the article works already.</summary>
    public bool HasPage { get; init; }
}
