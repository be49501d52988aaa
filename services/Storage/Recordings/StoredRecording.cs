using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Storage.Recordings;

/// <summary>A complete file of a recording, and the place of its chunks.</summary>
/// <param name="Id">Id of the recording. A derived file adds its name to that, see <see cref="GetKey"/>.</param>
/// <param name="Facts">Its facts.</param>
/// <param name="File">Name of its chunks. It is random, because the id is known only after the last byte.</param>
/// <param name="IsInS3">Whether the chunks are in S3 instead of the site's own store.</param>
internal sealed record StoredRecording(string Id, Recording Facts, string File, bool IsInS3)
    : ExtensibleRecord,
        IDocument
{
    /// <summary>The name of the converted file of a recording whose upload is public too.</summary>
    public const string Web = "web";

    /// <summary>The name of the copy for slow connections.</summary>
    public const string Light = "light";

    public static readonly DocumentField<StoredRecording, string> ByFile = new(recording => recording.File);

    public static readonly DocumentSchema<StoredRecording> Schema = new("recordings", [ByFile])
    {
        Holds = HeldData.Picture,
        IsJournaled = true,
    };

    /// <summary>Uploads that wait for their conversion. No route serves them to readers.</summary>
    public static readonly DocumentSchema<StoredRecording> OriginalSchema = new("recordingOriginals", [ByFile])
    {
        Holds = HeldData.Picture,
        IsJournaled = true,
    };

    /// <summary>The id of a derived file.</summary>
    public static string GetKey(string id, string name) => $"{id}.{name}";

    /// <summary>The ids of all public files that a recording may have.</summary>
    public static string[] ListKeys(string id) => [id, GetKey(id, Web), GetKey(id, Light)];

    /// <summary>Its path on the site.</summary>
    public string GetPath() =>
        Id == Facts.Id ? Facts.Url : $"/media/{Facts.Id}/{Id[(Facts.Id.Length + 1)..]}{Path.GetExtension(Facts.Url)}";
}
