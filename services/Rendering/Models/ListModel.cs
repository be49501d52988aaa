namespace Broadsheet.Rendering.Models;

/// <summary>A page of a list.</summary>
internal sealed record ListModel
{
    /// <summary>Its name.</summary>
    public required string Title { get; init; }

    /// <summary>The attributes <c>lang</c> and <c>dir</c>, if its language differs from the text around it.</summary>
    public SafeHtml Lang { get; init; }

    /// <summary>The word for “Topic” or “Author”.</summary>
    public string? Kicker { get; init; }

    /// <summary>The sections or periods that contain it.</summary>
    public IReadOnlyList<LinkModel> Parents { get; init; } = [];

    /// <summary>The attributes <c>lang</c> and <c>dir</c> of their names, where needed.</summary>
    public SafeHtml ParentsLang { get; init; }

    /// <summary>The editors' description.</summary>
    public LabelModel? Description { get; init; }

    /// <summary>The author, if the site has a profile.</summary>
    public AuthorModel? Author { get; init; }

    /// <summary>Subsections, months, days, or lists with a similar name.</summary>
    public IReadOnlyList<LinkModel> Links { get; init; } = [];

    /// <summary>A name for those links, for screen readers.</summary>
    public string? LinksLabel { get; init; }

    /// <summary>Such as “Page 3”; nil on the first page.</summary>
    public string? PageName { get; init; }

    /// <summary>
    /// The sponsor and an introduction, or the directory of topics, authors or corrections. Required.
    /// </summary>
    public SafeHtml Content { get; init; }

    /// <summary>All stories of this page, in the editors' order.</summary>
    public IReadOnlyList<CardModel> Cards { get; init; } = [];

    /// <summary>The first of these, as the built-in design features them.</summary>
    public IReadOnlyList<BandModel> Opening { get; init; } = [];

    /// <summary>The others, by day if the days have several.</summary>
    public IReadOnlyList<BandModel> Days { get; init; } = [];

    /// <summary>Whether it lists the most read. It then has only <c>cards</c>.</summary>
    public bool IsRanking { get; init; }

    /// <summary>Links to newer and older pages. Required.</summary>
    public SafeHtml Pagination { get; init; }

    /// <summary>The editors' blocks, for below <c>opening</c>. Their stories are not in <c>cards</c>.</summary>
    public IReadOnlyList<BandModel> Blocks { get; init; } = [];

    /// <summary>
    /// <c>section</c>, <c>topic</c>, <c>author</c>, <c>latest</c>, <c>archive</c>, <c>most_read</c>,
    /// <c>corrections</c> or <c>directory</c>.
    /// </summary>
    public required string Kind { get; init; }

    /// <summary>The picture of a section or topic, in 16:9.</summary>
    public ImageModel? Picture { get; init; }

    /// <summary>As on a home page. Its stories are not in <c>cards</c>.</summary>
    public SplashModel? Splash { get; init; }
}
