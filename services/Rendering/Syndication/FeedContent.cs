using Broadsheet.Contracts;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;

namespace Broadsheet.Rendering.Syndication;

/// <summary>A page of a feed, independent of its format.</summary>
internal sealed record FeedContent
{
    public required SiteOptions Site { get; init; }

    /// <summary>Limits on the content of feeds.</summary>
    public required SyndicationOptions Syndication { get; init; }

    /// <summary>Name of the list, with the site's name if it differs.</summary>
    public required string Title { get; init; }

    /// <summary>
    /// Encoded address, below the site, of the web page with the same list: <c>/</c>, <c>/news/politics</c>.
    /// </summary>
    public required string Path { get; init; }

    /// <summary>Language of the list as a BCP 47 tag.</summary>
    public required string Language { get; init; }

    /// <summary>The articles with their bodies, newest first.</summary>
    public required IReadOnlyList<Article> Articles { get; init; }

    /// <summary>Withdrawn articles, the latest first. Only id, version and update time may be shown.</summary>
    public IReadOnlyList<Article> Withdrawn { get; init; } = [];

    /// <summary>The pinned and the latest posts of live blogs, by the id of the article.</summary>
    public ILookup<string, LivePost> Posts { get; init; } = Array.Empty<LivePost>().ToLookup(post => post.ArticleId);

    /// <summary>Page number, from 1.</summary>
    public int PageNumber { get; init; } = 1;

    /// <summary>There is a next page.</summary>
    public bool HasMore { get; init; }

    /// <summary>
    /// The latest change of its articles. It is not the current time, so that the same articles produce the same feed.
    /// </summary>
    public DateTimeOffset Updated =>
        Articles.Concat(Withdrawn).Select(GetLastChange).DefaultIfEmpty(DateTimeOffset.UnixEpoch).Max();

    /// <summary>The latest change of an article or of its posts in this feed.</summary>
    public DateTimeOffset GetLastChange(Article article) =>
        Posts[article.Id].Select(post => post.Updated).Append(article.Updated).Max();

    /// <summary>Address of the hub that tells subscribers of changes: the site's own, unless another is set.</summary>
    public string Hub => Syndication.Hub is { Length: > 0 } hub ? hub : Site.AddressOf("/websub");

    /// <summary>Absolute address of a page of this feed.</summary>
    public string AddressOf(FeedFormat format, int number) =>
        Site.AddressOf(format.PathFor(Path) + (number == 1 ? "" : $"?page={number}"));

    /// <summary>
    /// The article's permanent id in all feeds: its permanent link, which does not change with the headline.
    /// </summary>
    public string IdOf(Article article) => Site.GetAddresses().GetId("/articles/" + article.Id);

    /// <summary>Sections and topics without duplicates and without names that XML cannot represent.</summary>
    public static IEnumerable<string> CategoriesOf(Article article) =>
        article
            .Section.Concat(article.Topics)
            .Select(XmlDocumentWriter.RemoveInvalid)
            .Where(name => !string.IsNullOrWhiteSpace(name))
            .Distinct();

    /// <summary>One or two sentences of plain text.</summary>
    public static string SummaryOf(Article article) =>
        article.Standfirst is { Length: > 0 } standfirst
            ? standfirst
            : BodyView.Excerpt(PlacedRecordings.RemoveUnnamed(article.Body), 300);
}
