using System.Globalization;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Text;

namespace Broadsheet.Publication.Library;

/// <summary>Folds the library's texts and queries alike, so that case, accents and punctuation do not count.</summary>
internal static class SearchWords
{
    /// <summary>The words in lower case and without marks, with one space between them.</summary>
    public static string Fold(string text)
    {
        var folded = new StringBuilder();
        var decomposed = StreamSafeText.Normalise(PlainText.Clean(text), NormalizationForm.FormKD);
        foreach (var rune in decomposed.ToLowerInvariant().EnumerateRunes())
            folded.Append(
                rune.Value switch
                {
                    'ß' => "ss",
                    'ı' => "i",
                    'ς' => "σ",
                    // Arabic and Persian keyboards have their own yeh and kaf.
                    '\u064A' or '\u0649' => "\u06CC",
                    '\u0643' => "\u06A9",
                    _ when Rune.GetUnicodeCategory(rune) == UnicodeCategory.NonSpacingMark => "",
                    _ when Rune.IsPunctuation(rune) || Rune.IsWhiteSpace(rune) || rune.Value == '\u200C' => " ",
                    _ => rune.ToString(),
                }
            );
        return string.Join(' ', folded.ToString().Split(' ', StringSplitOptions.RemoveEmptyEntries));
    }
}
