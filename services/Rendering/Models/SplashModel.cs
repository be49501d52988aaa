namespace Broadsheet.Rendering.Models;

/// <summary>The lead of a front that editors have given a shape.</summary>
internal sealed record SplashModel
{
    /// <summary><c>banner</c> or <c>package</c>.</summary>
    public required string Shape { get; init; }

    /// <summary>The lead story.</summary>
    public required CardModel Card { get; init; }

    /// <summary>Up to four stories that belong to it.</summary>
    public IReadOnlyList<CardModel> Links { get; init; } = [];

    /// <summary>The front's first block, if that is a table or chart. Its <c>content</c> is required.</summary>
    public BandModel? Block { get; init; }

    internal IEnumerable<CardModel> ListCards() => Links.Prepend(Card);
}
