using Broadsheet.Contracts;
using Broadsheet.Rendering.ReadModel;

namespace Broadsheet.Rendering.Views;

/// <summary>A band of a front page.</summary>
/// <param name="Layout">Its layout.</param>
/// <param name="Section">The section of all its articles; null if they come from several.</param>
/// <param name="Articles">Its articles, the most important first.</param>
internal sealed record Band(BandLayout Layout, Section? Section, IReadOnlyList<Article> Articles)
{
    /// <summary>Whether it opens the page, so that its first picture is loaded at once.</summary>
    public bool IsOpening { get; init; }

    /// <summary>The band continues the one above it and has no heading of its own.</summary>
    public bool IsContinued { get; init; }

    /// <summary>The band continues the top stories with further slots, and has no heading of its own.</summary>
    public bool IsOfSlots { get; init; }

    /// <summary>The bands that stand side by side in <see cref="BandLayout.Columns"/>; else empty.</summary>
    public IReadOnlyList<Band> Columns { get; init; } = [];
}
