using System.Text.Json.Serialization;
using Broadsheet.Contracts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>Kinds of files in the media library.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<MediaKind>))]
public enum MediaKind
{
    /// <summary>A photo, graphic or animation, which the site serves in several sizes.</summary>
    Picture,

    /// <summary>An uploaded video, which articles use in <c>videos</c>.</summary>
    Video,

    /// <summary>An uploaded sound file, which articles use in <c>audio</c>.</summary>
    Audio,

    /// <summary>A PDF, office, CSV or text file, which readers download.</summary>
    Document,
}
