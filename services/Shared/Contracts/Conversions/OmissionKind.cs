using System.Text.Json.Serialization;

namespace Broadsheet.Contracts;

/// <summary>The part of an uploaded file that readers do not get.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<OmissionKind>))]
public enum OmissionKind
{
    /// <summary>Content of a kind that the site does not know.</summary>
    Unknown,

    /// <summary>A sound track that waits for an editor's choice.</summary>
    OtherSound,

    /// <summary>A sound track that is silent throughout.</summary>
    SilentSound,

    /// <summary>A further video track.</summary>
    OtherVideo,

    /// <summary>Embedded subtitles, which need an editor's approval.</summary>
    Subtitles,

    /// <summary>
    /// Embedded subtitles that cannot become a caption track: pictures, broadcast captions, empty ones, or those beyond
    /// 4 MB for all tracks.
    /// </summary>
    UnreadSubtitles,

    /// <summary>A track of positions, time codes or other data.</summary>
    Data,

    /// <summary>Chapters that begin after the end, or together with another.</summary>
    Chapters,

    /// <summary>A cover, the pictures of chapters, or an attached file.</summary>
    Attachment,

    /// <summary>The title, the author and similar tags.</summary>
    Tags,

    /// <summary>The motion of an animation that exceeds the limits.</summary>
    LargeAnimation,

    /// <summary>
    /// The motion of an animation that is not kept for another reason, such as that of a PNG, an AVIF or a damaged
    /// file.
    /// </summary>
    Animation,

    /// <summary>The pictures of a file besides its main one.</summary>
    FurtherPictures,

    /// <summary>The short video that a phone has saved within a photo.</summary>
    MotionPhoto,

    /// <summary>The last frames of an incomplete GIF.</summary>
    CutShort,
}
