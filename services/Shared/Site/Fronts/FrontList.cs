namespace Broadsheet.Site.Fronts;

/// <summary>The fronts of the site: for each edition its home page, then its sections.</summary>
/// <param name="Fronts">One entry for each front, without its slots.</param>
public sealed record FrontList(IReadOnlyList<ListedFront> Fronts)
{
    /// <summary>Rendering's internal endpoint that lists the pages.</summary>
    public const string RenderPath = "/render/fronts";
}
