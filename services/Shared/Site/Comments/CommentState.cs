using System.Text.Json.Serialization;

namespace Broadsheet.Site.Comments;

/// <summary>The place of a comment in its life cycle.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<CommentState>))]
public enum CommentState
{
    /// <summary>It waits for an editor.</summary>
    Held,

    /// <summary>Everybody who may read the article sees it.</summary>
    Published,

    /// <summary>Only its author and editors see it.</summary>
    Rejected,

    /// <summary>Only its id is left, so that no restore or import brings it back.</summary>
    Deleted,
}
