using Broadsheet.Site;

namespace Broadsheet.Ingestion.Exports;

/// <summary>Gives sections, topics and authors slugs that are unique in WordPress.</summary>
internal sealed class ExportTerms(Taxonomy taxonomy, ExportIds ids)
{
    // The length of wp_users.user_nicename.
    private const int MaxLogin = 50;

    private readonly Dictionary<string, int> sectionsBySlug = [];

    /// <summary>The term with these names. Only a subsection has more than one, the outermost first.</summary>
    public ExportTerm Describe(TermKind kind, IReadOnlyList<string> names)
    {
        var key = Term.GetKey(kind, names);
        var id = ids.GetId($"{kind} {key}");
        var slug = kind switch
        {
            TermKind.Section => ChooseSectionSlug(key, id),
            TermKind.Topic => key.Length > 0 ? Wxr.EncodeSlug(key) : $"topic-{id}",
            _ => IsLogin(key) ? key : $"author-{id}",
        };
        var known = taxonomy.Find(kind, key);
        return new(kind, id, slug, known?.Name ?? names[^1])
        {
            Parent = names.Count > 1 ? Describe(kind, [.. names.SkipLast(1)]) : null,
            Description = known is { IsHidden: false } ? known.Description : null,
        };
    }

    /// <summary>The terms that editors keep, whether they have an article or not.</summary>
    public IEnumerable<ExportTerm> ListKept() =>
        from kind in Enum.GetValues<TermKind>()
        from term in taxonomy.List(kind)
        where !term.Value.IsHidden
        select Describe(kind, term.Value.Names);

    // WordPress removes every other character from a login, and would then merge different authors.
    private static bool IsLogin(string key) =>
        key.Length is > 0 and <= MaxLogin && key.All(letter => char.IsAsciiLetterOrDigit(letter) || letter == '-');

    // Subsections of different sections may share a name here, but not a slug there.
    private string ChooseSectionSlug(string key, int id)
    {
        var slug = Wxr.EncodeSlug(key.Replace('/', '-'));
        sectionsBySlug.TryAdd(slug, id);
        return sectionsBySlug[slug] == id ? slug : $"{slug}-{id}";
    }
}
