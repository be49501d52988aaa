namespace Broadsheet.Publication.Pages;

/// <summary>The request to merge a static page into another.</summary>
/// <param name="Into">Id of the page that stays.</param>
internal sealed record PageMerge(string? Into);
