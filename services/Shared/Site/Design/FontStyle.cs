using System.Text.Json.Serialization;

namespace Broadsheet.Site.Design;

/// <summary>The member of its family that a font file is. A variable one has all weights.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<FontStyle>))]
public enum FontStyle
{
    Regular,
    Bold,
    Italic,
    BoldItalic,
    Variable,
}
