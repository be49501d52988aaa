using System.Text.Json.Serialization;

namespace Broadsheet.Site.Comments;

/// <summary>An editor’s decision about a comment.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<CommentAction>))]
public enum CommentAction
{
    /// <summary>Publishes it, or keeps it public, and closes its reports.</summary>
    Approve,

    /// <summary>Takes it off the site. It needs a reason.</summary>
    Reject,

    /// <summary>Shows a published comment above its thread too.</summary>
    Feature,

    /// <summary>Stops showing it above its thread. It stays published.</summary>
    Unfeature,

    /// <summary>Deletes its words and its reports for good. A rejection still counts for its author.</summary>
    Delete,
}
