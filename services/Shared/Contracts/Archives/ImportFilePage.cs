namespace Broadsheet.Contracts;

/// <summary>A page of the media files that an import needs.</summary>
/// <param name="Files">The files that were not uploaded yet.</param>
/// <param name="Next">The value of <c>after</c> for the next page; absent on the last one.</param>
public sealed record ImportFilePage(IReadOnlyList<ImportFile> Files, string? Next);
