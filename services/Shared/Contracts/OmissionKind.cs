using System.Text.Json.Serialization;

namespace Broadsheet.Contracts;

/// <summary>The part of a file that an <see cref="Omission"/> names.</summary>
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

    /// <summary>Embedded subtitles that cannot become a caption track.</summary>
    UnreadSubtitles,

    /// <summary>A track of positions, time codes or other data.</summary>
    Data,

    /// <summary>Chapters that the result lacks.</summary>
    Chapters,

    /// <summary>A cover, the pictures of chapters, or an attached file.</summary>
    Attachment,

    /// <summary>The title, the author and similar tags.</summary>
    Tags,

    /// <summary>The motion of an animation that exceeds the limits.</summary>
    LargeAnimation,

    /// <summary>The motion of an animation that is not kept for another reason, such as its format.</summary>
    Animation,

    /// <summary>The pictures of a file besides its main one.</summary>
    FurtherPictures,

    /// <summary>The short video that a phone has saved within a photo.</summary>
    MotionPhoto,

    /// <summary>The last frames of an animation whose file is incomplete.</summary>
    CutShort,
}
