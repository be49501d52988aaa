using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Views;

namespace Broadsheet.Rendering.Pages;

/// <summary>
/// Tags that tell the gateway's cache what a page shows. Each page has them in <c>Cache-Tag</c>, and <see
/// cref="PagesChanged"/> names those that changed.
/// </summary>
internal static class PageTags
{
    public const string Home = "home";
    public const string Feed = "feed";

    /// <summary>Tag of the pages of the house. An edit evicts them by <see cref="Navigation"/>.</summary>
    public const string House = "house";

    /// <summary>Tag of all pages with the navigation. It changes when there is a new outermost section.</summary>
    public const string Navigation = "navigation";

    /// <summary>
    /// Tag of all that depends on the site's settings, sections and authors. <see cref="PageResponse"/> adds it. The
    /// word <c>site</c> is taken: it purges a whole CDN, pictures included.
    /// </summary>
    public const string Site = "settings";

    /// <summary>Tag of all pages that list mirrors.</summary>
    public const string Mirrors = "mirrors";

    /// <summary>Tag of the pages that have the built-in theme because the site's own has failed.</summary>
    public const string Fallback = "fallback";

    private const int UrgentThreshold = 2;
    private const int MaxNote = 200;

    // Older articles are not announced as news. They arrive when a service was down, or when the export is read again.
    private static readonly TimeSpan MaxNewsAge = TimeSpan.FromMinutes(10);

    // An archive that is imported today is not news.
    private static readonly TimeSpan MaxAgeOfNew = TimeSpan.FromHours(2);

    /// <summary>Tag of the assets of a version of a theme, which leave the caches when it is deleted.</summary>
    public static string ForTheme(string id) => "theme:" + id;

    /// <summary>Tag of all pages that show the article, even as a line in a list.</summary>
    public static string ForArticle(Article article) => ArticleTag.FromId(article.Id);

    /// <summary>
    /// Tag of all pages that show only a line with the article's headline. They stay valid while its text changes: a
    /// much read article stands on thousands of pages, and is corrected often.
    /// </summary>
    public static string ForHeadline(Article article) => ArticleTag.ForHeadline(article.Id);

    /// <summary>
    /// Tag of all pages that show a card with the article's headline, standfirst and picture, as related articles are
    /// shown. They too stay valid while its text changes.
    /// </summary>
    public static string ForCard(Article article) => ArticleTag.ForCard(article.Id);

    /// <summary>Tag of the pages that show the posts of a live blog, or the time of the last one.</summary>
    public static string ForPosts(string articleId) => "posts:" + articleId;

    /// <summary>Tags of the articles on a front page or in a list, and of the posts of its live blogs.</summary>
    public static IEnumerable<string> ForList(IEnumerable<Article> articles, PageContext context) =>
        articles
            .Select(ForArticle)
            .Concat(articles.Select(article => article.Id).Where(context.LiveUpdates.ContainsKey).Select(ForPosts));

    /// <summary>
    /// Tag of no page: every open page of an edition subscribes to it for news of high urgency. The gateway knows it by
    /// its first word.
    /// </summary>
    public static string ForUrgent(string edition) => edition.Length == 0 ? "urgent" : "urgent:" + edition;

    /// <summary>Tag of a section's lists; percent-encoded, because headers are ASCII.</summary>
    public static string ForSection(string address) => "section:" + SectionAddresses.Encode(address);

    /// <summary>
    /// Tags that change when a version replaces another: the article, its headline and card if they look different,
    /// home, the feed, and every section, topic, author and story of either version.
    /// </summary>
    public static IReadOnlyList<string> GetChanges(StoredVersion stored) =>
        [
            Home,
            Feed,
            ForArticle(stored.Article),
            .. stored.IsHeadlineChanged ? [ForHeadline(stored.Article)] : Array.Empty<string>(),
            .. stored.IsCardChanged ? [ForCard(stored.Article)] : Array.Empty<string>(),
            .. ListNames
                .ForArticle(stored.Article)
                .Union(stored.ListsBefore)
                .Select(ListNames.PageTagOf)
                .OfType<string>()
                .Distinct(),
        ];

    /// <summary>The event for several stored versions, each tag once.</summary>
    public static PagesChanged GetChanges(IReadOnlyList<StoredVersion> stored, DateTimeOffset changedAt) =>
        new()
        {
            Tags = [.. stored.SelectMany(GetChanges).Distinct()],
            QuietTags = FindQuietTags(stored.ToLookup(version => version.Article.IsAsImported())),
            Gone =
            [
                .. stored
                    .Where(version => version.Article.Status == ArticleStatus.Withdrawn)
                    .SelectMany(version => ArticleTag.ListAll(version.Article.Id))
                    .Distinct(),
            ],
            Restricted = FindRestrictedTags(stored),
            ChangedAt = changedAt,
        };

    /// <summary>
    /// The message to open pages about a version. Null if the model holds another version, if the version is silent,
    /// or if the article is old or under embargo.
    /// </summary>
    public static PageChange? CreatePageChange(
        Article article,
        DateTimeOffset storedAt,
        StoredVersion stored,
        DateTimeOffset now,
        int firstPublicVersion = 1
    ) =>
        stored.Article.Version != article.Version
        || stored.IsSilent
        || article.IsAsImported()
        || now - storedAt > MaxNewsAge
        || article.Embargo > now
        || (
            article.Version == firstPublicVersion
            && article.Status == ArticleStatus.Published
            && now - GetNewsTime(article) > MaxAgeOfNew
        )
            ? null
            : new PageChange
            {
                ArticleId = article.Id,
                Version = article.Version,
                Kind =
                    article.Status == ArticleStatus.Withdrawn ? PageChangeKind.Withdrawn
                    : article.Version > firstPublicVersion ? PageChangeKind.Updated
                    : PageChangeKind.New,
                Headline = new Presentation(article, UiStrings.FindOrEnglish(article.Language)).Headline,
                Path = article.Path!,
                Language = article.Language,
                Note = FindNote(article) is { } note ? BodyView.Truncate(note.Text, MaxNote) : null,
                Tags =
                    article.Urgency <= UrgentThreshold && !article.IsRetracted()
                        ? [.. GetChanges(stored), ForUrgent(SectionAddresses.EditionOf(article))]
                        : GetChanges(stored),
            };

    private static List<string>? FindRestrictedTags(IEnumerable<StoredVersion> stored) =>
        stored
            .Select(version => version.Article)
            .Where(article => article is { RestrictedTo: not null, Version: > 1 })
            .Select(ForArticle)
            .ToList()
            is [_, ..] tags
            ? tags
            : null;

    private static List<string>? FindQuietTags(ILookup<bool, StoredVersion> isImported) =>
        isImported.Contains(true)
            ? [.. isImported[true].SelectMany(GetChanges).Except(isImported[false].SelectMany(GetChanges))]
            : null;

    private static ArticleNote? FindNote(Article article) =>
        article.Notes.LastOrDefault(note => note.Version == article.Version && note.Language == article.Language);

    // The end of an embargo makes an older article news.
    private static DateTimeOffset GetNewsTime(Article article) =>
        article.Embargo > article.FirstPublished ? article.Embargo.Value : article.FirstPublished;
}
