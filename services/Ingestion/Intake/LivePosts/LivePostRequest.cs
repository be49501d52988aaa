using System.Text.Json.Serialization;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Text.Json;

namespace Broadsheet.Ingestion.Intake.LivePosts;

/// <summary>A post of a live blog as a client sends it. A change names only the fields that it changes.</summary>
[SentBack(typeof(LivePost))]
internal sealed record LivePostRequest
{
    /// <summary>The client's identifier of the post. Sending the same guid again changes the post.</summary>
    public string? Guid { get; init; }

    /// <summary>Title of the post; an empty one or null removes it.</summary>
    public string? Headline
    {
        get;
        init => field = value ?? "";
    }

    /// <summary>
    /// The text as HTML, at most 20,000 characters. Elements outside the supported subset are removed.
    /// </summary>
    public string? Body { get; init; }

    /// <summary>Authors' names, without "By".</summary>
    [JsonConverter(typeof(NameListConverter))]
    public IReadOnlyList<string>? Bylines { get; init; }

    /// <summary>Up to 10 pictures, shown below the text. Name uploaded ones by <c>mediaId</c>.</summary>
    public IReadOnlyList<Picture>? Pictures { get; init; }

    /// <summary>
    /// Time of the post (RFC 3339), by which posts are sorted. By default now; at most five minutes ahead.
    /// </summary>
    public DateTimeOffset? Published { get; init; }

    /// <summary>Whether the post is pinned above all others. A post that was pinned before is unpinned.</summary>
    public bool? IsPinned { get; init; }

    /// <summary>Whether the post is listed among the key events.</summary>
    public bool? IsKeyEvent { get; init; }
}
