using Broadsheet.Storage.Recordings.Conversions;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Storage.Recordings;

/// <summary>The collections that know of a recording.</summary>
/// <param name="Published">The files that readers get, and documents.</param>
/// <param name="Originals">
/// Uploads that wait for their conversion. They are apart, because each removal makes a backup reread the collection.
/// </param>
/// <param name="Conversions">The work on each recording.</param>
/// <param name="Retained">Originals that are kept for a while, and are in no backup.</param>
/// <param name="Subtitles">The subtitles that were read from originals.</param>
internal sealed record RecordingCollections(
    DocumentCollection<StoredRecording> Published,
    DocumentCollection<StoredRecording> Originals,
    DocumentCollection<Conversion> Conversions,
    DocumentCollection<StoredRecording> Retained,
    DocumentCollection<EmbeddedSubtitles> Subtitles
)
{
    /// <summary>The public files of a recording; null if it has none at its own URL.</summary>
    public async Task<PublishedFiles?> FindPublishedAsync(string id, CancellationToken cancellation) =>
        Group(id, await ListPublishedAsync(id, cancellation));

    /// <summary>The same for several recordings, by their ids.</summary>
    public async Task<Dictionary<string, PublishedFiles>> FindAllPublishedAsync(
        IReadOnlyList<string> ids,
        CancellationToken cancellation
    )
    {
        var found = new Dictionary<string, PublishedFiles>();
        foreach (
            var files in (await Published.ListByPrefixAsync(ids, cancellation)).GroupBy(file => file.Id.Split('.')[0])
        )
            if (Group(files.Key, [.. files]) is { } published)
                found[files.Key] = published;
        return found;
    }

    /// <summary>The public files of a recording in the order of their ids. The slash follows the dot.</summary>
    public Task<IReadOnlyList<StoredRecording>> ListPublishedAsync(string id, CancellationToken cancellation) =>
        Published.ListAsync(
            new(StoredRecording.ById.AtLeast(id), StoredRecording.ById.LessThan(id + "/")),
            cancellation
        );

    // An earlier release erases a recording without its copies.
    private static PublishedFiles? Group(string id, IReadOnlyList<StoredRecording> files) =>
        files is [var first, ..] && first.Id == id ? new(first, [.. files.Skip(1)]) : null;
}
