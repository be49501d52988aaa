using System.Text.Json.Serialization;
using Broadsheet.Contracts;
using Broadsheet.Text.Json;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>
/// The fields that a draft holds, with the types that the article API reads. Stored drafts have them in this order, and
/// are compared as text. State, times and notes belong to the stored article.
/// </summary>
internal sealed record DraftContent
{
    public string? Headline { get; init; }

    public string? Standfirst { get; init; }

    public string? Body { get; init; }

    public IReadOnlyList<Picture>? Pictures { get; init; }

    public IReadOnlyList<Video>? Videos { get; init; }

    public IReadOnlyList<AudioFile>? Audio { get; init; }

    [JsonConverter(typeof(NameListConverter))]
    public IReadOnlyList<string>? Section { get; init; }

    [JsonConverter(typeof(NameListConverter))]
    public IReadOnlyList<string>? Topics { get; init; }

    [JsonConverter(typeof(NameListConverter))]
    public IReadOnlyList<string>? Bylines { get; init; }

    public IReadOnlyList<string>? KeyPoints { get; init; }

    public string? Language { get; init; }

    public string? Slug { get; init; }

    public ArticleKind? Kind { get; init; }

    public string? Dateline { get; init; }

    public int? Urgency { get; init; }

    public string? Story { get; init; }

    public SourceRequest? Source { get; init; }

    public string? MetaTitle { get; init; }

    public string? MetaDescription { get; init; }

    public Picture? SharePicture { get; init; }

    public string? CanonicalUrl { get; init; }

    public bool? NoIndex { get; init; }

    [JsonConverter(typeof(NameListConverter))]
    public IReadOnlyList<string>? RestrictedTo { get; init; }

    public string? SponsoredBy { get; init; }

    public string? Template { get; init; }

    public DateTimeOffset? UnpublishAt { get; init; }

    public OriginalLink? TranslationOf { get; init; }

    public IReadOnlyList<string>? RelatedIds { get; init; }
}
