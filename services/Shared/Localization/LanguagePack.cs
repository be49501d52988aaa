using Broadsheet.Contracts;

namespace Broadsheet.Localization;

/// <summary>An uploaded translation.</summary>
/// <param name="Texts">Its texts by keys that begin with their set, such as <c>readers.latest</c>.</param>
public sealed record LanguagePack(Dictionary<string, string> Texts) : ExtensibleRecord
{
    public static string GetName(TextSet set) => set.ToString().ToLowerInvariant();

    /// <summary>A BCP 47 tag in its usual case, such as <c>pt-BR</c> for Weblate's <c>pt_BR</c>.</summary>
    public static Result<string> ParseLanguage(string tag)
    {
        var parts = tag.Trim().ToLowerInvariant().Split('-', '_');
        var isTag =
            parts is [{ Length: 2 or 3 } first, ..]
            && first.All(char.IsAsciiLetter)
            && parts.Length <= 4
            && parts.All(part => part.Length is >= 2 and <= 8 && part.All(char.IsAsciiLetterOrDigit));
        if (!isTag)
            return new Problem("language: give a BCP 47 tag, such as cy or pt-BR.").WithCode("language").At("language");
        return string.Join('-', parts.Skip(1).Select(Capitalise).Prepend(parts[0]));

        static string Capitalise(string part) =>
            part.Length switch
            {
                2 => part.ToUpperInvariant(),
                4 => char.ToUpperInvariant(part[0]) + part[1..],
                _ => part,
            };
    }

    public Dictionary<string, string> Select(TextSet set)
    {
        var prefix = GetName(set) + ".";
        return Texts
            .Where(text => text.Key.StartsWith(prefix, StringComparison.Ordinal))
            .ToDictionary(text => text.Key[prefix.Length..], text => text.Value);
    }

    /// <summary>The built-in texts with these on top.</summary>
    public TextLibrary ToLibrary(string language) =>
        new(new Dictionary<string, LanguagePack> { [language] = this }, []);
}
