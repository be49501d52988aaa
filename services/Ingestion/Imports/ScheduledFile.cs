using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Imports;

/// <summary>A stored media file whose old URLs wait until readers get the article that uses it.</summary>
/// <param name="Url">The URL by which the export refers to it.</param>
/// <param name="MediaId">Its id in the media library.</param>
/// <param name="Path">The path at which this site serves it.</param>
/// <param name="OldUrls">The URLs that shall redirect to that path.</param>
internal sealed record ScheduledFile(string Url, string MediaId, string Path, IReadOnlyList<string> OldUrls)
    : ExtensibleRecord
{
    /// <summary>The URL of its full size at the old site.</summary>
    public string? OriginalUrl { get; init; }
}
