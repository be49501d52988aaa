using System.Globalization;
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

    /// <summary>Originals whose recording is public. See <see cref="OriginalStore"/>.</summary>
    public static readonly DocumentSchema<StoredRecording> RetainedSchema = new("retainedOriginals", [ByFile])
    {
        Holds = HeldData.Picture,
        IsBackedUp = false,
    };

    /// <summary>Time from which an original's lifetime counts; null for other files.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>The id of a derived file. Each repeated conversion has a higher revision, and so new URLs.</summary>
    public static string GetKey(string id, string name, int revision) =>
        revision == 0 ? $"{id}.{name}" : $"{id}.{name}-{revision}";

    public int GetRevision() => Id.Split('-') is [_, var number] ? int.Parse(number, CultureInfo.InvariantCulture) : 0;

    public bool IsLight() => Id == GetKey(Facts.Id, Light, GetRevision());

    /// <summary>Whether the Transcoder has made it.</summary>
    public bool IsConverted() => Id != Facts.Id || Facts.IsPending == false;

    /// <summary>Its path on the site.</summary>
    public string GetPath() =>
        Id == Facts.Id ? Facts.Url : $"/media/{Facts.Id}/{Id[(Facts.Id.Length + 1)..]}{Path.GetExtension(Facts.Url)}";

    /// <summary>The file with a note of the parts that were blanked in it.</summary>
    public StoredRecording AddOmissions(IReadOnlyList<Omission> removed)
    {
        var all = (Facts.Omissions ?? []).Union(removed).ToList();
        return this with { Facts = Facts with { Omissions = all is [] ? null : all } };
    }
}
