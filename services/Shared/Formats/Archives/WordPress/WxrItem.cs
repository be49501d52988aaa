using Broadsheet.Formats.Text;

namespace Broadsheet.Formats.Archives.WordPress;

/// <summary>An item of an export: a post, page, attachment or anything else that WordPress stores as a post.</summary>
internal sealed class WxrItem(WxrElement element)
{
    public WxrElement Element => element;

    public long Id { get; } = element.FindNumber("wp:post_id");

    public string Type { get; } = element.Find("wp:post_type") ?? "post";

    public string? Status { get; } = element.Find("wp:status");

    public long Parent => element.FindNumber("wp:post_parent");

    /// <summary>Its word in URLs, decoded.</summary>
    public string? Slug => element.Find("wp:post_name") is { } name ? Uri.UnescapeDataString(name) : null;

    public bool HasPassword => element.Find("wp:post_password") is not null;

    public bool IsPublished => Status == "publish" && !HasPassword;

    /// <summary>Custom fields by key. Values can be large, so they stay undecoded.</summary>
    public ILookup<string, WxrElement> Fields =>
        field ??= element
            .Children.Where(child => child.Name == "wp:postmeta")
            .ToLookup(child => child.Find("wp:meta_key") ?? "");

    /// <summary>Its categories, tags and terms of other taxonomies, with decoded slugs.</summary>
    public IReadOnlyList<(string Taxonomy, string Slug, string Name)> Terms => field ??= ReadTerms();

    public IEnumerable<string> ListValues(string key) =>
        Fields[key].Select(meta => meta.Find("wp:meta_value")).OfType<string>();

    /// <summary>The value of the first of these custom fields that has one.</summary>
    public string? FindValue(params IEnumerable<string> keys) => keys.SelectMany(ListValues).FirstOrDefault();

    /// <inheritdoc cref="WxrElement.FindTime"/>
    public DateTime? FindTime(string name) => element.FindTime(name);

    private List<(string Taxonomy, string Slug, string Name)> ReadTerms()
    {
        var terms = new List<(string Taxonomy, string Slug, string Name)>();
        // WXR 1.0 names each term twice, once without its slug, and calls the taxonomy of tags "tag".
        foreach (
            var (term, slug) in element
                .Children.Where(child => child.Name == "category")
                .Select(term => (term, slug: term.FindAttribute("nicename")))
                .OrderBy(pair => pair.slug is null)
        )
        {
            var taxonomy = (term.FindAttribute("domain") ?? "category") is var domain and not "tag"
                ? domain
                : "post_tag";
            if (
                TitleText.Read(term.Text) is { } name
                && (slug is not null || !terms.Exists(other => other.Taxonomy == taxonomy && other.Name == name))
            )
                terms.Add((taxonomy, slug is null ? WordPressTerms.ToSlug(name) : Uri.UnescapeDataString(slug), name));
        }
        return terms;
    }
}
