using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Text;

namespace Broadsheet.Formats.Agency;

/// <summary>The conventions of an agency: its file in <c>Profiles</c>, and those of <c>wire.json</c>.</summary>
public sealed class AgencyProfile
{
    private const string Folder = "profiles/";
    private const string Common = "wire";

    private static readonly Dictionary<string, Lazy<AgencyProfile>> All = typeof(AgencyProfile)
        .Assembly.GetManifestResourceNames()
        .Where(name => name.StartsWith(Folder, StringComparison.Ordinal))
        .Select(name => name[Folder.Length..])
        .ToDictionary(name => name, name => new Lazy<AgencyProfile>(() => new(name)), StringComparer.OrdinalIgnoreCase);

    private AgencyProfile(string name)
    {
        var lists = new[] { name, Common }
            .Distinct()
            .SelectMany(file => PhraseList.ReadFile(typeof(AgencyProfile).Assembly, Folder + file))
            .SelectMany(list => list.Value, (list, entry) => (list.Key, Entry: entry))
            .ToLookup(list => list.Key, list => list.Entry);
        HeadlinePrefix = Join("^(?:", lists["headlinePrefixes"], ")+");
        Slug = Join("^(?:", lists["slugs"], ")$");
        SignOff = Join("^(?:", lists["signOffs"], ")$");
        InlineCode = Join("", lists["inlineCodes"], "");
        (SignOffWords, Notes, BracketNotes) = (
            new(lists["signOffWords"]),
            new(lists["notes"]),
            new(lists["bracketNotes"])
        );
        (AdvisoryLabels, Advisories) = (new(lists["advisoryLabels"]), new(lists["advisories"]));
        (KillLabels, KillOrders) = (new(lists["killLabels"]), new(lists["killOrders"]));

        // Without backtracking, no pattern of a data file can take long.
        static Regex Join(string before, IEnumerable<string> patterns, string after) =>
            new(
                before + string.Join('|', patterns) + after,
                RegexOptions.NonBacktracking,
                TimeSpan.FromMilliseconds(RegexTimeout.Milliseconds)
            );
    }

    public Regex HeadlinePrefix { get; }
    public Regex Slug { get; }
    public Regex SignOff { get; }
    public Regex InlineCode { get; }
    public PhraseList SignOffWords { get; }
    public PhraseList Notes { get; }
    public PhraseList BracketNotes { get; }
    public PhraseList AdvisoryLabels { get; }
    public PhraseList Advisories { get; }
    public PhraseList KillLabels { get; }
    public PhraseList KillOrders { get; }

    /// <summary>The profile of an agency, or the common one if it has none of its own. Null for no agency.</summary>
    public static AgencyProfile? Find(string? agency) =>
        agency is null ? null : All.GetValueOrDefault(agency, All[Common]).Value;
}
