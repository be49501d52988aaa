using System.Buffers;
using System.Globalization;
using System.Text;
using Broadsheet.Contracts;

namespace Broadsheet.Text;

/// <summary>
/// Cleans foreign text for display. Invisible characters that change the appearance are removed, and the rest is in
/// Unicode NFC.
/// </summary>
public static class PlainText
{
    /// <summary>Number of raw characters that are read for each character that can be kept.</summary>
    public const int MaxRawPerKeptCharacter = 20;

    // Length in characters from which the reading budget is checked before cleaning.
    private const int LongTextLength = 10_000;

    // Characters that may have to be removed, depending on their neighbours. Most texts have none.
    private static readonly SearchValues<char> Suspects = SearchValues.Create([
        .. Enumerable
            .Range(0, char.MaxValue + 1)
            .Select(character => (char)character)
            .Where(character => IsForbidden(character, hasBalancedIsolates: false)),
    ]);

    /// <summary>
    /// Cleans a text and puts it on one line, with white space collapsed and trimmed. Null if nothing remains. Joiners
    /// (U+200C, U+200D) stay, since Persian and emoji need them; so does a single no-break space.
    /// </summary>
    public static string? ToLine(string? text)
    {
        if (string.IsNullOrEmpty(text))
            return null;
        var clean = Clean(text);
        var buffer = ArrayPool<char>.Shared.Rent(clean.Length);
        var length = 0;
        for (var position = 0; position < clean.Length; )
        {
            var end = position;
            while (end < clean.Length && IsSpace(clean[end]))
                end++;
            if (end == position)
                buffer[length++] = clean[position++];
            else
            {
                buffer[length++] =
                    end - position == 1 && clean[position] is '\u00A0' or '\u202F' ? clean[position] : ' ';
                position = end;
            }
        }
        var line = buffer.AsSpan(0, length).Trim().Trim("\u200B\u200C\u2060").Trim();
        var result =
            line.IsEmpty ? null
            : line.SequenceEqual(clean) ? clean
            : line.ToString();
        ArrayPool<char>.Shared.Return(buffer);
        return result;
    }

    /// <summary>
    /// Cleans a text like <see cref="ToLine(string)"/>, and truncates it to <paramref name="limit"/> characters.
    /// </summary>
    public static string? ToLine(string? text, int limit) =>
        ToLine(TakeRelevantStart(text, limit)) is { } line ? Truncate(line, limit) : null;

    /// <summary>
    /// Cuts a raw text of which <paramref name="limit"/> characters will be kept. The cut is generous, since markup has
    /// much white space.
    /// </summary>
    public static string? TakeRelevantStart(string? text, int limit) =>
        text?.Length > limit * MaxRawPerKeptCharacter ? text[..(limit * MaxRawPerKeptCharacter)] : text;

    /// <summary>
    /// Truncates a text between two words and adds an ellipsis. A long word is cut between two graphemes.
    /// </summary>
    public static string Truncate(string text, int limit)
    {
        if (text.Length <= limit)
            return text;
        var end = text.LastIndexOf(' ', limit - 1);
        if (end < limit / 2)
        {
            end = 0;
            foreach (var start in StringInfo.ParseCombiningCharacters(text[..limit]))
                end = start;
        }
        return text[..end].TrimEnd(' ', ',', ';', ':', '-', '–', '—') + "…";
    }

    /// <summary>Removes forbidden characters and normalises to Unicode NFC. White space stays as it is.</summary>
    public static string Clean(string text)
    {
        if (text.Length > LongTextLength)
            ReadingBudget.ThrowIfExceeded();
        var suspect = text.AsSpan().IndexOfAny(Suspects);
        if (suspect < 0)
            return StreamSafeText.Normalise(text, NormalizationForm.FormC);
        var hasBalancedIsolates = HasBalancedIsolates(text);
        var clean = new StringBuilder(text.Length).Append(text, 0, suspect);
        for (var position = suspect; position < text.Length; position++)
        {
            var character = text[position];
            if (
                char.IsHighSurrogate(character)
                && position + 1 < text.Length
                && char.IsLowSurrogate(text[position + 1])
            )
                clean.Append(character).Append(text[++position]);
            else if (!IsForbidden(character, hasBalancedIsolates))
                clean.Append(character);
        }
        return StreamSafeText.Normalise(clean.ToString(), NormalizationForm.FormC);
    }

    private static bool IsForbidden(char character, bool hasBalancedIsolates) =>
        character switch
        {
            '\t' or '\n' or '\r' or '\u0085' => false,
            // Embeddings and overrides (UAX #9) can reverse a whole line. Isolates are harmless if each one is closed.
            >= '\u202A' and <= '\u202E' => true,
            >= '\u2066' and <= '\u2069' => !hasBalancedIsolates,
            '\uFEFF' or '\uFFFE' or '\uFFFF' or (>= '\uFFF9' and <= '\uFFFB') => true,
            >= '\uFDD0' and <= '\uFDEF' => true,
            _ => char.IsControl(character) || char.IsSurrogate(character),
        };

    private static bool HasBalancedIsolates(string text)
    {
        var openIsolates = 0;
        foreach (var character in text)
        {
            if (character is '\u2066' or '\u2067' or '\u2068')
                openIsolates++;
            else if (character == '\u2069' && --openIsolates < 0)
                return false;
        }
        return openIsolates == 0;
    }

    private static bool IsSpace(char character) =>
        char.IsWhiteSpace(character) || character is '\u200B' or '\u2060' or '\u180E';
}
