namespace Broadsheet.Contracts;

/// <summary>
/// An article, as all services exchange it. Only <see cref="Body"/> is HTML; all other texts are plain. Times are UTC
/// in whole milliseconds, which every store can represent.
/// </summary>
public sealed record Article : ExtensibleRecord
{
    /// <summary>
    /// 16 characters of <c>a-z0-9</c>, derived from the source's own identifier: the same item always has the same id.
    /// </summary>
    public required string Id { get; init; }

    /// <summary>
    /// 1 for the first stored version, and one more for each further one. 0 before the article is stored.
    /// </summary>
    public int Version { get; init; }

    /// <summary>Whether readers may see the article.</summary>
    public ArticleStatus Status { get; init; } = ArticleStatus.Published;

    /// <summary>Language of the text as a BCP 47 tag, for example <c>en</c>, <c>fa</c>, <c>zh-Hant</c>.</summary>
    public required string Language { get; init; }

    /// <summary>
    /// Names of the section and its subsections, outermost first: <c>News</c>, <c>Politics</c>. Never empty.
    /// </summary>
    public required IReadOnlyList<string> Section { get; init; }

    /// <summary>The title that readers see.</summary>
    public required string Headline { get; init; }

    /// <summary>
    /// The chosen words of its URL, which a new headline leaves alone. If absent, the URL follows the headline.
    /// </summary>
    public string? Slug { get; init; }

    /// <summary>One or two sentences under the headline that summarise the article.</summary>
    public string? Standfirst { get; init; }

    /// <summary>Names of the authors, in the order of the source.</summary>
    public IReadOnlyList<Byline> Bylines { get; init; } = [];

    /// <summary>Place from which it was reported, sometimes with a date, as printed: <c>GENEVA, 3 May</c>.</summary>
    public string? Dateline { get; init; }

    /// <summary>
    /// The text as a sanitised HTML subset: <c>p h2 h3 h4 ul ol li dl dt dd details summary blockquote aside figure
    /// figcaption img pre code table caption thead tbody tr th td a em strong s mark del ins sub sup br hr abbr cite q
    /// time ruby rt rp</c>. Addresses are http(s) or links to its own notes. There are no styles, scripts or event
    /// attributes. Only Ingestion creates this text.
    /// </summary>
    public required string Body { get; init; }

    /// <summary>
    /// Pictures, the lead picture first. Pictures in the body are listed too if the site has copies of them; the body
    /// keeps their original URLs. A restricted article may begin with an empty entry in place of a lead.
    /// </summary>
    /// <remarks>See <see cref="EmptyLead"/>.</remarks>
    public IReadOnlyList<Picture> Pictures { get; init; } = [];

    /// <summary>Videos, the lead video first.</summary>
    public IReadOnlyList<Video> Videos { get; init; } = [];

    /// <summary>Sound recordings, the main one first.</summary>
    public IReadOnlyList<AudioFile> Audio { get; init; } = [];

    /// <summary>Subjects in free words, in the order of the source.</summary>
    public IReadOnlyList<string> Topics { get; init; } = [];

    /// <summary>Time at which its source first published it.</summary>
    public required DateTimeOffset FirstPublished { get; init; }

    /// <summary>
    /// Time at which the story last changed. Of two copies, the one with the later time is newer.
    /// </summary>
    public required DateTimeOffset Updated { get; init; }

    /// <summary>
    /// Time of the last housekeeping since <see cref="Updated"/>, such as a new topic; absent if there was none.
    /// </summary>
    public DateTimeOffset? Refiled { get; init; }

    /// <summary>End of the embargo, if the source has set one. The article must not be shown earlier.</summary>
    public DateTimeOffset? Embargo { get; init; }

    /// <summary>Time at which the right to publish it ends. The site withdraws the article then.</summary>
    public DateTimeOffset? Expires { get; init; }

    /// <summary>
    /// Urgency from 1 (a flash) to 9, as in ninjs, NewsML-G2 and NITF; absent if the source gives none.
    /// </summary>
    public int? Urgency { get; init; }

    /// <summary>
    /// Time at which it was marked as breaking news, if that is not <see cref="FirstPublished"/>. Storage sets it in
    /// events and exports only.
    /// </summary>
    public DateTimeOffset? BreakingSince { get; init; }

    /// <summary>The kind of text; absent for a plain report.</summary>
    public ArticleKind? Kind { get; init; }

    /// <summary>Time at which the coverage of a live blog ended. Afterwards it gets no more posts.</summary>
    public DateTimeOffset? LiveEnded { get; init; }

    /// <summary>Its key points, each a sentence; absent if the source gives none.</summary>
    public IReadOnlyList<string>? KeyPoints { get; init; }

    /// <summary>The title for search engines and link previews. If absent, they get the headline.</summary>
    public string? MetaTitle { get; init; }

    /// <summary>The description for search engines and link previews. If absent, they get the standfirst.</summary>
    public string? MetaDescription { get; init; }

    /// <summary>
    /// An uploaded picture for link previews, which the page does not show. If absent, they get the lead picture.
    /// </summary>
    public Picture? SharePicture { get; init; }

    /// <summary>The absolute URL that search engines should prefer. If absent, that is the article's own.</summary>
    public string? CanonicalUrl { get; init; }

    /// <summary>True if search engines are asked to leave it out; otherwise absent.</summary>
    public bool? NoIndex { get; init; }

    /// <summary>
    /// The readers who get more than the teaser: <c>members</c>, <c>paid</c> or ids of tiers. Absent if it is free.
    /// </summary>
    /// <remarks>
    /// See <see cref="AccessLevels"/>. On its way to Storage, null keeps a restriction and an empty list lifts it.
    /// </remarks>
    public IReadOnlyList<string>? RestrictedTo { get; init; }

    /// <summary>The full content for members. Present only where the other fields have just the teaser.</summary>
    /// <remarks>See <see cref="Paywall"/>.</remarks>
    public RestrictedContent? Restricted { get; init; }

    /// <summary>Carries the unknown fields of <see cref="Restricted"/> while the article is whole.</summary>
    internal RestrictedContent? JoinedFrom { get; init; }

    /// <summary>Name of the sponsor who paid for the article; absent for editorial content.</summary>
    public string? SponsoredBy { get; init; }

    /// <summary>The key of one of the theme's templates. An unknown one gives the default.</summary>
    public string? Template { get; init; }

    /// <summary>Time at which it will be unpublished. The field is cleared when that happens.</summary>
    public DateTimeOffset? UnpublishAt { get; init; }

    /// <summary>The article that this one translates; absent for an original.</summary>
    public OriginalLink? TranslationOf { get; init; }

    /// <summary>Ids of the articles that an editor has named as related; absent if none.</summary>
    public IReadOnlyList<string>? RelatedIds { get; init; }

    /// <summary>The desk's choices for its push notification; absent for the usual one.</summary>
    public ArticleAlert? Alert { get; init; }

    /// <summary>The uploaded documents that the body links to; absent if none. Storage lists them.</summary>
    public IReadOnlyList<LinkedDocument>? Documents { get; init; }

    /// <summary>
    /// The ids of the body's tables, in their order; absent while they are 1, 2, 3 and so on. Storage gives them.
    /// </summary>
    public IReadOnlyList<int>? TableIds { get; init; }

    /// <summary>Its pinned place at the top of the home page, from 1; absent if it is not pinned.</summary>
    public int? Pin { get; init; }

    /// <summary>End of the pin; absent if an operator must end it.</summary>
    public DateTimeOffset? PinnedUntil { get; init; }

    /// <summary>Notes for readers about changes, the oldest first.</summary>
    public IReadOnlyList<ArticleNote> Notes { get; init; } = [];

    /// <summary>The public part of a kill; absent unless an operator has killed the article.</summary>
    public KillNotice? Kill { get; init; }

    /// <summary>
    /// Name of the story that it belongs to. Near copies and translations of a report have the same one.
    /// </summary>
    public string? Story { get; init; }

    /// <summary>The last version with the content that an import wrote; absent if it was not imported.</summary>
    /// <remarks>See <see cref="ArchiveVersion"/>.</remarks>
    public int? ImportedVersion { get; init; }

    /// <summary>The publication, agency or feed that the article comes from.</summary>
    public required Source Source { get; init; }

    /// <summary>Other sources with the same text.</summary>
    public IReadOnlyList<Source> AlsoFrom { get; init; } = [];

    /// <summary>
    /// Ids under which copies from other sources were accepted. Their permanent URLs lead to this article.
    /// </summary>
    public IReadOnlyList<string> AlsoAs { get; init; } = [];

    /// <summary>
    /// URLs that it had in another system, the permalink first, as paths with an optional query:
    /// <c>/2023/05/04/slug/</c>, <c>/?p=11</c>. They redirect to it. Absent if there are none.
    /// </summary>
    public IReadOnlyList<string>? FormerUrls { get; init; }

    /// <summary>Hashes of its URL and its guid, by which the site recognises copies from several sources.</summary>
    /// <remarks>
    /// The URL is without tracking parameters, and the guid counts only if it is unique in the world. Storage uses
    /// them; other services do not get them.
    /// </remarks>
    public IReadOnlyList<string> Names { get; init; } = [];

    /// <summary>
    /// Path of its page on the site, percent-encoded: <c>/news/politics/2026/05/03/slug-id</c>. Absent before the
    /// article is stored.
    /// </summary>
    public string? Path { get; init; }

    /// <summary>
    /// Its edition's segment in URLs, such as <c>fa</c>; empty for the first edition. Absent if an earlier release sent
    /// the article.
    /// </summary>
    public string? Edition { get; init; }

    /// <summary>
    /// Path of its section, decoded and without slashes around it: <c>news/politics</c>, <c>fa/news</c>. Absent if an
    /// earlier release sent the article.
    /// </summary>
    public string? SectionPath { get; init; }
}
