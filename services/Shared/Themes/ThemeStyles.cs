using System.Text.Json.Serialization;

namespace Broadsheet.Themes;

/// <summary>The part of the built-in stylesheet that a theme's pages load.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<ThemeStyles>))]
public enum ThemeStyles
{
    /// <summary>The whole built-in stylesheet.</summary>
    All,

    /// <summary>Only the rules for the HTML that the site writes itself, such as forms and players.</summary>
    Components,
}
