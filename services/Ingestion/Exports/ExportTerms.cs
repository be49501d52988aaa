using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;

namespace Broadsheet.Ingestion.Exports;

/// <summary>Gives sections, topics and authors slugs that are unique in WordPress.</summary>
internal sealed class ExportTerms(Taxonomy taxonomy, ExportIds ids)
{
    // With a number behind it, a login must fit into the 50 characters of wp_users.user_nicename.
    private const int MaxLogin = 40;

    private readonly Dictionary<(TermKind Kind, string Slug), int> idsBySlug = [];

    /// <summary>The term with these names. Only a subsection has more than one, the outermost first.</summary>
    public ExportTerm Describe(TermKind kind, IReadOnlyList<string> names)
    {
        var key = Term.GetKey(kind, names);
        var id = ids.GetId($"{kind} {key}");
        var known = taxonomy.Find(kind, key);
        return new(kind, id, ChooseSlug(kind, key, id), known?.Name ?? names[^1])
        {
            Parent = names.Count > 1 ? Describe(kind, [.. names.SkipLast(1)]) : null,
            Description = known is { IsHidden: false } ? known.Description : null,
        };
    }

    // WordPress finds no slug with a Latin accent, and takes only ASCII for a login. Names that differ here may
    // therefore meet there, as do the subsections of different sections.
    private string ChooseSlug(TermKind kind, string key, int id)
    {
        var words = kind == TermKind.Author ? Slug.Create(key, MaxLogin) : Slug.Create(key);
        if (words.Length == 0 || (kind == TermKind.Author && !words.All(char.IsAscii)))
            return $"{kind.ToString().ToLowerInvariant()}-{id}";
        var slug = Wxr.EncodeSlug(words);
        idsBySlug.TryAdd((kind, slug), id);
        return idsBySlug[(kind, slug)] == id ? slug : $"{slug}-{id}";
    }
}
