using Broadsheet.Contracts;
using Broadsheet.Site.Urls;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Site.Terms;

/// <summary>The order and the filters that the lists of stored articles and of the review queue share.</summary>
public sealed class ArticleFilter
{
    /// <summary>The value of <see cref="Has"/> for translations whose original has changed.</summary>
    public const string HasOriginalChange = "originalChange";

    /// <summary>The value of <see cref="Has"/> for stories that the desk has written, edited or released.</summary>
    public const string HasDesk = "desk";

    /// <summary>The most ids of one request, which then fits any server's limit for a URL.</summary>
    public const int MaxIds = 200;

    private readonly string? section;
    private readonly string? source;
    private readonly string? text;
    private readonly string[] authors;
    private readonly string[] topics;
    private readonly string? language;
    private readonly string? maker;
    private readonly string? originalId;
    private readonly string[] sectionNames;
    private readonly string sectionSlugs;

    private ArticleFilter(IQueryCollection query, SiteOptions? site)
    {
        (section, source, text) = (Read(query, "section")?.Trim('/'), Read(query, "source"), Read(query, "text"));
        if (section is not null && site is not null)
            section = TermAddress.Unspell(site, section);
        (authors, topics) = (ListSpellings(Read(query, "author")), ListSpellings(Read(query, "topic")));
        (language, maker) = (Read(query, "language"), Read(query, "by"));
        originalId = Read(query, "translationOf");
        Story = Read(query, "story");
        Ids = Read(query, "ids")?.Split(',');
        sectionNames = section?.Split('/', StringSplitOptions.TrimEntries) ?? [];
        sectionSlugs = SectionLimit.ToPath(sectionNames);
    }

    /// <summary>Whether the list begins with the newest change.</summary>
    public bool IsNewestFirst { get; private init; }

    /// <summary>The exact name of a story; null for all.</summary>
    public string? Story { get; }

    /// <summary>The ids of the only articles to list; null for all.</summary>
    public IReadOnlyList<string>? Ids { get; }

    public ArticleKind? Kind { get; private init; }

    /// <summary>
    /// <c>proposals</c>, <c>plans</c>, <c>pin</c>, <see cref="HasOriginalChange"/>, <see cref="HasDesk"/> or null.
    /// <see cref="Matches"/> does not check it.
    /// </summary>
    public string? Has { get; private init; }

    public DateTimeOffset? PublishedSince { get; private init; }

    public DateTimeOffset? PublishedBefore { get; private init; }

    /// <summary>Reads a query. An unknown value is an error, because an empty list would mislead.</summary>
    public static Result<ArticleFilter> Parse(
        IQueryCollection query,
        TimeZoneInfo? zone = null,
        SiteOptions? site = null
    )
    {
        if (Read(query, "ids")?.Split(',').Length > MaxIds)
            return new Problem($"ids: give at most {MaxIds}, with commas between them.");
        var times = new Dictionary<string, DateTimeOffset?>();
        foreach (var name in (string[])["publishedSince", "publishedBefore"])
            if (
                Read(query, name) is { } typed
                && (times[name] = WallTime.Parse(typed, zone ?? TimeZoneInfo.Utc)) is null
            )
                return new Problem($"{name}: give a date like 2026-05-03, or an RFC 3339 time.");
        var (order, has, kind) = (Read(query, "order"), Read(query, "has"), Read(query, "kind"));
        var known = Enum.GetValues<ArticleKind>().Cast<ArticleKind?>().FirstOrDefault(one => IsSame($"{one}", kind));
        return order is not (null or "oldest" or "newest") ? new Problem("order: give oldest or newest.")
            : has is not (null or "proposals" or "plans" or "pin" or HasOriginalChange or HasDesk)
                ? new Problem("has: give proposals, plans, pin, originalChange or desk.")
            : kind is not null && known is null
                ? new Problem($"kind: give one of {string.Join(", ", Enum.GetNames<ArticleKind>())}.")
            : new ArticleFilter(query, site)
            {
                IsNewestFirst = order == "newest",
                Has = has,
                Kind = known,
                PublishedSince = times.GetValueOrDefault("publishedSince"),
                PublishedBefore = times.GetValueOrDefault("publishedBefore"),
            };
    }

    /// <summary>Whether an article, last changed by this key, person or source, is in the list.</summary>
    public bool Matches(Article article, string? by) =>
        (Kind is null || article.Kind == Kind)
        && !(article.FirstPublished < PublishedSince || article.FirstPublished >= PublishedBefore)
        && (originalId is null || article.TranslationOf?.Id == originalId)
        && (Ids is null || Ids.Contains(article.Id))
        && (Story is null || article.Story == Story)
        && (maker is null || IsSame(by, maker))
        && (source is null || IsSame(article.Source.Name, source))
        && (authors is [] || article.Bylines.Any(byline => authors.Any(author => IsSame(byline.Name, author))))
        && (topics is [] || article.Topics.Any(name => topics.Any(topic => IsSame(name, topic))))
        && (language is null || IsWithin(article.Language, language, '-'))
        && (section is null || IsInSection(article, section))
        && (
            text is null
            || article.Headline.Contains(text, StringComparison.OrdinalIgnoreCase)
            || article.Body.Contains(text, StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>
    /// The terms under which an index must list an article, in any case. They are stored: a change needs a new index.
    /// </summary>
    public static IEnumerable<string> GetTerms(Article article, string? by) =>
        [
            .. article.Bylines.Select(byline => "author:" + byline.Name),
            .. article.Topics.Select(name => "topic:" + name),
            .. GetLevels(SectionLimit.ToPath(article.Section), '/')
                .Union(article.Path is null ? [] : GetLevels(ArticleAddress.GetSectionPath(article), '/'))
                .Select(path => "section:" + path),
            .. GetLevels(article.Language, '-').Select(tag => "language:" + tag),
            .. article.Kind is null ? [] : new[] { $"kind:{article.Kind}" },
            .. article.TranslationOf is { } original ? ["original:", "original:" + original.Id] : Array.Empty<string>(),
            "source:" + article.Source.Name,
            "by:" + by,
        ];

    /// <summary>
    /// Terms of which each matching article has at least one, from the filter that is usually the narrowest. Empty if
    /// no filter has terms.
    /// </summary>
    /// <param name="sections">A <see cref="SectionLimit"/> that applies too.</param>
    public IReadOnlyList<string> ChooseTerms(string? sections) =>
        originalId is not null || Has == HasOriginalChange ? ["original:" + originalId]
        : authors is not [] ? [.. authors.Select(author => "author:" + author)]
        : topics is not [] ? [.. topics.Select(topic => "topic:" + topic)]
        : maker is not null ? ["by:" + maker]
        : Kind is not null ? [$"kind:{Kind}"]
        : section is not null ? ["section:" + section, "section:" + sectionSlugs]
        : source is not null ? ["source:" + source]
        : sections is not null ? [.. sections.Split(' ').Select(path => "section:" + path)]
        : language is not null ? ["language:" + language]
        : [];

    // Turkish pairs I with ı and İ with i, which the stored terms keep apart. So a name is also looked for as Turkish
    // writes it in capitals, in small letters, and with a capital at the start of each word.
    private static string[] ListSpellings(string? name)
    {
        if (name is null)
            return [];
        var (upper, lower) = (name.Replace('i', 'İ').Replace('ı', 'I'), name.Replace('I', 'ı').Replace('İ', 'i'));
        var title = string.Concat(
            name.Select((_, at) => at > 0 && char.IsLetter(name[at - 1]) ? lower[at] : upper[at])
        );
        return [.. new[] { name, upper, lower, title }.Distinct(StringComparer.OrdinalIgnoreCase)];
    }

    private static IEnumerable<string> GetLevels(string name, char separator)
    {
        var parts = name.Split(separator);
        return parts.Select((_, index) => string.Join(separator, parts.Take(index + 1)));
    }

    // A path means one edition, and names mean all. An item in review has no path yet.
    private bool IsInSection(Article article, string wanted) =>
        article.Path is not null && IsWithin(ArticleAddress.GetSectionPath(article), wanted, '/')
        || (article.Path is null || wanted != sectionSlugs || article.Section[0] == sectionNames[0])
            && SectionLimit.Includes(sectionSlugs, article);

    private static bool IsWithin(string name, string outer, char separator) =>
        (name + separator).StartsWith(outer + separator, StringComparison.OrdinalIgnoreCase);

    private static bool IsSame(string? a, string? b) => string.Equals(a, b, StringComparison.OrdinalIgnoreCase);

    private static string? Read(IQueryCollection query, string name) =>
        query[name].ToString() is { Length: > 0 } value ? value : null;
}
