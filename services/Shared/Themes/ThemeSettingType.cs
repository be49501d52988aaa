using System.Text.Json.Serialization;

namespace Broadsheet.Themes;

/// <summary>The kinds of value that an administrator can give a theme.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<ThemeSettingType>))]
public enum ThemeSettingType
{
    /// <summary>Plain text of at most 500 characters.</summary>
    Text,

    /// <summary>One of the setting's <c>options</c>.</summary>
    Choice,

    /// <summary><c>true</c> or <c>false</c>.</summary>
    Switch,

    /// <summary>A colour as <c>#rrggbb</c>.</summary>
    Colour,

    /// <summary>An uploaded picture, scaled down like a logo. It has no default.</summary>
    Picture,

    /// <summary>A whole number between the setting's optional <c>min</c> and <c>max</c>.</summary>
    Number,

    /// <summary>A web, <c>mailto:</c> or <c>tel:</c> URL, or a path such as <c>/about</c>.</summary>
    Url,

    /// <summary>The path of a section, such as <c>news/local</c>, for one of the theme's lists.</summary>
    Section,

    /// <summary>The name of a topic, for one of the theme's lists.</summary>
    Topic,

    /// <summary>The name of an author, for one of the theme's lists.</summary>
    Author,
}
