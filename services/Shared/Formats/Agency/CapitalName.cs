using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// Names in capitals, as agencies write them in bylines: <c>By JANE O'NEIL-McCOY</c>, <c>Par Jean DUPONT</c>. Pages
/// show them like other names.
/// </summary>
public static partial class CapitalName
{
    private static readonly HashSet<string> Particles = new(StringComparer.OrdinalIgnoreCase)
    {
        "van",
        "von",
        "der",
        "den",
        "zu",
        "de",
        "del",
        "della",
        "di",
        "da",
        "dos",
        "du",
        "la",
        "le",
        "y",
        "e",
        "i",
        "bin",
        "al",
        "el",
    };

    /// <summary>The name with small letters after the first one of each part. Other names stay as they are.</summary>
    public static string ToMixedCase(string name)
    {
        var words = name.Split(' ');
        // One word is an agency or an account, and short ones are initials.
        if (words.Length < 2 || !words.Any(word => word.Length > 2 && CapitalWord().IsMatch(word)))
            return name;
        var isWhole = words.All(word => !word.Any(char.IsLower) || CapitalWord().IsMatch(word));
        return string.Join(
            ' ',
            words.Select(
                (word, index) =>
                    !CapitalWord().IsMatch(word) || index == 0 && (!isWhole || IsInitials(word)) ? word
                    : isWhole && index > 0 && Particles.Contains(word) ? word.ToLowerInvariant()
                    : NamePart().Replace(word, part => part.Value[..1] + part.Value[1..].ToLowerInvariant())
            )
        );
    }

    // "JD" and "AJ", but not "WU".
    private static bool IsInitials(string word) =>
        word.Length == 2 && (word[1] is 'J' or 'P' || word.All("BCDFGHJKLMNPQRSTVWXZ".Contains));

    // "DeSANTIS" and "McCOY" have a beginning of their own.
    [GeneratedRegex(
        @"^(?:Mc|Mac|De|Di|Le|La|Van|Fitz|O['’])?\p{Lu}[\p{Lu}\p{M}'’-]+(?:-(?:Mc|Mac|De|Di|Le|La)\p{Lu}+)?,?$",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex CapitalWord();

    [GeneratedRegex(@"\p{Lu}[\p{Lu}\p{M}]*", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex NamePart();
}
