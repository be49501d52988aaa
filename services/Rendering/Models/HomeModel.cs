namespace Broadsheet.Rendering.Models;

/// <summary>A home page. To show each story once, use <c>top</c> and <c>more</c>.</summary>
internal sealed record HomeModel
{
    /// <summary>Today's date.</summary>
    public required string Today { get; init; }

    /// <summary>
    /// The top stories in the editors' order, the lead first. Show them all to honour a curated front.
    /// </summary>
    public IReadOnlyList<CardModel> Top { get; init; } = [];

    /// <summary>All other stories of the page, the newest first.</summary>
    public IReadOnlyList<CardModel> More { get; init; } = [];

    /// <summary>Whether there are fewer than 14 stories. All are then in <c>top</c>.</summary>
    public bool IsSmall { get; init; }

    /// <summary>The part of <c>top</c> that the built-in design sets beside the lead.</summary>
    public IReadOnlyList<CardModel> Beside { get; init; } = [];

    /// <summary>The rest of <c>top</c>, in rows.</summary>
    public IReadOnlyList<BandModel> Rows { get; init; } = [];

    /// <summary>Further articles about the lead's story.</summary>
    public IReadOnlyList<CardModel> SameStory { get; init; } = [];

    /// <summary>The newest stories by day; on an automatic page with the top ones. Today has no title.</summary>
    public IReadOnlyList<BandModel> Latest { get; init; } = [];

    /// <summary>
    /// The stories that are in none of <c>top</c>, <c>same_story</c> and <c>latest</c>, mostly by section.
    /// </summary>
    public IReadOnlyList<BandModel> Bands { get; init; } = [];

    /// <summary>Up to ten headlines.</summary>
    public IReadOnlyList<LinkModel> MostRead { get; init; } = [];

    /// <summary>A sponsor's advertisement with its label. Required.</summary>
    public SafeHtml Sponsor { get; init; }

    /// <summary>
    /// The editors' blocks, which belong below <c>top</c>. Blocks of stories take the place of <c>more</c>,
    /// <c>bands</c>, <c>same_story</c> and <c>most_read</c>, which are then empty.
    /// </summary>
    public IReadOnlyList<BandModel> Blocks { get; init; } = [];

    /// <summary>
    /// The lead in the editors' shape, which belongs above all else. Its stories are in no other field, and all of
    /// <c>top</c> is then in <c>rows</c>. It is always nil in a theme that never names it.
    /// </summary>
    public SplashModel? Splash { get; init; }

    // Blocks are filled after the top, and take some of the latest stories.
    internal Func<IReadOnlySet<string>, IReadOnlyList<BandModel>>? ListLatestWithout { get; init; }
}
