using Broadsheet.Contracts;
using Broadsheet.Site.Social;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>A request to publish a draft.</summary>
public sealed record PublishOrder
{
    /// <summary>The version of the draft that the sender has seen; the response is 412 if it has another.</summary>
    public int? Version { get; init; }

    /// <summary>
    /// A later time to publish at; without an offset it is in the publication's zone. By default now.
    /// </summary>
    public string? Time { get; init; }

    /// <summary>A time in the past that readers get as the date of publication; read like <see cref="Time"/>.</summary>
    public string? FirstPublished { get; init; }

    /// <summary>
    /// Whether the footer links to a static page. If left out, a new page is linked and an existing one stays as it is.
    /// </summary>
    public bool? IsInFooter { get; init; }

    /// <summary>Whether a scheduled article or change comes out now. Otherwise it keeps its time.</summary>
    public bool LiftsEmbargo { get; init; }

    /// <summary>
    /// Whether to publish in spite of the <c>conflicts</c> that the draft's check lists. Off by default.
    /// </summary>
    public bool Overwrites { get; init; }

    /// <summary>Whether the sender has read the <c>holds</c> of the draft's check. Without it, they get 409.</summary>
    public bool ConfirmsHolds { get; init; }

    /// <summary>
    /// Id of a newsletter whose readers get the article by mail when it comes out. It needs a key without a section
    /// limit.
    /// </summary>
    public string? Newsletter { get; init; }

    /// <summary>A note for readers, as for <c>POST /api/articles/{id}/notes</c>.</summary>
    public NoteRequest? Note { get; init; }

    /// <summary>The texts of those <c>waitingNotes</c> of the draft's check that readers shall not get.</summary>
    public IReadOnlyList<string>? RemovedNotes { get; init; }

    /// <summary>The fronts' own headlines to confirm or reword. They cannot go with a scheduled change.</summary>
    public IReadOnlyList<FrontHeadline>? FrontHeadlines { get; init; }

    /// <summary>Takes the place of the article's <c>alert</c>, to reword or withhold its notification.</summary>
    public ArticleAlert? Alert { get; init; }

    /// <summary>The accounts and texts of its social posts. Accounts that it leaves out follow their mode.</summary>
    public IReadOnlyList<SocialChoice>? Social { get; init; }
}
