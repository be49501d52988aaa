using Broadsheet.Rendering.Layout;

namespace Broadsheet.Rendering.Models;

/// <summary>The parts of <c>theme.json</c>.</summary>
internal sealed record ThemeModel
{
    /// <summary>The values of its settings: text, a number, true or false, or an image. An empty one is nil.</summary>
    public required Dictionary<string, object?> Settings { get; init; }

    /// <summary>Its own interface text, in the page's language.</summary>
    public required Dictionary<string, string> Text { get; init; }

    /// <summary>Its declared lists, each a band. One without stories on this page is nil.</summary>
    public Dictionary<string, BandModel> Lists { get; init; } = [];

    internal LocalDates? Dates { get; init; }
}
