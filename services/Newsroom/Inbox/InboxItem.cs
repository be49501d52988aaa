using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;

namespace Broadsheet.Newsroom.Inbox;

/// <summary>A text that waits for a decision: an item of the review queue, or a source's proposal.</summary>
public sealed record InboxItem
{
    /// <summary>Id of the article.</summary>
    public required string Id { get; init; }

    /// <summary><c>review</c>, <c>rejected</c> or <c>proposal</c>.</summary>
    public required string State { get; init; }

    /// <summary>Names this text: the tag of a review, or the id of a proposal.</summary>
    public required string Tag { get; init; }

    /// <summary>The stored version of the article; 0 if there is none.</summary>
    public required int Version { get; init; }

    /// <summary>The article as it would be published.</summary>
    public required QueuedArticle Article { get; init; }

    public required DateTimeOffset Received { get; init; }

    /// <summary>End of the text's own embargo; null if there is none or it has passed.</summary>
    public required DateTimeOffset? Embargo { get; init; }

    /// <summary>The difference from the stored version; null for a new article.</summary>
    public required VersionDifference? Difference { get; init; }

    /// <summary>Reasons, notes and kill candidates; null for a proposal.</summary>
    public QueuedReview? Review { get; init; }

    /// <summary>The end of a running embargo that the source no longer names; null for other items.</summary>
    public DateTimeOffset? DroppedEmbargo { get; init; }

    public string Headline => Article.Headline;

    public bool IsProposal => Review is null;

    public bool IsRejected => State == ArticleStates.Rejected;

    public bool IsSuspectedKill => Review?.Candidates is not null;
}
