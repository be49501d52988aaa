using Broadsheet.Contracts;

namespace Broadsheet.Hosting.Settings;

/// <summary>
/// Recognises options on a command line, and finds the name that a wrong one was meant to be. The project Tool compiles
/// this file too, because it cannot reference the servers' libraries.
/// </summary>
internal static class OptionSpelling
{
    private const int MinPrefixLength = 3;

    /// <summary>
    /// Whether a word in the place of an option's value is rather the next option. A random key that begins with
    /// dashes is not, because it has digits.
    /// </summary>
    public static bool LooksLikeOption(string word)
    {
        var name = word.Split('=')[0];
        return name is ['-', '-', _, ..] && name.All(letter => char.IsAsciiLetter(letter) || letter is '-' or ':');
    }

    public static string DescribeMissingValue(string option) =>
        $"{option} needs a value. If the value begins with two dashes, write {option}=VALUE.";

    /// <summary>Says that a word is unknown, and suggests the nearest name.</summary>
    /// <param name="word">The word. A value after <c>=</c> is not repeated, because it may be a secret.</param>
    /// <param name="names">Commands, options, and options with a value, such as <c>--format wxr</c>.</param>
    public static string DescribeUnknown(string word, IEnumerable<string> names)
    {
        var name = word.Split('=')[0];
        var kind = word.StartsWith('-') || name != word ? "option" : "command";
        return $"Unknown {kind} “{name}”.{Suggest(name, names)}";
    }

    /// <summary>A question with the nearest name, after a space. Empty if no name is near.</summary>
    public static string Suggest(string word, IEnumerable<string> names)
    {
        var nearest = FindNearest(word, names);
        return nearest is null ? "" : $" Did you mean “{nearest}”?";
    }

    /// <summary>The name that differs by a typing error, or else one that begins alike. Null if none does.</summary>
    public static string? FindNearest(string word, IEnumerable<string> names)
    {
        var typed = Normalize(word);
        var maxEdits = Math.Min(typed.Length / 3, 2);
        return names
            .Select(name => (Name: name, Edits: EditDistance.Count(typed, Normalize(name))))
            .Where(candidate => candidate.Edits <= maxEdits || BeginAlike(typed, Normalize(candidate.Name)))
            .Where(candidate => candidate.Name != word)
            .OrderBy(candidate => candidate.Edits)
            .ThenBy(candidate => candidate.Name.StartsWith('-') != word.StartsWith('-'))
            .Select(candidate => candidate.Name)
            .FirstOrDefault();
    }

    private static string Normalize(string name) => name.Split(' ')[^1].TrimStart('-', '/').ToLowerInvariant();

    private static bool BeginAlike(string first, string second) =>
        Math.Min(first.Length, second.Length) >= MinPrefixLength
        && (first.StartsWith(second, StringComparison.Ordinal) || second.StartsWith(first, StringComparison.Ordinal));
}
