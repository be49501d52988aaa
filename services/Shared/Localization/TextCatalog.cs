using System.Globalization;

namespace Broadsheet.Localization;

/// <summary>
/// The interface text in one language. Each text comes from the first layer that has it, and the last layer is English.
/// Texts are plain: whoever puts one into HTML encodes it.
/// </summary>
public sealed class TextCatalog(TextSet set, string language, IReadOnlyList<TextLayer> layers)
{
    public string Language => language;

    public CultureInfo Culture => field ??= CreateCulture(language);

    public IReadOnlyList<string> Keys => BuiltInTexts.ListKeys(set);

    /// <summary>A text without placeholders. An unknown key is its own text, except in tests.</summary>
    public string this[string key] => Find(key) ?? ShowMissing(key);

    /// <summary>A text with one placeholder. A whole number also chooses the plural form.</summary>
    public string this[string key, object? value] =>
        Placeholders.Fill(Find(key, ToCount(value)) ?? ShowMissing(key), _ => Format(value));

    /// <summary>A text with several placeholders. The value named <c>count</c> chooses the plural form.</summary>
    public string this[string key, params (string Name, object? Value)[] values]
    {
        get
        {
            var named = values.ToDictionary();
            var text = Find(key, ToCount(named.GetValueOrDefault(Placeholders.Count))) ?? ShowMissing(key);
            return Placeholders.Fill(text, name => named.TryGetValue(name, out var value) ? Format(value) : null);
        }
    }

    /// <summary>A text with its placeholders, in the form for a count or in the general one; null if unknown.</summary>
    public string? Find(string key, long? count = null)
    {
        foreach (var layer in layers)
        {
            var category = count is null ? null : PluralRules.Select(layer.Language, count.Value);
            if (FindIn(layer, key, category) is { } text)
                return text;
        }
        return null;
    }

    // The tests set the switch. A site shows the key, because a page with one odd word is better than none.
    private static string ShowMissing(string key) =>
        AppContext.TryGetSwitch("Broadsheet.StrictTexts", out var isStrict) && isStrict
            ? throw new KeyNotFoundException($"The interface text {key} is missing.")
            : key;

    /// <summary>The form of a text for a plural category, as a translator begins with it.</summary>
    public string? FindForm(string key, string category) =>
        layers.Select(layer => FindIn(layer, key, category)).FirstOrDefault(text => text is not null);

    public bool IsTranslated(string key) =>
        layers.SkipLast(1).Any(layer => ListForms(layer, key).Count > 0 || layer.Texts.ContainsKey(key));

    public bool HasForms(string key) => layers.Any(layer => ListForms(layer, key).Count > 0);

    /// <summary>A text for a script: a string, or its plural forms with the <c>language</c> of their rules.</summary>
    public object Export(string key)
    {
        var text = this[key];
        if (!layers[^1].Texts.TryGetValue(key, out var english) || english.Contains('{'))
            foreach (var layer in layers)
            {
                if (ListForms(layer, key) is { Count: > 0 } forms)
                    return new Dictionary<string, string>(forms)
                    {
                        [PluralRules.Other] = text,
                        ["language"] = layer.Language,
                    };
                if (layer.Texts.ContainsKey(key))
                    break;
            }
        return text;
    }

    /// <summary>Writes a time by a pattern of .NET. The day gets its dot in languages such as German.</summary>
    public string FormatTime(DateTimeOffset time, string pattern)
    {
        if (Culture.DateTimeFormat.MonthDayPattern.StartsWith("d.", StringComparison.Ordinal))
            pattern = pattern.Replace("d MMM", "d. MMM", StringComparison.Ordinal);
        return ConvertDigits(time.ToString(pattern, Culture));
    }

    /// <summary>Writes the digits of a number or date as the language does.</summary>
    public string ConvertDigits(string text)
    {
        var digits = Culture.NumberFormat.NativeDigits;
        return digits[0] == "0"
            ? text
            : string.Concat(text.Select(sign => char.IsAsciiDigit(sign) ? digits[sign - '0'] : $"{sign}"));
    }

    private static string? FindIn(TextLayer layer, string key, string? category)
    {
        if (category is not null && layer.Texts.TryGetValue($"{key}_{category}", out var form))
            return form;
        return layer.Texts.GetValueOrDefault(key) ?? layer.Texts.GetValueOrDefault($"{key}_{PluralRules.Other}");
    }

    private static Dictionary<string, string> ListForms(TextLayer layer, string key) =>
        PluralRules
            .Categories.Where(category => layer.Texts.ContainsKey($"{key}_{category}"))
            .ToDictionary(category => category, category => layer.Texts[$"{key}_{category}"]);

    private static long? ToCount(object? value) => value as long? ?? value as int?;

    private static CultureInfo CreateCulture(string language)
    {
        try
        {
            return CultureInfo.GetCultureInfo(language);
        }
        catch (CultureNotFoundException)
        {
            return CultureInfo.InvariantCulture;
        }
    }

    private string Format(object? value) =>
        value is int or long or double or decimal
            ? ConvertDigits(((IFormattable)value).ToString("#,0.#", Culture))
            : Convert.ToString(value, Culture) ?? "";
}
