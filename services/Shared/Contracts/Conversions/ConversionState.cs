using System.Text.Json.Serialization;

namespace Broadsheet.Contracts;

/// <summary>The state of an unfinished conversion.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<ConversionState>))]
public enum ConversionState
{
    /// <summary>No Transcoder has it at the moment.</summary>
    Waiting,

    /// <summary>A Transcoder is working on it.</summary>
    Converting,

    /// <summary>It has stopped, and runs again only on request.</summary>
    Failed,

    /// <summary>The file needs one, but the site has no Transcoder.</summary>
    Unavailable,
}
