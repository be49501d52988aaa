namespace Broadsheet.Rendering.Models;

/// <summary>The publication and its navigation.</summary>
internal sealed record SiteModel
{
    /// <summary>Its name in this edition.</summary>
    public required string Name { get; init; }

    /// <summary><c>long</c> or <c>longest</c> if the name needs smaller type to fit a phone.</summary>
    public string? NameLength { get; init; }

    /// <summary>One sentence about it.</summary>
    public string? Description { get; init; }

    /// <summary>The edition's home page.</summary>
    public required string Url { get; init; }

    /// <summary>The edition's logo, or else the site's. A dark-only theme gets <c>dark_logo</c> if it exists.</summary>
    public ImageModel? Logo { get; init; }

    /// <summary>The logo for dark backgrounds; nil in an edition that has a logo of its own.</summary>
    public ImageModel? DarkLogo { get; init; }

    /// <summary><c>light</c> or <c>dark</c>, or <c>auto</c> if the reader's device chooses.</summary>
    public string ColourScheme { get; init; } = "auto";

    /// <summary>The edition's language, such as <c>fa</c>.</summary>
    public required string Language { get; init; }

    /// <summary>The name of that language, in itself.</summary>
    public required string LanguageName { get; init; }

    /// <summary>The attributes <c>lang</c> and <c>dir</c> of that language.</summary>
    public SafeHtml Lang { get; init; }

    /// <summary>The sections of the navigation.</summary>
    public IReadOnlyList<LinkModel> Sections { get; init; } = [];

    /// <summary>The same, with those for which the navigation has no room. Unlisted ones are in neither.</summary>
    public IReadOnlyList<LinkModel> AllSections { get; init; } = [];

    /// <summary>The menu links from the settings.</summary>
    public IReadOnlyList<LinkModel> Menu { get; init; } = [];

    /// <summary>This page in the other editions, or their home pages.</summary>
    public IReadOnlyList<LinkModel> Editions { get; init; } = [];

    /// <summary>The edition's live channels, Donate and Account, if the site has them.</summary>
    public IReadOnlyList<LinkModel> ReaderLinks { get; init; } = [];

    /// <summary>
    /// A link to the paid memberships, or else to the edition's newsletters. Nil without either, and on account pages.
    /// </summary>
    public LinkModel? Subscribe { get; init; }

    /// <summary>The publication's profiles on other sites, such as social networks.</summary>
    public IReadOnlyList<LinkModel> Profiles { get; init; } = [];

    /// <summary>Latest, topics, authors, search, corrections, saved articles, the feed and other editions.</summary>
    public IReadOnlyList<LinkModel> IndexLinks { get; init; } = [];

    /// <summary>The static pages, the footer links from the settings, and the legal links.</summary>
    public IReadOnlyList<LinkModel> FooterLinks { get; init; } = [];

    /// <summary>The description, the footer text, the postal address and the copyright notice.</summary>
    public IReadOnlyList<LabelModel> SmallPrint { get; init; } = [];

    /// <summary>The search page. Its form field is <c>q</c>.</summary>
    public required string SearchUrl { get; init; }

    /// <summary>The list of the latest stories.</summary>
    public required string LatestUrl { get; init; }

    /// <summary>The list of the most read stories. It exists only while there are some.</summary>
    public required string MostReadUrl { get; init; }
}
