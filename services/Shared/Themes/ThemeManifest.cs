using System.Text.Json;
using System.Text.Json.Serialization;
using Broadsheet.Contracts;

namespace Broadsheet.Themes;

/// <summary>The file <c>theme.json</c>.</summary>
public sealed record ThemeManifest
{
    public const string FileName = "theme.json";

    /// <summary>The version of the variables and partials that this release offers.</summary>
    public const int CurrentContract = 1;

    public const int MaxSettings = 50;
    private const int MaxLists = 12;
    private const int MaxTemplates = 12;
    private const int MaxName = 80;

    private static readonly JsonSerializerOptions Handwritten = new(JsonDefaults.Options)
    {
        AllowTrailingCommas = true,
        ReadCommentHandling = JsonCommentHandling.Skip,
        RespectNullableAnnotations = true,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    };

    /// <summary>
    /// The theme's name, of at most <see cref="MaxName"/> characters. Versions with the same name share the values of
    /// their settings.
    /// </summary>
    public string Name { get; init; } = "";

    /// <summary>
    /// The author's label for this version, such as <c>1.2</c>; at most <see cref="MaxName"/> characters.
    /// </summary>
    public string Version { get; init; } = "";

    /// <summary>
    /// The version of the variables and partials that the theme is written for. It must be
    /// <see cref="CurrentContract"/>.
    /// </summary>
    public int Contract { get; init; }

    /// <summary>The author's optional summary of the design.</summary>
    public string? Description { get; init; }

    /// <summary>The person or organisation that made the theme; optional.</summary>
    public string? Author { get; init; }

    /// <summary>Up to <see cref="MaxSettings"/> settings that administrators can fill in, by their keys.</summary>
    public Dictionary<string, ThemeSetting> Settings { get; init; } = [];

    /// <summary>The theme's own interface text, by language and key.</summary>
    public Dictionary<string, Dictionary<string, string>> Text { get; init; } = [];

    /// <summary>The lists of stories that its templates get, by their keys.</summary>
    public Dictionary<string, ThemeList> Lists { get; init; } = [];

    /// <summary>The labels of its layouts for blocks, by key. Without any it has those of the built-in theme.</summary>
    public Dictionary<string, string> Layouts { get; init; } = [];

    /// <summary>The labels of its templates for editors, by <c>article</c> or <c>page</c> and key.</summary>
    public Dictionary<string, Dictionary<string, string>> Templates { get; init; } = [];

    /// <summary>The part of the built-in stylesheet that its pages load; by default <c>All</c>.</summary>
    public ThemeStyles Styles { get; init; }

    /// <summary>The colour schemes that the design supports; by default <c>Auto</c>.</summary>
    public ColourScheme ColourScheme { get; init; }

    public static Result<ThemeManifest> Parse(string json)
    {
        try
        {
            var manifest = JsonSerializer.Deserialize<ThemeManifest>(json, Handwritten) ?? new();
            return manifest.FindProblem() is { } problem ? new Problem($"{FileName}: {problem}") : manifest;
        }
        catch (JsonException exception)
        {
            if (exception.Path?.Split('.') is ["$", "settings", var key, "type"])
            {
                var types = string.Join(", ", Enum.GetNames<ThemeSettingType>()).ToLowerInvariant();
                return new Problem(
                    $"{FileName}:{exception.LineNumber + 1}: settings, {key}: give one of these types: {types}."
                );
            }
            return new Problem(
                $"{FileName}:{exception.LineNumber + 1}: cannot read {exception.Path}. "
                    + "Check the commas and brackets, and compare the field's name and type with the theme reference."
            );
        }
    }

    /// <summary>The name with the version, such as <c>Harbour 1.0</c>.</summary>
    public string GetTitle() => $"{Name} {Version}";

    /// <summary>The text for a language. Missing keys come from English, or else from any language.</summary>
    public Dictionary<string, string> GetText(string language)
    {
        string[] preferred = [language, language.Split('-')[0], "en", .. Text.Keys];
        return preferred
            .SelectMany(tag => Text.Where(entry => entry.Key.Equals(tag, StringComparison.OrdinalIgnoreCase)))
            .SelectMany(entry => entry.Value)
            .DistinctBy(text => text.Key)
            .ToDictionary();
    }

    private static bool IsKey(string key) =>
        key.Length is > 0 and <= MaxName
        && char.IsAsciiLetter(key[0])
        && key.All(sign => char.IsAsciiLetterOrDigit(sign) || sign == '_');

    private string? FindProblem()
    {
        if (Contract != CurrentContract)
            return $"this release runs themes with \"contract\": {CurrentContract}.";
        if (new[] { Name, Version }.Any(text => string.IsNullOrWhiteSpace(text) || text.Length > MaxName))
            return $"give a name and a version, each of at most {MaxName} characters.";
        if (Settings.Count > MaxSettings)
            return $"give at most {MaxSettings} settings.";
        if (Text.Values.Any(texts => texts is null))
            return "text: give each language an object with its texts.";
        if (Layouts.Any(layout => !IsKey(layout.Key) || string.IsNullOrWhiteSpace(layout.Value)))
            return "layouts: give each a key of letters, digits and underscores, and a label.";
        foreach (var (kind, labels) in Templates)
        {
            if (kind is not ("article" or "page") || labels is not { Count: <= MaxTemplates })
                return $"templates: give article or page, each with at most {MaxTemplates} templates.";
            if (labels.Any(label => !IsKey(label.Key) || string.IsNullOrWhiteSpace(label.Value)))
                return $"templates, {kind}: give each a key of letters, digits and underscores, and a label.";
        }
        if (Lists.Count > MaxLists)
            return $"give at most {MaxLists} lists.";
        foreach (var (key, list) in Lists)
        {
            if (!IsKey(key) || list is null)
                return $"lists, {key}: name it with letters, digits and underscores, and give its source.";
            if (list.FindProblem(this) is { } problem)
                return $"lists, {key}: {problem}";
        }
        foreach (var (key, setting) in Settings)
        {
            if (!IsKey(key))
                return $"settings, {key}: name it with letters, digits and underscores, such as show_date.";
            if (setting is null || !Enum.IsDefined(setting.Type))
                return $"settings, {key}: give its type and its label.";
            if (setting is { Type: ThemeSettingType.Picture, Default: not null })
                return $"settings, {key}: a picture has no default. Let the template fall back to an asset.";
            if (setting.Type != ThemeSettingType.Number && (setting.Min ?? setting.Max) is not null)
                return $"settings, {key}: only a number has min and max.";
            if (setting.FindProblem(setting.Choose(null)) is { } problem)
                return $"settings, {key}, default: {problem}";
        }
        return null;
    }
}
