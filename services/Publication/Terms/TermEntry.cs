using Broadsheet.Site.Terms;

namespace Broadsheet.Publication.Terms;

/// <summary>A term that has a record, an entry in the publication's file, or articles.</summary>
/// <param name="Key">See <see cref="Term.GetKey"/>.</param>
/// <param name="Term">Its values. A topic or author whose spelling was not read has its key as its name.</param>
/// <param name="Usage">Its articles in each edition, also those under a section's names in other editions.</param>
internal sealed record TermEntry(string Key, Term Term, IReadOnlyList<TermUsage> Usage)
{
    public int Articles => Usage.Sum(usage => usage.Count);

    /// <summary>Key of a section's parent; empty for all others.</summary>
    public string ParentKey => GetParentKey(Key);

    /// <summary>The key that a section's URL would have as a name; null if the URL has its own key.</summary>
    public string? SpeltKey => Term.UrlSlug is { } slug ? $"{ParentKey}/{slug}".TrimStart('/') : null;

    public static string GetParentKey(string key) => key[..Math.Max(0, key.LastIndexOf('/'))];
}
