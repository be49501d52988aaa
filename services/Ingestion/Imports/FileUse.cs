using System.Text.Json.Serialization;

namespace Broadsheet.Ingestion.Imports;

/// <summary>The use that an export shows of a media file. A later value outranks an earlier one.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<FileUse>))]
internal enum FileUse
{
    /// <summary>No text has it, but it was uploaded to a post that may not be public.</summary>
    Doubtful,

    /// <summary>No text has it. Other sites may link to it.</summary>
    Unused,

    /// <summary>Only texts that are not public have it.</summary>
    Private,

    /// <summary>A text that everybody can read has it.</summary>
    Public,
}
