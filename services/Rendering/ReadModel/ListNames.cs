using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.Syndication;
using Broadsheet.Rendering.Syndication.Tv;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>
/// Names of the lists that an article is in. A section's list is named by its address (<see cref="SectionAddresses"/>).
/// The others have a prefix with a colon, which no address contains: <c>topic:owls</c>, <c>author:mara-velde</c>, in an
/// edition other than the first <c>topic:fa/…</c>.
/// </summary>
internal static class ListNames
{
    /// <summary>All articles of all editions.</summary>
    public const string All = "";

    public const string TopicPrefix = "topic:";
    public const string AuthorPrefix = "author:";

    private const string AlertPrefix = "alert:";
    private const string KindPrefix = "kind:";
    private const string SlugPrefix = "slug:";
    private const string CorrectionsPrefix = "corrections:";
    private const string FormerUrlPrefix = "former:";
    private const string WithdrawnPrefix = "withdrawn:";

    /// <summary>
    /// All lists of an article. A withdrawn one is only among the deletion marks of its feeds, and where its copies'
    /// addresses are looked up. Lists are stored: a change here, in <see cref="NameKey"/> or in <see cref="Slug"/>
    /// needs a new <see cref="IReadModel.Shape"/>.
    /// </summary>
    public static IReadOnlyList<string> ForArticle(Article article)
    {
        if (article.IsForgotten())
            return [];
        if (article.IsExpired())
            return [.. article.AlsoAs.Select(MergedCopy)];
        var edition = SectionAddresses.EditionOf(article);
        if (article.IsErased())
            return [Withdrawn(Edition(edition)), .. article.AlsoAs.Select(MergedCopy)];
        var lists = new List<string> { Edition(edition) };
        lists.AddRange(SectionAddresses.LevelsInEdition(article));
        foreach (var kind in new[] { TopicPrefix, AuthorPrefix })
            lists.AddRange(GetNames(kind, article).SelectMany(name => GetLists(kind, edition, name)));
        if (article.Notes.Count > 0)
            lists.Add(Corrections(edition));
        var formerUrls = (article.FormerUrls ?? []).Select(FormerUrl.ToKey).OfType<string>().Select(ForFormerUrl);
        if (article.Status != ArticleStatus.Published)
            return [.. lists.Select(Withdrawn).Union(article.AlsoAs.Select(MergedCopy)).Union(formerUrls)];
        lists.AddRange(formerUrls);
        // The releases that stored no section path had none of the built-in lists either.
        if (
            article.SectionPath is null
            && SectionAddresses.ForArticle(article) != ArticleAddress.GetSectionPath(article)
        )
            lists.Add(BeforeReserved(SectionAddresses.LevelsInEdition(article)[0]));
        if (article.Story is { Length: > 0 } story)
            lists.Add(Story(story));
        lists.AddRange(article.AlsoAs.Select(MergedCopy));
        if (article.Pin is not null)
            lists.Add(Pins(edition));
        if (article.Urgency == 1)
            lists.Add(Breaking(edition));
        if (article.Alert?.At is { } alerted)
            lists.Add(Alerts(alerted));
        if (article.Videos.Count > 0)
            lists.AddRange([TvVideo.List, TvVideo.List + Edition(edition)]);
        if (article.Audio.Count > 0)
            lists.AddRange([PodcastFeed.List, PodcastFeed.List + Edition(edition)]);
        lists.AddRange(StoryKinds.List(article).Select(kind => Kind(edition, kind)));
        return [All, .. lists.Distinct()];
    }

    /// <summary>The withdrawn articles of a list that has feeds.</summary>
    public static string Withdrawn(string list) => WithdrawnPrefix + list;

    /// <summary>Articles of an outermost section that are older than the built-in page of the same name.</summary>
    public static string BeforeReserved(string section) => "before-reserved:" + section;

    /// <summary>All articles of the edition with this segment.</summary>
    public static string Edition(string edition) => "edition:" + (edition.Length == 0 ? "first" : edition);

    /// <summary>Articles on a topic, in the edition with this segment; null if the name has no key.</summary>
    public static string? Topic(string edition, string name) => ForName(TopicPrefix, edition, name);

    /// <summary>Articles by an author; null if the name has no key.</summary>
    public static string? Author(string edition, string name) => ForName(AuthorPrefix, edition, name);

    /// <summary><see cref="Topic"/> or <see cref="Author"/>, by its prefix.</summary>
    public static string? ForName(string kind, string edition, string name) =>
        NameKey.Create(name) is { Length: > 0 } key ? BuildName(kind, edition, key) : null;

    /// <summary>Articles of all topics or authors that have this slug, but another key.</summary>
    public static string ForSlug(string kind, string edition, string slug) =>
        SlugPrefix + BuildName(kind, edition, slug.ToLowerInvariant());

    /// <summary>The article's topics or authors.</summary>
    public static IEnumerable<string> GetNames(string kind, Article article) =>
        kind == TopicPrefix ? article.Topics : article.Bylines.Select(byline => byline.Name);

    /// <summary>The list of a topic or an author, then those of its slugs; none if the name has no key.</summary>
    public static IReadOnlyList<string> GetLists(string kind, string edition, string name) =>
        NameKey.Create(name) is { Length: > 0 } key
            ?
            [
                BuildName(kind, edition, key),
                .. GetSlugs(name).Where(slug => slug != key).Select(slug => ForSlug(kind, edition, slug)),
            ]
            : [];

    /// <summary>The ends of a name's URLs in earlier releases. The first had C++ at <c>/topics/c</c>.</summary>
    public static IEnumerable<string> GetSlugs(string name) =>
        new[] { name, name.Replace('+', ' ').Replace('#', ' ') }
            .Distinct()
            .Select(spelling => Slug.Create(spelling))
            .Where(slug => slug.Length > 0)
            .Distinct();

    /// <summary>Articles about the same story, in all editions.</summary>
    public static string Story(string story) => "story:" + story;

    /// <summary>The one article into which another source's copy with this id was merged.</summary>
    public static string MergedCopy(string id) => "copy:" + id;

    /// <summary>Articles, withdrawn or not, that had the URL with this key: see <see cref="FormerUrl"/>.</summary>
    public static string ForFormerUrl(string key) => FormerUrlPrefix + key;

    /// <summary>Articles of an edition that are of one of the <see cref="StoryKinds"/>.</summary>
    public static string Kind(string edition, string kind) => BuildName(KindPrefix, edition, kind);

    /// <summary>Pinned articles of an edition.</summary>
    public static string Pins(string edition) => "pins:" + edition;

    /// <summary>Breaking news of an edition: articles of urgency 1.</summary>
    public static string Breaking(string edition) => "breaking:" + edition;

    /// <summary>Articles of all editions whose notification an editor has set for the same hour.</summary>
    public static string Alerts(DateTimeOffset time) =>
        AlertPrefix + time.UtcDateTime.ToString("yyyyMMddHH", CultureInfo.InvariantCulture);

    /// <summary>Articles of an edition with notes for readers.</summary>
    public static string Corrections(string edition) => CorrectionsPrefix + (edition.Length == 0 ? "first" : edition);

    /// <summary>Whether the list is one of <see cref="Corrections"/>, which has an order of its own.</summary>
    public static bool IsCorrections(string list) => list.StartsWith(CorrectionsPrefix, StringComparison.Ordinal);

    /// <summary>Whether the list belongs to a section.</summary>
    public static bool IsSection(string list) => list != All && !list.Contains(':', StringComparison.Ordinal);

    /// <summary>Whether a home page may show articles of the list.</summary>
    public static bool IsOnHome(string list) =>
        IsSection(list)
        || list.StartsWith(TopicPrefix, StringComparison.Ordinal)
        || list.StartsWith(AuthorPrefix, StringComparison.Ordinal)
        || list.StartsWith(KindPrefix, StringComparison.Ordinal)
        || list.StartsWith("edition:", StringComparison.Ordinal)
        || list.StartsWith("breaking:", StringComparison.Ordinal)
        || list.StartsWith("pins:", StringComparison.Ordinal);

    /// <summary>The tag of pages that show the list; null if another tag covers them.</summary>
    public static string? PageTagOf(string list) =>
        list == All
        || list.StartsWith("pins:", StringComparison.Ordinal)
        || list.StartsWith("copy:", StringComparison.Ordinal)
        || list.StartsWith(AlertPrefix, StringComparison.Ordinal)
        || list.StartsWith(FormerUrlPrefix, StringComparison.Ordinal)
        || list.StartsWith("breaking:", StringComparison.Ordinal)
        || list.StartsWith(TvVideo.List, StringComparison.Ordinal)
        || list.StartsWith(PodcastFeed.List, StringComparison.Ordinal)
            ? null
        : list.StartsWith(WithdrawnPrefix, StringComparison.Ordinal) ? PageTagOf(list[WithdrawnPrefix.Length..])
        : list.StartsWith(SlugPrefix, StringComparison.Ordinal) ? PageTagOf(list[SlugPrefix.Length..])
        : list.IndexOf(':', StringComparison.Ordinal) is var colon and > 0
            ? list[..(colon + 1)] + SectionAddresses.Encode(list[(colon + 1)..])
        : PageTags.ForSection(list);

    /// <summary>
    /// Encoded address of a topic's or author's page, for a list named by <see cref="Topic"/> or <see cref="Author"/>.
    /// </summary>
    public static string PathOf(string list)
    {
        var colon = list.IndexOf(':', StringComparison.Ordinal);
        var (folder, name) = (list[..colon] + "s", list[(colon + 1)..]);
        return name.IndexOf('/', StringComparison.Ordinal) is var slash and > 0
            ? $"/{SectionAddresses.Encode(name[..slash])}/{folder}/{SectionAddresses.Encode(name[(slash + 1)..])}"
            : $"/{folder}/{SectionAddresses.Encode(name)}";
    }

    private static string BuildName(string kind, string edition, string segment) =>
        kind + (edition.Length == 0 ? "" : edition + "/") + segment;
}
