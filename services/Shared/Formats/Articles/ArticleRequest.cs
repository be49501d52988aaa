using System.Text.Json;
using System.Text.Json.Serialization;
using Broadsheet.Contracts;
using Broadsheet.Formats.Text;

namespace Broadsheet.Formats.Articles;

/// <summary>An article as a client sends it. A headline is required, and a body, a picture or a video.</summary>
public sealed record ArticleRequest
{
    // Release 0.3 ignored these, so it accepted articles with any value in them.
    private static readonly string[] ForgivenFields =
    [
        "metaTitle",
        "metaDescription",
        "sharePicture",
        "canonicalUrl",
        "noIndex",
        "sponsoredBy",
        "template",
        "unpublishAt",
        "translationOf",
    ];

    /// <summary>
    /// The client's identifier of the article. Sending the same guid again corrects the article.
    /// </summary>
    public string? Guid { get; init; }

    /// <summary>The title that readers see.</summary>
    public string? Headline { get; init; }

    /// <summary>The words of its URL, which then stay when the headline changes; the headline's if left out.</summary>
    [JsonConverter(typeof(SlugConverter))]
    public string? Slug { get; init; }

    /// <summary>
    /// URLs that redirect to the article, such as <c>/2023/05/04/slug/</c> and <c>/?p=11</c>. They stay if left out.
    /// </summary>
    public IReadOnlyList<string>? FormerUrls { get; init; }

    /// <summary>The sentence or two under the headline.</summary>
    public string? Standfirst { get; init; }

    /// <summary>Section path as one text (<c>News / Politics</c>) or a list of names.</summary>
    [JsonConverter(typeof(NameListConverter))]
    public IReadOnlyList<string>? Section { get; init; }

    /// <summary>Language as a BCP 47 tag; guessed from the text if left out.</summary>
    public string? Language { get; init; }

    /// <summary>Authors' names, without "By".</summary>
    [JsonConverter(typeof(NameListConverter))]
    public IReadOnlyList<string>? Bylines { get; init; }

    /// <summary>Place that the article was reported from.</summary>
    public string? Dateline { get; init; }

    /// <summary>The text as HTML; elements outside the supported subset are removed.</summary>
    public string? Body { get; init; }

    /// <summary>Pictures, the lead picture first.</summary>
    public IReadOnlyList<Picture>? Pictures { get; init; }

    /// <summary>Videos, the lead video first.</summary>
    public IReadOnlyList<Video>? Videos { get; init; }

    /// <summary>Audio files, the main one first. It is the episode in the podcast feed.</summary>
    public IReadOnlyList<AudioFile>? Audio { get; init; }

    /// <summary>Names of the article's topics.</summary>
    [JsonConverter(typeof(NameListConverter))]
    public IReadOnlyList<string>? Topics { get; init; }

    /// <summary>Name of the story. Articles of one story, such as translations, link to each other.</summary>
    public string? Story { get; init; }

    /// <summary>Time of first publication (RFC 3339); now if left out. A coming time is an embargo.</summary>
    public DateTimeOffset? FirstPublished { get; init; }

    /// <summary>Time of the last change (RFC 3339). The newer of two copies counts.</summary>
    public DateTimeOffset? Updated { get; init; }

    /// <summary>
    /// Time before which the article is not shown (RFC 3339); none if left out. A date, or a time without an offset, is
    /// in the publication's time zone.
    /// </summary>
    [JsonConverter(typeof(EmbargoConverter))]
    public DateTimeOffset? Embargo { get; init; }

    /// <summary>Urgency from 1 (a flash) to 9.</summary>
    public int? Urgency { get; init; }

    /// <summary><c>Opinion</c>, <c>Analysis</c> or <c>Live</c>; left out for a plain report.</summary>
    public ArticleKind? Kind { get; init; }

    /// <summary>Time at which the coverage of a live blog ended; it then gets no more posts.</summary>
    public DateTimeOffset? LiveEnded { get; init; }

    /// <summary>Key points of the article, a sentence each, ten at most.</summary>
    public IReadOnlyList<string>? KeyPoints { get; init; }

    /// <summary>The title for search engines and link previews; the headline if left out.</summary>
    public string? MetaTitle { get; init; }

    /// <summary>The description for search engines and link previews; the standfirst if left out.</summary>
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

    /// <summary>Name of the sponsor who paid for the article. Pages, feeds and mail then label it.</summary>
    public string? SponsoredBy { get; init; }

    /// <summary>The key of one of the theme's templates. An unknown one gives the default.</summary>
    public string? Template { get; init; }

    /// <summary>Time at which the article is unpublished (RFC 3339).</summary>
    public DateTimeOffset? UnpublishAt { get; init; }

    /// <summary>The article that this one translates, and the version that it follows.</summary>
    public OriginalLink? TranslationOf { get; init; }

    /// <summary>Source of the article; the site itself if left out.</summary>
    public SourceRequest? Source { get; init; }

    /// <summary><c>Published</c>, or <c>Withdrawn</c> to remove the article from the site.</summary>
    public ArticleStatus Status { get; init; }

    /// <summary>
    /// Notes for readers about changes. Sending an article again adds notes; only <c>PATCH</c> removes them.
    /// </summary>
    public IReadOnlyList<NoteRequest>? Notes { get; init; }

    /// <summary>The reason for this version, for the desk; readers do not see it.</summary>
    public string? Note { get; init; }

    /// <summary>Members that an article does not have, such as a misspelt one.</summary>
    [JsonExtensionData]
    public Dictionary<string, JsonElement>? Unknown { get; init; }

    /// <summary>See <see cref="ArticleDraft.DoubtEnds"/>. They depend on the time zone that parsing knows.</summary>
    internal IReadOnlyDictionary<string, DateTimeOffset?>? DoubtEnds { get; init; }

    /// <summary>Reads a request, or says what is wrong with it.</summary>
    /// <param name="json">The request.</param>
    /// <param name="timeZone">Time zone of the publication (<c>Site:TimeZone</c>), if it is known.</param>
    public static Result<ArticleRequest> Parse(byte[] json, string? timeZone) =>
        ParseLeniently(json, timeZone).Then<ArticleRequest>(sent => UnversionedOriginal.Apply(sent));

    private static Result<ArticleRequest> ParseLeniently(byte[] json, string? timeZone)
    {
        var parsed = ParseStrictly(json, timeZone);
        if (parsed.Ok || JsonInput.Parse<Dictionary<string, JsonElement>>(json).Value is not { } fields)
            return parsed;
        var unreadable = fields
            .Where(field => ForgivenFields.Contains(field.Key, StringComparer.OrdinalIgnoreCase))
            .Where(field => !ParseStrictly(Serialize([field]), timeZone).Ok)
            .ToList();
        return unreadable is []
            ? parsed
            : ParseStrictly(
                    Serialize(fields.ExceptBy(unreadable.Select(field => field.Key), field => field.Key)),
                    timeZone
                )
                .Then<ArticleRequest>(sent =>
                    sent with
                    {
                        Unknown = unreadable.Concat(sent.Unknown ?? []).ToDictionary(),
                    }
                );

        static byte[] Serialize(IEnumerable<KeyValuePair<string, JsonElement>> some) =>
            JsonSerializer.SerializeToUtf8Bytes(some.ToDictionary());
    }

    /// <summary>Reads a request in which every known field must be readable.</summary>
    public static Result<ArticleRequest> ParseStrictly(byte[] json, string? timeZone) =>
        SourcePlace
            .Assume(SourcePlace.FindByTimeZone(timeZone) ?? SourcePlace.Utc, () =>
                JsonInput
                    .Parse<ArticleRequest>(json, SourcePlace.Current?.Zone)
                    .Then<ArticleRequest>(sent => ReleaseTimeFields.Apply(sent))
            )
            .Then<ArticleRequest>(sent =>
                sent.Unknown?.FirstOrDefault(HidingField.Matches).Key is { } name
                    ? new Problem(
                        $"{name}: an article has no such field, and would be published. Use POST /api/drafts."
                    )
                    : sent
            );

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
            Doubts = [.. ReleaseTimeFields.List(this).Select(ReleaseTimeFields.DescribeDoubt)],
            DoubtEnds = DoubtEnds,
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
