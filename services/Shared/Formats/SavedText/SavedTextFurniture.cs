using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Text;

namespace Broadsheet.Formats.SavedText;

/// <summary>Tells the lines that a site puts around every article from the article's own.</summary>
internal static partial class SavedTextFurniture
{
    private const int MaxRightsLength = 200;

    /// <summary>
    /// The kind of furniture that a line is. News can be worded like furniture, so a sentence counts only if the site
    /// speaks of itself in it or claims its rights.
    /// </summary>
    public static BoilerplateClassifier.LineKind Classify(string line)
    {
        var kind = BoilerplateClassifier.Classify(line, inBody: true);
        return
            kind == BoilerplateClassifier.LineKind.None
            || !SavedTextLines.IsSentence(line)
            || IsRights(line)
            || (FirstPerson().IsMatch(line) && !line.AsSpan().ContainsAny("\"“„«"))
            ? kind
            : BoilerplateClassifier.LineKind.None;
    }

    /// <summary>Whether a line is a copyright notice.</summary>
    public static bool IsRights(string line) => line.Length <= MaxRightsLength && Rights().IsMatch(line);

    /// <summary>The holder that a copyright notice names; null if it names none.</summary>
    public static string? FindRightsOwner(string rights) =>
        RightsOwner().Match(WhiteSpace.Collapse(rights)).Groups["name"].Value.Trim() is { Length: > 2 } name
        && SavedTextLines.CountWords(name) <= 5
            ? name
            : null;

    [GeneratedRegex(
        @"\b(?:us|our|we|unser\w{0,2}|wir|nous|notre|nuestr[oa]s?|noss[oa]s?|nostr[oa]|onze|ons|наш\w{0,3}|нас|ما)\b",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex FirstPerson();

    [GeneratedRegex(
        @"^(?:[©ⓒ]|(?:\(c\)|copyright)\s?(?:©|\(c\)|\d{4})|(?:all rights reserved|alle rechte vorbehalten)\.?$)",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Rights();

    [GeneratedRegex(
        @"^(?:©|\(c\)|copyright|ⓒ|\s|\d{4}|[–-]|by)+(?<name>\p{L}[^.,|©\d]*?)(?:\s?[.,|]|\s(?:ltd|inc|llc|gmbh"
            + @"|ag|plc|all\srights).*|$)",
        RegexOptions.IgnoreCase,
        RegexTimeout.None
    )]
    private static partial Regex RightsOwner();
}
