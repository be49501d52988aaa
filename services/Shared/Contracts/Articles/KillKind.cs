using System.Text.Json.Serialization;

namespace Broadsheet.Contracts;

/// <summary>Kinds of reasons for a kill.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<KillKind>))]
public enum KillKind
{
    /// <summary>The publication no longer stands by the article. Its page returns 410.</summary>
    Editorial,

    /// <summary>A legal demand. The page returns 451 (RFC 7725).</summary>
    Legal,
}
