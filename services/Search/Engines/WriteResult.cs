namespace Broadsheet.Search.Engines;

/// <summary>The result of indexing one article.</summary>
/// <param name="Version">The version that the index has now.</param>
/// <param name="IsNew">Whether this write put it there.</param>
/// <param name="Error">The reason why this article cannot be indexed, or null.</param>
internal readonly record struct WriteResult(int Version, bool IsNew, Exception? Error = null);
