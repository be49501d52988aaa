using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Storage.Recordings;

/// <summary>A complete recording, and the place of its chunks.</summary>
/// <param name="Id">Id of the recording.</param>
/// <param name="Facts">Its facts.</param>
/// <param name="File">Name of its chunks. It is random, because the id is known only after the last byte.</param>
/// <param name="IsInS3">Whether the chunks are in S3 instead of the site's own store.</param>
internal sealed record StoredRecording(string Id, Recording Facts, string File, bool IsInS3)
    : ExtensibleRecord,
        IDocument
{
    public static readonly DocumentField<StoredRecording, string> ByFile = new(recording => recording.File);

    public static readonly DocumentSchema<StoredRecording> Schema = new("recordings", [ByFile])
    {
        Holds = HeldData.Picture,
        IsJournaled = true,
    };
}
