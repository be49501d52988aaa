using System.Text.Json.Serialization;

namespace Broadsheet.Themes;

/// <summary>The colour schemes that a design has.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<ColourScheme>))]
public enum ColourScheme
{
    /// <summary>Both light and dark; the reader's device chooses.</summary>
    Auto,

    /// <summary>Only light, whatever the reader's device prefers.</summary>
    Light,

    /// <summary>Only dark, whatever the reader's device prefers.</summary>
    Dark,
}
