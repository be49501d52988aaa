using System.Text.Json.Serialization;
using Broadsheet.Contracts;
using Broadsheet.Formats.Text;
using Broadsheet.Text.Json;

namespace Broadsheet.Formats.Articles;

/// <summary>
/// An article as a client sends it. It needs a headline and one of a body, a standfirst, a picture, a video or
/// <c>source.address</c>. A value beyond its limit is truncated, unless its description says that it is rejected.
/// </summary>
[SentBack(typeof(Article))]
public sealed record ArticleRequest
{
    /// <summary>
    /// The client's identifier of the article. Sending the same guid again replaces the article. Without it,
    /// <c>source.address</c> or else headline and text identify the article.
    /// </summary>
    public string? Guid { get; init; }

    /// <summary>The title that readers see, as plain text. More than 500 characters are rejected.</summary>
    public string? Headline { get; init; }

    /// <summary>
    /// The words of its URL, which then stay when the headline changes; at most 80 characters. By default they come
    /// from the headline.
    /// </summary>
    public string? Slug { get; init; }

    /// <summary>
    /// Up to 100 URLs that redirect to the article, such as <c>/2023/05/04/slug/</c> and <c>/?p=11</c>. They stay if
    /// left out.
    /// </summary>
    public IReadOnlyList<string>? FormerUrls { get; init; }

    /// <summary>The summary below the headline; at most 2,000 characters.</summary>
    public string? Standfirst { get; init; }

    /// <summary>
    /// The names of the section and its subsections, each of at most 80 characters; by default News. More than 5 levels
    /// are rejected. JSON that is written by hand may also give one text, such as <c>News / Politics</c>.
    /// </summary>
    [JsonConverter(typeof(NameListConverter))]
    public IReadOnlyList<string>? Section { get; init; }

    /// <summary>
    /// A BCP 47 tag, which selects the edition. If left out, it is detected from the text, or else <c>und</c>.
    /// </summary>
    public string? Language { get; init; }

    /// <summary>Up to 20 authors' names of 300 characters each, without "By".</summary>
    [JsonConverter(typeof(NameListConverter))]
    public IReadOnlyList<string>? Bylines { get; init; }

    /// <summary>Place that the article was reported from; at most 300 characters.</summary>
    public string? Dateline { get; init; }

    /// <summary>
    /// The text as HTML or plain text. Elements outside the supported subset are removed. More than 1,000,000
    /// characters are rejected.
    /// </summary>
    public string? Body { get; init; }

    /// <summary>
    /// Pictures, the lead picture first. By default 100 are kept, counting those in the body and video stills.
    /// </summary>
    public IReadOnlyList<Picture>? Pictures { get; init; }

    /// <summary>Up to 20 videos, the lead video first.</summary>
    public IReadOnlyList<Video>? Videos { get; init; }

    /// <summary>Up to 20 audio files, the main one first. That one is the episode in the podcast feed.</summary>
    public IReadOnlyList<AudioFile>? Audio { get; init; }

    /// <summary>Up to 50 names of topics, of 80 characters each.</summary>
    [JsonConverter(typeof(NameListConverter))]
    public IReadOnlyList<string>? Topics { get; init; }

    /// <summary>
    /// A name of at most 300 characters. Articles of one story, such as translations, link to each other.
    /// </summary>
    public string? Story { get; init; }

    /// <summary>
    /// Time of first publication (RFC 3339); by default <see cref="Updated"/>, or else now. A future time is an
    /// embargo, and one more than two days ahead is rejected.
    /// </summary>
    public DateTimeOffset? FirstPublished { get; init; }

    /// <summary>
    /// Time of the last change (RFC 3339); by default <see cref="FirstPublished"/>. The newer of two copies wins. A
    /// time more than two days ahead is rejected.
    /// </summary>
    public DateTimeOffset? Updated { get; init; }

    /// <summary>
    /// Time before which the article is not shown (RFC 3339). A date, or a time without an offset, is in the
    /// publication's time zone. If it is left out, a running embargo or a hold in review stays; <c>null</c> lifts it.
    /// </summary>
    [JsonConverter(typeof(EmbargoConverter))]
    public DateTimeOffset? Embargo
    {
        get;
        init
        {
            field = value;
            LiftsEmbargo = value is null;
        }
    }

    /// <summary>Whether <see cref="Embargo"/> is given as null, and not merely left out.</summary>
    [JsonIgnore]
    public bool LiftsEmbargo { get; private init; }

    /// <summary>Another system's name of <c>embargo</c>. The latest of these times counts.</summary>
    [JsonConverter(typeof(EmbargoConverter))]
    public DateTimeOffset? PublishAt { get; init; }

    /// <summary>Another system's name of <c>embargo</c>. The latest of these times counts.</summary>
    [JsonConverter(typeof(EmbargoConverter))]
    public DateTimeOffset? EmbargoUntil { get; init; }

    /// <summary>
    /// From 1 to 9; other numbers are rejected. 1 is breaking news, shown above every page of its edition for up to six
    /// hours.
    /// </summary>
    public int? Urgency { get; init; }

    /// <summary><c>Opinion</c>, <c>Analysis</c> or <c>Live</c>; left out for a plain report.</summary>
    public ArticleKind? Kind { get; init; }

    /// <summary>Time at which the coverage of a live blog ended; it then gets no more posts.</summary>
    public DateTimeOffset? LiveEnded { get; init; }

    /// <summary>Up to 10 key points, each a sentence of at most 300 characters.</summary>
    public IReadOnlyList<string>? KeyPoints { get; init; }

    /// <summary>
    /// The title for search engines and link previews, of at most 300 characters; by default the headline.
    /// </summary>
    public string? MetaTitle { get; init; }

    /// <summary>
    /// The description for search engines and link previews, of at most 500 characters; by default the standfirst.
    /// </summary>
    public string? MetaDescription { get; init; }

    /// <summary>An uploaded picture for link previews, by its <c>mediaId</c>; the lead picture if left out.</summary>
    public Picture? SharePicture { get; init; }

    /// <summary>The absolute URL that search engines are to prefer, such as that of a first publication.</summary>
    public string? CanonicalUrl { get; init; }

    /// <summary>Whether search engines are asked to leave the article out.</summary>
    public bool? NoIndex { get; init; }

    /// <summary>
    /// The readers who get more than the teaser: <c>members</c>, <c>paid</c> or the ids of tiers. An empty list makes
    /// the article free. If it is left out, a restriction stays.
    /// </summary>
    [JsonConverter(typeof(NameListConverter))]
    public IReadOnlyList<string>? RestrictedTo { get; init; }

    /// <summary>
    /// Ghost's field, which counts if <c>restrictedTo</c> is left out: <c>public</c>, <c>members</c>, <c>paid</c>,
    /// <c>tiers</c> or a filter. It never lifts a restriction.
    /// </summary>
    public string? Visibility { get; init; }

    /// <summary>
    /// The field of schema.org. Without <c>restrictedTo</c>, false restricts the article to paying members.
    /// </summary>
    public bool? IsAccessibleForFree { get; init; }

    /// <summary>
    /// Name of the sponsor who paid for the article; at most 120 characters. Pages, feeds and mail then label it.
    /// </summary>
    public string? SponsoredBy { get; init; }

    /// <summary>The key of one of the theme's templates. An unknown one gives the default.</summary>
    public string? Template { get; init; }

    /// <summary>Time at which the article is unpublished (RFC 3339).</summary>
    public DateTimeOffset? UnpublishAt { get; init; }

    /// <summary>The article that this one translates, and the version that it follows.</summary>
    public OriginalLink? TranslationOf { get; init; }

    /// <summary>Ids of up to 8 articles that its page lists as related, before those that the site finds.</summary>
    public IReadOnlyList<string>? RelatedIds { get; init; }

    /// <summary>Rewords, withholds or delays its push notification. It stays if left out.</summary>
    public ArticleAlert? Alert { get; init; }

    /// <summary>The publication or agency that the article comes from; by default the site itself.</summary>
    public SourceRequest? Source { get; init; }

    /// <summary><c>Published</c> (the default), or <c>Withdrawn</c> to remove the article from the site.</summary>
    public ArticleStatus Status { get; init; }

    /// <summary>
    /// Notes for readers about changes. Sending an article again adds notes; only <c>PATCH</c> removes them.
    /// </summary>
    public IReadOnlyList<NoteRequest>? Notes { get; init; }

    /// <summary>
    /// The reason for this version, which only editors see. More than 10,000 characters are rejected.
    /// </summary>
    public string? Note { get; init; }

    /// <summary>Reads a request, or says what is wrong with it.</summary>
    /// <param name="json">The request.</param>
    /// <param name="timeZone">Time zone of the publication (<c>Site:TimeZone</c>), if it is known.</param>
    /// <param name="ignored">Gets the read-only fields of a stored article that is sent back.</param>
    public static Result<ArticleRequest> Parse(byte[] json, string? timeZone, List<string>? ignored = null)
    {
        var parsed = SourcePlace.Assume(SourcePlace.FindByTimeZone(timeZone) ?? SourcePlace.Utc, () =>
            JsonInput.Parse<ArticleRequest>(json, SourcePlace.Current?.Zone, ignored)
        );
        if (parsed.Value is not { } sent)
            return parsed;
        if (ImpliedRestriction.FindProblem(sent.Visibility) is { } unknown)
            return unknown;
        var latest = new[] { sent.Embargo, sent.PublishAt, sent.EmbargoUntil }.Max();
        return latest is null ? sent : sent with { Embargo = latest };
    }

    /// <summary>Converts the request for normalising.</summary>
    public ArticleDraft ToDraft() => ImpliedRestriction.Find(this)?.AddTo(CopyFields()) ?? CopyFields();

    private ArticleDraft CopyFields() =>
        new()
        {
            Guid = Guid,
            Headline = Headline,
            Slug = Slug,
            FormerUrls = WithoutNulls(FormerUrls),
            Standfirst = Standfirst,
            Section = Section ?? [],
            Language = Language,
            Bylines = Bylines ?? [],
            Dateline = Dateline,
            Body = Body,
            Pictures = WithoutNulls(Pictures),
            Videos = WithoutNulls(Videos),
            Audio = WithoutNulls(Audio),
            Topics = Topics ?? [],
            Story = Story,
            FirstPublished = FirstPublished,
            Updated = Updated,
            Embargo = Embargo,
            LiftsEmbargo = LiftsEmbargo,
            IsVerbatim = true,
            Urgency = Urgency,
            Kind = Kind,
            LiveEnded = LiveEnded,
            KeyPoints = WithoutNulls(KeyPoints),
            MetaTitle = MetaTitle,
            MetaDescription = MetaDescription,
            SharePicture = SharePicture,
            CanonicalUrl = CanonicalUrl,
            NoIndex = NoIndex,
            RestrictedTo = RestrictedTo,
            SponsoredBy = SponsoredBy,
            Template = Template,
            UnpublishAt = UnpublishAt,
            TranslationOf = TranslationOf,
            RelatedIds = RelatedIds,
            Alert = Alert,
            SourceName = Source?.Name,
            Address = Source?.Address,
            Rights = Source?.Rights,
            AlternateAddresses = WithoutNulls(Source?.AlternateAddresses),
            Status = Status,
        };

    // JSON may hold null entries although the type forbids them.
    private static IReadOnlyList<T> WithoutNulls<T>(IReadOnlyList<T>? list) =>
        list is null ? [] : [.. list.Where(item => item is not null)];
}
