using System.Text.Json.Serialization;

namespace Broadsheet.Contracts;

/// <summary>The reason why a recording may not play, or why its conversion has failed.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<RecordingFault>))]
public enum RecordingFault
{
    /// <summary>Many browsers lack its codec.</summary>
    Unplayable,

    /// <summary>It has data tracks, spare tracks or cut footage that only a conversion can remove.</summary>
    HiddenData,

    /// <summary>It is damaged or was cut short.</summary>
    Damaged,

    /// <summary>It has no video or audio that ffmpeg may read.</summary>
    Unsupported,

    /// <summary>Its picture or its result exceeds a limit.</summary>
    TooLarge,

    /// <summary>A disk is full.</summary>
    NoSpace,

    /// <summary>The conversion exceeded its time limit.</summary>
    TimedOut,

    /// <summary>The conversion ended without a result.</summary>
    Interrupted,
}
