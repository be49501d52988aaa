using System.Text.Json.Serialization;

namespace Broadsheet.Contracts;

/// <summary>The part of a file that an <see cref="Omission"/> names.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<OmissionKind>))]
public enum OmissionKind
{
    /// <summary>Content of a kind that the site does not know.</summary>
    Unknown,

    /// <summary>The motion of an animation that exceeds the limits.</summary>
    LargeAnimation,
}
