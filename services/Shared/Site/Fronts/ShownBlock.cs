namespace Broadsheet.Site.Fronts;

/// <summary>A block as readers would get it now.</summary>
/// <param name="Title">Its heading; absent if it has none.</param>
/// <param name="Count">Its number of stories, or 1 for other content. With 0 the page leaves it out.</param>
public sealed record ShownBlock(string? Title, int Count);
