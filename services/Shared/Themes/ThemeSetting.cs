using System.Text.Json;

namespace Broadsheet.Themes;

/// <summary>A setting that a theme offers. Its values are stored as text, whatever its type.</summary>
public sealed record ThemeSetting
{
    private const int MaxLength = 500;

    public required ThemeSettingType Type { get; init; }

    /// <summary>Its name in the newsroom.</summary>
    public required string Label { get; init; }

    /// <summary>The values of a choice.</summary>
    public IReadOnlyList<string>? Options { get; init; }

    /// <summary>Text, or true or false for a switch. Without it, a choice has its first option.</summary>
    public JsonElement? Default { get; init; }

    /// <summary>The stored value, or the default if there is none or another version of the theme left it.</summary>
    public string Choose(string? stored)
    {
        if (stored is not null && FindProblem(stored) is null)
            return stored;
        if (Default is { } given)
            return given.ValueKind == JsonValueKind.String ? given.GetString()! : given.GetRawText();
        return Type == ThemeSettingType.Switch ? "false" : Options?.FirstOrDefault() ?? "";
    }

    /// <summary>The error message for a value; null if the setting takes it.</summary>
    public string? FindProblem(string value) =>
        Type switch
        {
            ThemeSettingType.Choice when Options is not [_, ..] || Options.Contains(null) => "give its options.",
            ThemeSettingType.Choice when !Options.Contains(value) => $"give one of {string.Join(", ", Options)}.",
            ThemeSettingType.Switch when value is not ("true" or "false") => "give true or false.",
            ThemeSettingType.Colour when !IsColour(value) => "give a colour such as #1a4d8f.",
            _ when value.Length > MaxLength => $"give at most {MaxLength} characters.",
            _ => null,
        };

    private static bool IsColour(string value) =>
        value is ['#', .. { Length: 6 } digits] && digits.All(char.IsAsciiHexDigit);
}
