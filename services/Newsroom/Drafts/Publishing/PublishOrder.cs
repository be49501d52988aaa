using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Broadsheet.Site.Social;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>A request to publish a draft. Unknown fields are rejected: a misspelt time would publish at once.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record PublishOrder
{
    /// <summary>The version of the draft that the sender has seen; the response is 412 if it has another.</summary>
    public int? Version { get; init; }

    /// <summary>The time to publish at; without an offset in the publication's zone. Null for now.</summary>
    public string? Time { get; init; }

    /// <summary>A time in the past that readers get as the date of publication; read like <see cref="Time"/>.</summary>
    public string? FirstPublished { get; init; }

    /// <summary>Whether the footer links to a static page. Null keeps the page as it is; a new one is linked.</summary>
    public bool? IsInFooter { get; init; }

    /// <summary>Whether a scheduled article or change comes out now. Otherwise it keeps its time.</summary>
    public bool LiftsEmbargo { get; init; }

    /// <summary>Whether to publish in spite of <see cref="PublishCheck.Conflicts"/>.</summary>
    public bool Overwrites { get; init; }

    /// <summary>Id of a newsletter whose readers get the article by mail when it comes out.</summary>
    public string? Newsletter { get; init; }

    /// <summary>A note for readers, as for <c>POST /api/articles/{id}/notes</c>.</summary>
    public JsonObject? Note { get; init; }

    /// <summary>The fronts' own headlines to confirm or reword. They cannot go with a scheduled change.</summary>
    public IReadOnlyList<FrontHeadline>? FrontHeadlines { get; init; }

    /// <summary>The accounts and texts of its social posts. Accounts that it leaves out follow their mode.</summary>
    public IReadOnlyList<SocialChoice>? Social { get; init; }
}
