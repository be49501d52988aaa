namespace Broadsheet.Contracts;

/// <summary>A killed picture, and the ids of the articles from which it was removed.</summary>
/// <param name="Id">The id that the picture had in the media library.</param>
/// <param name="Articles">Ids of the articles from which it was removed.</param>
public sealed record PictureKillReport(string Id, IReadOnlyList<string> Articles);
