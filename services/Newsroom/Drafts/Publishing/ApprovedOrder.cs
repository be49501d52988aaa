using Broadsheet.Contracts;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>A request to publish that has passed every check, with all that planning it needs.</summary>
/// <param name="Draft">The draft as it was checked.</param>
/// <param name="Check">Its comparison with the stored article.</param>
/// <param name="Choices">The editor's choices.</param>
/// <param name="Release">The moment at which readers get it.</param>
internal sealed record ApprovedOrder(Draft Draft, PublishCheck Check, PublishOrder Choices, ReleaseOutcome Release)
{
    /// <summary>The time to set; null for now, and for an embargo that stays as it is.</summary>
    public DateTimeOffset? Time { get; init; }

    /// <summary>An earlier date of publication.</summary>
    public DateTimeOffset? FirstPublished { get; init; }
}
