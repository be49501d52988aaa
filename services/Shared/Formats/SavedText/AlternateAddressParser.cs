using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Text;

namespace Broadsheet.Formats.SavedText;

/// <summary>
/// Reads the lines in which a newspaper lists its mirrors: an announcement up to a colon, then nothing but URLs. They
/// belong to the source, not to the article.
/// </summary>
internal static partial class AlternateAddressParser
{
    private const int MaxLength = 1_000;

    /// <summary>The URLs that a line announces, in it or below it; empty if it announces none.</summary>
    /// <param name="lines">Lines of the page.</param>
    /// <param name="at">Index of the line.</param>
    /// <param name="lineCount">Number of lines that the announcement and its URLs take.</param>
    public static IReadOnlyList<string> Parse(List<string> lines, int at, out int lineCount)
    {
        lineCount = 1;
        var colon = lines[at].Length <= MaxLength ? lines[at].AsSpan().IndexOfAny(':', '：') : -1;
        if (colon < 0 || !Announcement().IsMatch(lines[at].AsSpan(0, colon)))
            return [];
        if (colon < lines[at].Length - 1)
            return ParseAddresses(lines[at][(colon + 1)..]);
        var below = lines.Skip(at + 1).Select(ParseAddresses).TakeWhile(found => found.Count > 0).ToList();
        lineCount += below.Count;
        return [.. below.SelectMany(found => found).Distinct()];
    }

    /// <summary>The name in <c>The Selm Courier’s website …</c>; null for "our" and "this newspaper's".</summary>
    public static string? FindOwner(string announcement) =>
        Possessor().Match(announcement) is { Success: true } match ? match.Groups["name"].Value : null;

    // A word such as "and" may stand between the URLs.
    private static List<string> ParseAddresses(string text)
    {
        var words = text.Length <= MaxLength ? text.Split([' ', ',', '،'], StringSplitOptions.RemoveEmptyEntries) : [];
        var found = words.Select(word => ToAbsolute(word.TrimEnd('.', ';', '。'))).OfType<string>().ToList();
        return found.Count * 2 > words.Length ? found : [];
    }

    // "U.S." and "3.5" are not host names.
    private static string? ToAbsolute(string word)
    {
        if (!word.Contains("://", StringComparison.Ordinal))
            word = word.Contains('.') && !word.Contains('@') && char.IsLower(word[^1]) ? "https://" + word : "";
        return WebAddress.Resolve(word) is not { } uri ? null
            : uri.PathAndQuery == "/" ? uri.AbsoluteUri.TrimEnd('/')
            : uri.AbsoluteUri;
    }

    [GeneratedRegex(
        @"\bmirrors?\s?\d?$|\balternat\w{1,4}\s(?:add?ress(?:es|en)?|urls|domains)\b|(?:adresses|direcciones|endereços"
            + @"|indirizzi)\salternati|(?:зеркал|дзеркал)(?:о|а|ам|ах)\s?$|های\sجایگزین|العناوين\sالبديلة"
            + @"|כתובות\sחלופיות|(?:备用|镜像)网址|(?:site|seite|сайт|سایت)\b.{0,60}(?:also\sbe\s(?:accessed|reached)"
            + @"|auch\b.{0,40}erreichbar|également\saccessible|также\sдоступен|نیز\sدر\sدسترس)",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Announcement();

    [GeneratedRegex(
        @"^(?<name>(?:\S{1,30}\s){0,5}\p{Lu}\S{1,30})['’]s?\s(?:web\s?)?site\b",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Possessor();
}
