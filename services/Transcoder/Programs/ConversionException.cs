using Broadsheet.Contracts;

namespace Broadsheet.Transcoder.Programs;

/// <summary>Ends a conversion. Editors get the fault, and the log gets the message.</summary>
internal sealed class ConversionException(RecordingFault fault, string message) : Exception(message)
{
    public RecordingFault Fault => fault;

    /// <summary>The ability that ffmpeg lacks for the file.</summary>
    public string? MissingAbility { get; init; }
}
