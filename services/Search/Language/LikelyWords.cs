using System.Buffers;

namespace Broadsheet.Search.Language;

/// <summary>Spares the stemmer the words of a text that cannot have one of the sought stems.</summary>
internal static class LikelyWords
{
    private static readonly SearchValues<char> Letters = SearchValues.Create(
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
    );

    /// <summary>The languages whose stems begin as their words do. Indonesian and Irish, for example, do not.</summary>
    public static IReadOnlyList<string> Languages { get; } = ["de", "en", "es", "fr", "it", "nl", "pt"];

    /// <summary>
    /// Replaces each plain word that begins with another letter than all of the stems by spaces. The other words keep
    /// their offsets, but not their positions.
    /// </summary>
    public static string BlankOthers(string language, string text, IEnumerable<TextToken> stems)
    {
        if (!Languages.Contains(language))
            return text;
        var initials = string.Concat(stems.Select(stem => stem.Term.FirstOrDefault()));
        var result = text.ToCharArray();
        foreach (var range in text.AsSpan().Split(' '))
        {
            var word = text.AsSpan(range).TrimEnd(",.");
            if (
                word.Length > 0
                && !initials.Contains(char.ToLowerInvariant(word[0]))
                && !word.ContainsAnyExcept(Letters)
            )
                result.AsSpan(range).Fill(' ');
        }
        return new(result);
    }
}
