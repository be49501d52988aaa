using Broadsheet.Formats.Feeds;
using Broadsheet.Formats.Text;

namespace Broadsheet.Formats.Pages;

/// <summary>
/// Reads the authors of an article from its metadata. JSON-LD comes first, then the names of meta elements that news
/// systems and their plug-ins use.
/// </summary>
internal static class AuthorMetadata
{
    // The most common names first.
    private static readonly string[] MetaNames =
    [
        "author",
        "article:author",
        "dc.creator",
        "dc:creator",
        "dcterms.creator",
        "parsely-author",
        "citation_author",
    ];

    /// <summary>
    /// The authors in the first place that names a person. Without one, those in the first place that has any.
    /// </summary>
    /// <param name="json">The page's JSON-LD.</param>
    /// <param name="getMetas">Gets all values of the meta elements with a name.</param>
    /// <param name="isImpersonal">Whether a name is that of the site or of a system account.</param>
    public static (IReadOnlyList<string> Names, bool AreImpersonal) FindAuthors(
        JsonLdReader json,
        Func<string, IReadOnlyList<string>> getMetas,
        Func<string, bool> isImpersonal
    )
    {
        IReadOnlyList<string> first = [];
        foreach (var (texts, areOrganisations) in ListPlaces(json, getMetas))
        {
            var names = CleanNames(texts, isImpersonal);
            if (names.Count > 0 && !areOrganisations)
                return (names, false);
            if (first.Count == 0)
                first = names;
        }
        return (first, true);
    }

    private static IEnumerable<(IReadOnlyList<string> Names, bool AreOrganisations)> ListPlaces(
        JsonLdReader json,
        Func<string, IReadOnlyList<string>> getMetas
    )
    {
        foreach (var place in json.GetAuthors())
            yield return place;
        foreach (var name in MetaNames)
            yield return (getMetas(name), false);
        // Link previews have up to two pairs of a label and a value.
        foreach (var pair in "12")
            if (getMetas($"twitter:label{pair}") is [var label, ..] && AuthorElementReader.IsAuthorLabel(label))
                yield return (getMetas($"twitter:data{pair}"), false);
    }

    private static List<string> CleanNames(IReadOnlyList<string> names, Func<string, bool> isImpersonal) =>
        [
            .. names
                // The address of a profile, or the number of an account.
                .Where(name => !name.Contains("://", StringComparison.Ordinal) && name.Any(char.IsLetter))
                .Take(FeedReader.MaxNames)
                .Select(FeedReader.CleanShortText)
                .OfType<string>()
                // A site called "Jobs & Hire" would become two names.
                .Where(name => !isImpersonal(name))
                .SelectMany(ParseNames)
                .Where(name => !isImpersonal(name))
                .Distinct(StringComparer.OrdinalIgnoreCase),
        ];

    private static IReadOnlyList<string> ParseNames(string text)
    {
        // Another label than that of an author names somebody else: "Image: Northlight".
        if (text.Contains(':') && BylineParser.ParseLine(text, bare: false).Names.Count == 0)
            return [];
        var names = BylineParser.ParseNames(text);
        // One word before a preposition begins the name of an institution: "Institute for Tides".
        return
            names is [var name]
            && text.Split(' ') is [var first, [var next, ..], _, ..]
            && first == name
            && char.IsLower(next)
            ? [text]
            : names;
    }
}
