using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Feeds;

namespace Broadsheet.Formats.Archives.WordPress;

/// <summary>The categories and tags of an export, and the section and topics that they give a post.</summary>
internal sealed partial class WordPressTerms
{
    private const string Category = "category";
    private const int MaxDepth = 20;

    // Taxonomies in which WordPress and plugins keep their own state, and those of authors.
    private static readonly HashSet<string> Internal =
    [
        .. "nav_menu link_category post_format language post_translations term_language term_translations".Split(' '),
        .. "translation_priority yst_prominent_words post_status following_users ef_usergroup".Split(' '),
        .. "ef_editorial_meta prominence product_type product_visibility amp_validation_error".Split(' '),
        .. WordPressAuthors.Taxonomies,
    ];

    private readonly Dictionary<(string Taxonomy, string Slug), WxrTerm> terms = [];
    private readonly Dictionary<string, WxrTerm> categoriesByName = [];

    /// <summary>A slug as WordPress makes it of a login or a simple name.</summary>
    public static string ToSlug(string name) => NoSlug().Replace(name.ToLowerInvariant(), "-").Trim('-');

    /// <summary>Reads a <c>wp:category</c>, <c>wp:tag</c> or <c>wp:term</c>.</summary>
    public void Declare(WxrElement element)
    {
        var (taxonomy, slug, name, prefix) = element.Name switch
        {
            "wp:category" => (Category, "wp:category_nicename", "wp:cat_name", "wp:category_"),
            "wp:tag" => ("post_tag", "wp:tag_slug", "wp:tag_name", "wp:tag_"),
            _ => (element.Find("wp:term_taxonomy") ?? "nav_menu", "wp:term_slug", "wp:term_name", "wp:term_"),
        };
        if (IsInternal(taxonomy) || element.FindLine(name) is not { } text)
            return;
        var term = Add(taxonomy, Uri.UnescapeDataString(element.Find(slug) ?? ToSlug(text)), text);
        term.Id = element.FindNumber("wp:term_id") is > 0 and var id ? id : term.Id;
        term.Parent ??= element.FindLine(prefix + "parent");
        term.Description ??= element.FindLine(prefix + "description");
    }

    /// <summary>Notes the terms of a post. An export of some posts only declares none of them.</summary>
    public void Use(WxrItem post)
    {
        foreach (var (taxonomy, slug, name) in post.Terms.Where(term => !IsInternal(term.Taxonomy)))
            Add(taxonomy, slug, name).Use(post);
        foreach (var category in FindSection(post))
        {
            category.Use(post);
            category.IsSection |= post.IsPublished;
        }
    }

    /// <summary>The path of the primary category, and the names of all other terms.</summary>
    public (IReadOnlyList<string> Section, IReadOnlyList<string> Topics) Classify(WxrItem post)
    {
        var section = FindSection(post);
        return (
            section.ConvertAll(term => term.Name),
            [.. ListTerms(post).Except(section).Select(term => term.Name).Distinct()]
        );
    }

    /// <summary>The categories, parents first, and then the tags.</summary>
    public List<Func<Uri, ArchiveTerm>> ListEntries(out int categories)
    {
        var kept = terms.Values.Where(term => !IsPlaceholder(term)).ToList();
        categories = kept.Count(term => term.Taxonomy == Category);
        return
        [
            .. kept.OrderBy(term => term.Taxonomy == Category ? ListPath(term).Count : int.MaxValue)
                .Select(term => (Func<Uri, ArchiveTerm>)(home => ToEntry(term, home))),
        ];
    }

    /// <summary>The old URLs of “Uncategorized”, which becomes no list here.</summary>
    public List<string> ListPlaceholderUrls(Uri home) =>
        [.. terms.Values.Where(IsPlaceholder).SelectMany(term => ToEntry(term, home).OldUrls)];

    /// <summary>The name and relative URL of a term, for a menu.</summary>
    public ArchiveLink? FindLink(long id) =>
        terms.Values.FirstOrDefault(term => term.Id == id) is { } found
            ? new ArchiveLink(found.Name, GetPath(found))
            : null;

    private static bool IsInternal(string taxonomy) =>
        Internal.Contains(taxonomy) || taxonomy.StartsWith("wp_", StringComparison.Ordinal);

    private static bool IsPlaceholder(WxrTerm term) =>
        term.Taxonomy == Category && char.IsLetter(term.Name[0]) && FeedItemCleaner.NoTopic().IsMatch(term.Name);

    private WxrTerm Add(string taxonomy, string slug, string name)
    {
        if (!terms.TryGetValue((taxonomy, slug), out var term))
            terms[(taxonomy, slug)] = term = new WxrTerm(taxonomy, slug, name);
        if (taxonomy == Category)
            categoriesByName.TryAdd(name, term);
        return term;
    }

    private IEnumerable<WxrTerm> ListTerms(WxrItem post) =>
        post
            .Terms.Select(term => terms.GetValueOrDefault((term.Taxonomy, term.Slug)))
            .OfType<WxrTerm>()
            .Where(term => !IsPlaceholder(term));

    // Without a primary category of an SEO plugin, the most specific one counts, and of those the first.
    private List<WxrTerm> FindSection(WxrItem post)
    {
        var primary = WxrElement.ParseNumber(post.FindValue(WordPressPlugins.PrimaryCategoryFields));
        return ListTerms(post)
            .Where(term => term.Taxonomy == Category)
            .Select(ListPath)
            .MaxBy(path => primary > 0 && path[^1].Id == primary ? int.MaxValue : path.Count)
            ?? [];
    }

    private List<WxrTerm> ListPath(WxrTerm term)
    {
        List<WxrTerm> path = [term];
        // WXR 1.0 gives the parent's name instead of its slug.
        while (
            path.Count < MaxDepth
            && path[0].Parent is { } parent
            && (
                terms.GetValueOrDefault((term.Taxonomy, Uri.UnescapeDataString(parent)))
                ?? (term.Taxonomy == Category ? categoriesByName.GetValueOrDefault(parent) : null)
            )
                is { } found
            && !path.Contains(found)
            && !IsPlaceholder(found)
        )
            path.Insert(0, found);
        return path;
    }

    private static string GetBase(WxrTerm term) =>
        term.Taxonomy == "post_tag" ? "tag" : ArchiveUrl.Encode(term.Taxonomy);

    private string GetPath(WxrTerm term) =>
        $"{GetBase(term)}/{string.Join('/', ListPath(term).Select(part => ArchiveUrl.Encode(part.Slug)))}/";

    private ArchiveTerm ToEntry(WxrTerm term, Uri home)
    {
        var (isCategory, slug) = (term.Taxonomy == Category, ArchiveUrl.Encode(term.Slug));
        string[] paths = [GetPath(term), $"{GetBase(term)}/{slug}/"];
        var query =
            isCategory ? (term.Id > 0 ? $"?cat={term.Id}" : null)
            : term.Taxonomy == "post_tag" ? $"?tag={slug}"
            : null;
        return new ArchiveTerm
        {
            Id = $"{term.Taxonomy}/{term.Slug}",
            Kind = isCategory ? ArchiveTermKind.Category : ArchiveTermKind.Tag,
            Name = term.Name,
            Slug = term.Slug,
            Parents = isCategory ? [.. ListPath(term).SkipLast(1).Select(parent => parent.Name)] : [],
            Description = term.Description,
            IsInUse = term.IsInUse,
            Languages = [.. term.Languages],
            IsTopicOnly = isCategory && term.IsInUse && !term.IsSection,
            OldUrls = ArchiveUrl.ToPaths(home, [.. paths, query]),
            OldFeedUrls = ArchiveUrl.ToPaths(home, paths.Select(path => path + "feed/")),
        };
    }

    [GeneratedRegex(@"[^\w]+", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex NoSlug();

    private sealed class WxrTerm(string taxonomy, string slug, string name)
    {
        public string Taxonomy => taxonomy;

        public string Slug => slug;

        public string Name => name;

        public long Id { get; set; }

        public string? Parent { get; set; }

        public string? Description { get; set; }

        public HashSet<string?> Languages { get; } = [];

        public bool IsInUse => Languages.Count > 0;

        public bool IsSection { get; set; }

        public void Use(WxrItem post)
        {
            if (post.IsPublished)
                Languages.Add(WordPressPosts.FindLanguage(post));
        }
    }
}
