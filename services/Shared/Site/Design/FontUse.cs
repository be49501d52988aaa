using System.Text.Json.Serialization;

namespace Broadsheet.Site.Design;

/// <summary>The part of a page that a font is for.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<FontUse>))]
public enum FontUse
{
    Text,
    Headings,
}
