namespace Broadsheet.Themes;

/// <summary>The kinds of value that an administrator can give a theme.</summary>
public enum ThemeSettingType
{
    Text,
    Choice,
    Switch,
    Colour,
    Picture,
}
