using System.Collections.Frozen;
using Broadsheet.Formats.Text;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// A news agency: the short name that its documents carry, and its country. The country gives the time zone of times
/// without one; the name tells an agency from an author.
/// </summary>
/// <param name="Name">Name as readers know it.</param>
/// <param name="Country">Country code (ISO 3166-1).</param>
public sealed record NewsAgency(string Name, string Country)
{
    private static readonly FrozenDictionary<string, NewsAgency> ByName = PhraseList
        .ReadFile(typeof(NewsAgency).Assembly, "Broadsheet.Formats.agencies.json")
        .SelectMany(entry =>
            entry
                .Value[1..]
                .Prepend(entry.Key)
                .Select(name => (Name: name, Agency: new NewsAgency(entry.Key, entry.Value[0])))
        )
        .DistinctBy(entry => entry.Name, StringComparer.OrdinalIgnoreCase)
        .ToFrozenDictionary(entry => entry.Name, entry => entry.Agency, StringComparer.OrdinalIgnoreCase);

    /// <summary>Place of the agency, for its dates.</summary>
    public SourcePlace? Place => SourcePlace.FindByCountry(Country);

    /// <summary>
    /// Whether a byline names an agency or a desk of it rather than a person: <c>dpa</c>, <c>PA Scotland</c>.
    /// </summary>
    public static bool IsAgencyOrDesk(string name) =>
        Find(name) is not null
        || (
            name.IndexOf(' ') is > 0 and var end
            && name[..end].All(char.IsAsciiLetterUpper)
            && name[end..].Any(char.IsLower)
            && Find(name[..end]) is not null
        );

    /// <summary>Reads something whose times are those of an agency, if its name is known.</summary>
    public static T AssumePlace<T>(string? name, Func<T> read) => SourcePlace.Assume(Find(name)?.Place, read);

    /// <summary>The agency with a name, abbreviation or domain; null if it is unknown.</summary>
    public static NewsAgency? Find(string? name) =>
        name is { Length: > 1 and < 60 }
        && ByName.TryGetValue(name.Trim(' ', '.', '(', ')', '©', '/').Replace("www.", ""), out var agency)
            ? agency
            : null;
}
