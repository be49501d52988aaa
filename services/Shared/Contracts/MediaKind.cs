using System.Text.Json.Serialization;

namespace Broadsheet.Contracts;

/// <summary>Kinds of files in the media library.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<MediaKind>))]
public enum MediaKind
{
    /// <summary>A picture.</summary>
    Picture,

    /// <summary>A video file.</summary>
    Video,

    /// <summary>A sound file.</summary>
    Audio,

    /// <summary>A PDF or office document.</summary>
    Document,
}
