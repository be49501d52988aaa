using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using Broadsheet.Contracts;

namespace Broadsheet.Themes;

/// <summary>A setting that a theme offers. Its values are stored as text, whatever its type.</summary>
public sealed record ThemeSetting
{
    private const int MaxLength = 500;

    private readonly ThemeSettingType declared;

    [JsonIgnore]
    public ThemeSettingType Type => Format ?? declared;

    /// <summary>
    /// The kind of value. Responses give <c>Number</c>, <c>Url</c>, <c>Section</c>, <c>Topic</c> and <c>Author</c> as
    /// <c>Text</c>, with the exact type in <see cref="Format"/>.
    /// </summary>
    /// <remarks>Release 0.5 could not read those types after a rollback.</remarks>
    [JsonPropertyName("type")]
    public required ThemeSettingType BasicType
    {
        get => declared > ThemeSettingType.Picture ? ThemeSettingType.Text : declared;
        init => declared = value;
    }

    /// <summary>
    /// The exact type of a setting whose <c>type</c> is given as <c>Text</c>; absent for plain text and other types.
    /// </summary>
    public ThemeSettingType? Format
    {
        get => declared > ThemeSettingType.Picture ? declared : field;
        init;
    }

    /// <summary>Its name in the newsroom.</summary>
    public required string Label { get; init; }

    /// <summary>A hint below its field.</summary>
    public string? Help { get; init; }

    /// <summary>The lowest value of a number.</summary>
    public int? Min { get; init; }

    /// <summary>The highest value of a number.</summary>
    public int? Max { get; init; }

    /// <summary>The values of a choice.</summary>
    public IReadOnlyList<string>? Options { get; init; }

    /// <summary>Text, a number, or true or false for a switch. Without it, a choice has its first option.</summary>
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
    public Problem? FindProblem(string value) =>
        Type switch
        {
            ThemeSettingType.Choice when Options is not [_, ..] || Options.Contains(null) => new Problem(
                "give its options."
            ),
            ThemeSettingType.Choice when !Options.Contains(value) => new Problem(
                $"give one of {string.Join(", ", Options)}."
            ).WithCode("unknownChoice"),
            ThemeSettingType.Switch when value is not ("true" or "false") => new Problem("give true or false."),
            ThemeSettingType.Colour when !IsColour(value) => new Problem("give a colour such as #1a4d8f.").WithCode(
                "colour"
            ),
            ThemeSettingType.Number => FindNumberProblem(value),
            ThemeSettingType.Url when value.Length > 0 && !IsUrl(value) => new Problem(
                "give a URL that begins with https://, mailto: or tel:, or a path such as /about."
            ).WithCode("link"),
            _ when value.Length > MaxLength => new Problem($"give at most {MaxLength} characters.").WithCode(
                "tooLong",
                ("count", MaxLength)
            ),
            _ => null,
        };

    private static bool IsColour(string value) =>
        value is ['#', .. { Length: 6 } digits] && digits.All(char.IsAsciiHexDigit);

    private static bool IsUrl(string value)
    {
        if (value.Any(sign => char.IsWhiteSpace(sign) || sign == '\\'))
            return false;
        if (value[0] == '/')
            return value is not [_, '/', ..];
        return Uri.TryCreate(value, UriKind.Absolute, out var url)
            && url.Scheme is "https" or "http" or "mailto" or "tel";
    }

    private Problem? FindNumberProblem(string value)
    {
        if (!int.TryParse(value, CultureInfo.InvariantCulture, out var number))
            return new Problem("give a whole number.").WithCode("number");
        if (number < Min)
            return new Problem($"give at least {Min}.").WithCode("minimum", ("minimum", Min));
        return number > Max ? new Problem($"give at most {Max}.").WithCode("maximum", ("maximum", Max)) : null;
    }
}
