using Broadsheet.Storage.Recordings.Conversions;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Storage.Recordings;

/// <summary>The collections that know of a recording.</summary>
/// <param name="Published">The files that readers get, and documents.</param>
/// <param name="Originals">
/// Uploads that wait for their conversion. They are apart, because each removal makes a backup reread the collection.
/// </param>
/// <param name="Conversions">The work on each recording.</param>
internal sealed record RecordingCollections(
    DocumentCollection<StoredRecording> Published,
    DocumentCollection<StoredRecording> Originals,
    DocumentCollection<Conversion> Conversions
);
