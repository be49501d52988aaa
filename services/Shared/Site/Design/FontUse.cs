using System.Text.Json.Serialization;

namespace Broadsheet.Site.Design;

/// <summary>The part of a page that a font is for.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<FontUse>))]
public enum FontUse
{
    /// <summary>Running text, such as the body of an article.</summary>
    Text,

    /// <summary>Headlines and other headings.</summary>
    Headings,
}
