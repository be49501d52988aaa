using System.Text.Json.Serialization;

namespace Broadsheet.Themes;

/// <summary>The kinds of value that an administrator can give a theme.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<ThemeSettingType>))]
public enum ThemeSettingType
{
    Text,
    Choice,
    Switch,
    Colour,
    Picture,
    Number,
    Url,
    Section,
    Topic,
    Author,
}
