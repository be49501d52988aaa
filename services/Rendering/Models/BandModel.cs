namespace Broadsheet.Rendering.Models;

/// <summary>A group of stories, such as those of a section or a day.</summary>
internal sealed record BandModel
{
    /// <summary>Its heading. A band that continues another has none.</summary>
    public LinkModel? Title { get; init; }

    /// <summary>
    /// The built-in arrangement: <c>feature</c>, <c>mirrored</c>, <c>row</c>, <c>lines</c>, <c>columns</c>,
    /// <c>opinion</c>, <c>strip</c> or <c>gallery</c>. A block has one of the theme's layouts.
    /// </summary>
    public required string Layout { get; init; }

    /// <summary>Whether it follows the band above without a rule.</summary>
    public bool IsContinued { get; init; }

    /// <summary>Its stories, the most important first.</summary>
    public IReadOnlyList<CardModel> Cards { get; init; } = [];

    /// <summary>Small bands that stand side by side. They have the same stories as <c>cards</c>.</summary>
    public IReadOnlyList<BandModel> Columns { get; init; } = [];

    /// <summary>In a block without stories: the sign-up form, a live channel, the sponsor or a table. Required.</summary>
    public SafeHtml Content { get; init; }

    internal bool IsTable { get; init; }
}
