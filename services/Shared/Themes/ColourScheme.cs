using System.Text.Json.Serialization;

namespace Broadsheet.Themes;

/// <summary>The colour schemes that a design has.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<ColourScheme>))]
public enum ColourScheme
{
    /// <summary>Both; the reader's device chooses.</summary>
    Auto,
    Light,
    Dark,
}
