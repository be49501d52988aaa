using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;

namespace Broadsheet.Publication.Terms;

/// <summary>The terms of one kind at one moment, with their articles.</summary>
internal sealed class TermSet
{
    private readonly Dictionary<string, TermEntry> entries;
    private readonly Dictionary<string, string> translatedKeys = [];
    private readonly Lazy<IReadOnlyList<TermEntry>> sorted;
    private readonly Lazy<ILookup<string, string>> ordered;
    private readonly Lazy<ILookup<string, string>> formerNames;

    public TermSet(SiteOptions site, TermKind kind, IEnumerable<TermUsage> usage)
    {
        (Site, Kind, Taxonomy) = (site, kind, site.GetTaxonomy());
        entries = Taxonomy.List(kind).ToDictionary(term => term.Key, term => CreateEntry(term.Key, term.Value));
        var translated = kind == TermKind.Section ? FindTranslatedKeys() : [];
        var records = Taxonomy.GetRecords(kind);
        foreach (var used in usage)
        {
            // These articles are on their way to another name.
            if (
                kind == TermKind.Section
                    ? Taxonomy.ResolveSectionPath(used.Key) != used.Key
                    : records.GetValueOrDefault(used.Key)?.MovedTo is not null
            )
                continue;
            var key = translated.GetValueOrDefault((used.Edition, used.Key), used.Key);
            if (key != used.Key)
                translatedKeys[used.Key] = key;
            var entry = entries.GetValueOrDefault(key) ?? CreateEntry(key, new() { Names = used.Names ?? [key] });
            entries[key] = entry with { Usage = [.. entry.Usage, used] };
        }
        (sorted, ordered, formerNames) = (new(Sort), new(FindOrdered), new(FindFormerNames));
    }

    public SiteOptions Site { get; }

    public TermKind Kind { get; }

    public Taxonomy Taxonomy { get; }

    /// <summary>The word for a term in messages.</summary>
    public string Noun => Kind.ToString().ToLowerInvariant();

    /// <summary>Sections as a tree. Topics and authors in the editors' order, then by their articles.</summary>
    public IReadOnlyList<TermEntry> Entries => sorted.Value;

    /// <summary>The key for an id of the API, or for a name such as <c>News / Local</c>.</summary>
    public static string ParseKey(TermKind kind, string id) =>
        kind == TermKind.Section ? SectionLimit.ToPath(id.Split('~', '/')) : NameKey.Create(id);

    /// <summary>A term's names for a message.</summary>
    public static string Describe(IEnumerable<string> names) => string.Join(" / ", names);

    /// <summary>The term with a key; null if there is none, or if it was renamed or merged.</summary>
    public TermEntry? Find(string key) => entries.GetValueOrDefault(key);

    /// <summary>The term with a key, or a problem with the status 404.</summary>
    public Result<TermEntry> Get(string key)
    {
        if (Find(key) is { } entry)
            return entry;
        var names = Taxonomy.Resolve(Kind, key.Split('/'));
        return new Problem(
            key.Length > 0 && Term.GetKey(Kind, names) != key
                ? $"This {Noun} was renamed or merged. It is now “{Describe(names)}”."
                : $"There is no such {Noun}. Choose one from the list.",
            StatusCodes.Status404NotFound
        );
    }

    /// <summary>Keys of the terms below a parent that have a place, in their order.</summary>
    public IEnumerable<string> ListOrdered(string parentKey) => ordered.Value[parentKey];

    public TermReport ToReport(TermEntry entry)
    {
        var term = entry.Term;
        var shown = entry.Usage.MinBy(usage => usage.Edition.Length);
        var place = ListOrdered(entry.ParentKey).ToList().IndexOf(entry.Key);
        return new()
        {
            Id = TermReport.ToId(entry.Key),
            Name = term.Name,
            Parents = [.. term.Names.SkipLast(1)],
            TopLevel = entry.ParentKey.Length == 0 ? null : FindTopLevel(entry.Key),
            Url = TermAddress.GetPath(Site, Kind, shown?.Names ?? term.Names, shown?.Edition ?? ""),
            Articles = entry.Articles,
            Description = term.Description is "" ? null : term.Description,
            IsHidden = term.IsHidden,
            Position = place < 0 ? null : place + 1,
            Colour = term.Colour?.Light is null ? null : term.Colour,
            Names = term.EditionNames is { Count: > 0 } names ? names : null,
            Role = term.Role is "" ? null : term.Role,
            Website = term.Website,
            Links = term.Links is [] ? null : term.Links,
            HasPhoto = term is { Photo.Length: > 0 } or { PhotoFile.Length: > 0 },
            IsConfigured = term.IsConfigured,
            FormerNames = [.. formerNames.Value[entry.Key].Order(StringComparer.InvariantCulture)],
        };
    }

    // A subsection's record has its parents as they were spelt when it was written.
    private TermEntry CreateEntry(string key, Term term) =>
        new(key, term.Names.Count > 1 ? term with { Names = Taxonomy.Resolve(Kind, term.Names) } : term, []);

    private Dictionary<(string Edition, string Key), string> FindTranslatedKeys()
    {
        var keys = new Dictionary<(string, string), string>();
        foreach (var entry in entries.Values.Where(entry => entry.Term.Names.Count == 1))
        foreach (var edition in Site.Editions)
            if (entry.Term.FindEditionName(edition.Language) is { } name && !entries.ContainsKey(Slug.Create(name)))
                keys.TryAdd((edition.Segment, Slug.Create(name)), entry.Key);
        return keys;
    }

    private IReadOnlyList<TermEntry> Sort() =>
        Kind == TermKind.Section
            ? SortSections()
            :
            [
                .. entries
                    .Values.OrderBy(entry => entry.Term.Position > 0 ? entry.Term.Position : int.MaxValue)
                    .ThenByDescending(entry => entry.Articles)
                    .ThenBy(entry => entry.Key, StringComparer.Ordinal),
            ];

    // Subsections below a section's name in another edition follow those below its own name.
    private List<TermEntry> SortSections()
    {
        var tree = Taxonomy.OrderSections(entries.Select(entry => KeyValuePair.Create(entry.Key, entry.Value.Term)));
        var places = tree.Index().ToDictionary(section => section.Item.Key, section => section.Index);
        return
        [
            .. tree.Select(section => entries[section.Key])
                .OrderBy(entry => places.GetValueOrDefault(FindTopLevel(entry.Key), int.MaxValue))
                .ThenBy(entry => !SectionLimit.Includes(FindTopLevel(entry.Key), entry.Key)),
        ];
    }

    private string FindTopLevel(string key) =>
        key.Split('/')[0] is var first && entries.ContainsKey(first)
            ? first
            : translatedKeys.GetValueOrDefault(first, first);

    // Every subsection has a place, and so has every section that a navigation shows by itself.
    private ILookup<string, string> FindOrdered()
    {
        var isAutomatic = Kind == TermKind.Section && !Taxonomy.HasNavigation;
        return Entries
            .Where(entry =>
                entry.Term.Position > 0 || entry.ParentKey.Length > 0 || (isAutomatic && !entry.Term.IsHidden)
            )
            .ToLookup(entry => entry.ParentKey, entry => entry.Key);
    }

    private ILookup<string, string> FindFormerNames()
    {
        var spelt = entries.Values.Select(entry => entry.SpeltKey).ToHashSet();
        return Taxonomy
            .GetRecords(Kind)
            .Where(record => record.Value.MovedTo is not null && !spelt.Contains(record.Key))
            .Select(record => record.Value)
            .ToLookup(term => Term.GetKey(Kind, Taxonomy.Resolve(Kind, term.Names)), term => Describe(term.Names));
    }
}
