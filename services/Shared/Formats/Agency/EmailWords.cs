using Broadsheet.Formats.Text;

namespace Broadsheet.Formats.Agency;

/// <summary>The lists of <c>email.json</c>.</summary>
internal static class EmailWords
{
    private const int MaxLength = 200;

    private static readonly Dictionary<string, PhraseList> Lists = PhraseList
        .ReadFile(typeof(EmailWords).Assembly, "Broadsheet.Formats.email.json")
        .ToDictionary(list => list.Key, list => new PhraseList(list.Value));

    /// <summary>Whether a text is a phrase of a list and nothing else.</summary>
    public static bool Contains(string list, string? text) =>
        text?.Length <= MaxLength
        && Word.Split(text) is { Length: > 0 } words
        && Lists[list].Match(words, 0) == words.Length;

    /// <summary>Whether a text begins with a phrase of a list.</summary>
    public static bool Begins(string list, string? text) =>
        Lists[list].IsAt(Word.Split(WhiteSpace.TakeStart(text, MaxLength) ?? ""), 0);

    /// <summary>The words before the first colon of a line; null if it has none near its start.</summary>
    public static string? FindLabel(string line) =>
        line.AsSpan().IndexOfAny(':', '：') is > 0 and <= 100 and var end ? line[..end] : null;
}
