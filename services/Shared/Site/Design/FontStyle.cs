using System.Text.Json.Serialization;

namespace Broadsheet.Site.Design;

/// <summary>The member of its family that a font file is. A variable one has all weights.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<FontStyle>))]
public enum FontStyle
{
    /// <summary>Upright, in the normal weight.</summary>
    Regular,

    /// <summary>Upright, in the bold weight.</summary>
    Bold,

    /// <summary>Slanted, in the normal weight.</summary>
    Italic,

    /// <summary>Slanted, in the bold weight.</summary>
    BoldItalic,

    /// <summary>A variable font, which has all weights in one file.</summary>
    Variable,
}
