using System.Text.Json.Serialization;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>The step of the review that a draft has reached.</summary>
/// <remarks>Its UI text has the prefix <c>state.</c>.</remarks>
[JsonConverter(typeof(JsonStringEnumConverter<DraftState>))]
public enum DraftState
{
    /// <summary>It is being written.</summary>
    Draft,

    /// <summary>It waits for an editor's review.</summary>
    InReview,

    /// <summary>An editor has sent it back for changes.</summary>
    Returned,

    /// <summary>
    /// An editor has approved it, but it is not published yet. A writer's change sends it back into review.
    /// </summary>
    Ready,

    /// <summary>No edits are pending: all of its text has gone to its article, at once or for a later time.</summary>
    Published,

    /// <summary>It is in the bin, where it can be restored or deleted.</summary>
    Binned,
}
