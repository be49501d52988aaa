namespace Broadsheet.Clients.Ingestion;

/// <summary>A page of the media library.</summary>
/// <param name="Items">The files, the newest first.</param>
/// <param name="Next">The parameter <c>after</c> of the next page; absent on the last one.</param>
public sealed record MediaListPage(IReadOnlyList<MediaItem> Items, string? Next);
