namespace Broadsheet.Contracts;

/// <summary>A killed picture, and the ids of the articles from which it was removed.</summary>
public sealed record PictureKillReport(string Id, IReadOnlyList<string> Articles);
