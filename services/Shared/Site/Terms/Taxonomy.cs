using Broadsheet.Site.Settings;
using Broadsheet.Site.Urls;

namespace Broadsheet.Site.Terms;

/// <summary>
/// The sections, topics and authors of the publication's file, with the editors' records laid over them. Articles may
/// use further ones, of which it knows nothing.
/// </summary>
public sealed class Taxonomy
{
    /// <summary>Probable sections of a publication that lists none, in their usual order.</summary>
    public static readonly IReadOnlyList<string> UsualSections =
    [
        "News",
        "World",
        "Politics",
        "Business",
        "Science",
        "Culture",
        "Sport",
    ];

    // A name that is still not resolved after so many renames and merges is in a loop.
    private const int MaxMoves = 200;

    private static readonly List<string> UsualKeys = [.. UsualSections.Select(name => Slug.Create(name))];

    private readonly Dictionary<(TermKind Kind, string Key), Term> configured = [];
    private readonly Func<TermKind, IReadOnlyDictionary<string, Term>> readRecords;

    internal Taxonomy(SiteOptions site, Func<TermKind, IReadOnlyDictionary<string, Term>> readRecords)
    {
        this.readRecords = readRecords;
        foreach (var (index, section) in site.Sections.Index())
            configured.TryAdd(
                (TermKind.Section, Slug.Create(section.Name)),
                new()
                {
                    Names = [section.Name],
                    Position = index + 1,
                    Colour = section.Colour,
                    EditionNames = section.Names,
                    IsConfigured = true,
                }
            );
        foreach (var author in site.Authors)
            configured.TryAdd(
                (TermKind.Author, NameKey.Create(author.Name)),
                new()
                {
                    Names = [author.Name],
                    Role = author.Role,
                    Description = author.About,
                    PhotoFile = author.Photo,
                    IsConfigured = true,
                }
            );
    }

    private Taxonomy(Taxonomy other, Func<TermKind, IReadOnlyDictionary<string, Term>> readRecords) =>
        (configured, this.readRecords) = (other.configured, readRecords);

    /// <summary>Whether somebody has chosen the navigation's sections. Otherwise it shows all.</summary>
    public bool HasNavigation =>
        List(TermKind.Section).Any(section => section.Value is { Names.Count: 1, Position: > 0 });

    /// <summary>The same file with other records of one kind.</summary>
    public Taxonomy With(TermKind kind, IReadOnlyDictionary<string, Term> records) =>
        new(this, wanted => wanted == kind ? records : readRecords(wanted));

    /// <summary>The records as they are stored, former names included.</summary>
    public IReadOnlyDictionary<string, Term> GetRecords(TermKind kind) => readRecords(kind);

    /// <summary>The term with a key; null if it is unknown, renamed or merged.</summary>
    public Term? Find(TermKind kind, string key)
    {
        var record = readRecords(kind).GetValueOrDefault(key);
        var entry = configured.GetValueOrDefault((kind, record?.ConfiguredKey ?? key));
        return record?.MovedTo is not null ? null
            : record is null || entry is null ? record ?? entry
            : record with
            {
                Names = record.HasFixedSpelling || record.ConfiguredKey is not null ? record.Names : entry.Names,
                Description = record.Description ?? entry.Description,
                Position = record.Position ?? entry.Position,
                Colour = record.Colour ?? entry.Colour,
                EditionNames = record.EditionNames ?? entry.EditionNames,
                Role = record.Role ?? entry.Role,
                PhotoFile = record.Photo is null ? entry.PhotoFile : null,
                IsConfigured = true,
            };
    }

    /// <summary>All terms of a kind by their keys, in any order.</summary>
    public IEnumerable<KeyValuePair<string, Term>> List(TermKind kind) =>
        from key in configured.Keys.Where(key => key.Kind == kind).Select(key => key.Key).Union(readRecords(kind).Keys)
        let term = Find(kind, key)
        where term is not null && (term.Names.Count == 1 || FindMove(kind, term.Names) is null)
        select KeyValuePair.Create(key, term);

    /// <summary>All sections by their paths: in the editors' order, each followed by its subsections.</summary>
    public IReadOnlyList<KeyValuePair<string, Term>> ListSections() => OrderSections(List(TermKind.Section));

    /// <summary>Sorts sections as <see cref="ListSections"/> does.</summary>
    public IReadOnlyList<KeyValuePair<string, Term>> OrderSections(IEnumerable<KeyValuePair<string, Term>> sections)
    {
        var (all, hasNavigation) = (sections.ToDictionary(), HasNavigation);
        var children = all.ToLookup(section => FindAncestor(section.Key));
        return [.. ListBelow("")];

        string FindAncestor(string key) =>
            key.LastIndexOf('/') is not (> 0 and var slash) ? ""
            : all.ContainsKey(key[..slash]) ? key[..slash]
            : FindAncestor(key[..slash]);

        IEnumerable<KeyValuePair<string, Term>> ListBelow(string parent) =>
            children[parent]
                .Where(section => section.Key.Length > 0)
                .OrderBy(section => GetRank(section.Key, hasNavigation))
                .ThenBy(section => section.Value.Name, StringComparer.InvariantCulture)
                .SelectMany(section => ListBelow(section.Key).Prepend(section));
    }

    /// <summary>The number by which a section is sorted among its siblings. Names decide between equal ones.</summary>
    public int GetRank(string key, bool hasNavigation) =>
        Find(TermKind.Section, key)?.Position is > 0 and var position ? position
        : !hasNavigation && UsualKeys.IndexOf(key) is >= 0 and var index ? index
        : int.MaxValue;

    /// <summary>Today's names of a term, after all renames and merges. Names in a loop stay as they are.</summary>
    public IReadOnlyList<string> Resolve(TermKind kind, IReadOnlyList<string> names)
    {
        var records = readRecords(kind);
        if (records.Count == 0 || FollowMoves(kind, names) is not { } moved)
            return names;
        return
        [
            .. moved.Select(
                (name, index) =>
                    records.GetValueOrDefault(Term.GetKey(kind, moved.Take(index + 1)))
                        is { HasFixedSpelling: true } term
                        ? term.Name
                        : name
            ),
        ];
    }

    /// <summary>Today's path of a section, such as <c>news/local</c>.</summary>
    public string ResolveSectionPath(string path) => SectionLimit.ToPath(Resolve(TermKind.Section, path.Split('/')));

    /// <summary>Today's path of a section, or today's name of a topic or an author.</summary>
    public string ResolveName(TermKind kind, string name) =>
        kind == TermKind.Section ? ResolveSectionPath(name) : Resolve(kind, [name])[0];

    /// <summary>Whether the renames and merges of these names never end.</summary>
    public bool IsInLoop(TermKind kind, IReadOnlyList<string> names) => FollowMoves(kind, names) is null;

    /// <summary>
    /// A <see cref="SectionLimit"/> with the new paths of its renamed sections, and with their names in other editions.
    /// It does not follow a merge, which would widen it to the articles of another section.
    /// </summary>
    public string? FollowRenames(string? limit) =>
        limit is null
            ? null
            : string.Join(' ', limit.Split(' ').SelectMany(ListRenames).SelectMany(ListEditionPaths).Distinct());

    /// <summary>The top-level sections that are listed, or that have a colour or names of their own.</summary>
    internal List<SectionOptions> CreateSectionOptions()
    {
        var sections = List(TermKind.Section)
            .Where(section =>
                section.Value
                    is { Names.Count: 1 }
                        and ({ Position: > 0 } or { Colour.Light: not null } or { EditionNames.Count: > 0 })
            )
            .ToDictionary();
        // The usual sections keep their colours.
        if (sections.Count > 0 && !HasNavigation)
            foreach (var (key, name) in UsualKeys.Zip(UsualSections))
                sections.TryAdd(key, Find(TermKind.Section, key) ?? new() { Names = [name] });
        return
        [
            .. OrderSections(sections)
                .Select(section => new SectionOptions
                {
                    Name = section.Value.Name,
                    Names = new(section.Value.EditionNames?.AsEnumerable() ?? [], StringComparer.OrdinalIgnoreCase),
                    Colour = section.Value.Colour ?? new(),
                }),
        ];
    }

    // A name may also be a section of its own in the first edition.
    private IEnumerable<string> ListEditionPaths(string path)
    {
        var top = path.Split('/')[0];
        var names = Find(TermKind.Section, top)?.EditionNames?.Values.Select(name => Slug.Create(name)) ?? [];
        return names
            .Where(slug => slug.Length > 0 && Find(TermKind.Section, slug) is null)
            .Select(slug => slug + path[top.Length..])
            .Prepend(path);
    }

    // The path itself, then each later one.
    private IEnumerable<string> ListRenames(string path)
    {
        yield return path;
        IReadOnlyList<string> names = path.Split('/');
        for (var moves = 0; moves < MaxMoves && FindMove(TermKind.Section, names) is (var next, false); moves++)
            yield return SectionLimit.ToPath(names = next);
    }

    private IReadOnlyList<string>? FollowMoves(TermKind kind, IReadOnlyList<string> names)
    {
        for (var moves = 0; moves < MaxMoves; moves++)
        {
            if (FindMove(kind, names) is not var (next, _))
                return names;
            names = next;
        }
        return null;
    }

    // A subsection follows its parent, unless it was moved by itself.
    private (IReadOnlyList<string> Names, bool IsMerged)? FindMove(TermKind kind, IReadOnlyList<string> names)
    {
        var (records, key) = (readRecords(kind), Term.GetKey(kind, names));
        for (var depth = names.Count; depth > 0; depth--)
        {
            if (records.GetValueOrDefault(key) is { MovedTo: { } target } former)
                return ([.. target, .. names.Skip(depth)], former.IsMerged);
            key = key[..Math.Max(0, key.LastIndexOf('/'))];
        }
        return null;
    }
}
