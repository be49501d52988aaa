using System.Text.Json.Serialization;

namespace Broadsheet.Site.Social;

/// <summary>The state of an article's post on one account.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<SocialState>))]
public enum SocialState
{
    /// <summary>The article is not posted, and no post is due.</summary>
    None,

    /// <summary>The post is still to be sent or replaced.</summary>
    Waiting,

    /// <summary>The network has the post.</summary>
    Posted,

    /// <summary>The article has changed, and the network cannot edit.</summary>
    Outdated,

    /// <summary>The last attempt failed; <c>error</c> has the reason.</summary>
    Failed,

    /// <summary>The network may have the post, and cannot be asked.</summary>
    Unknown,

    /// <summary>The site is deleting the post.</summary>
    Removing,

    /// <summary>The post should be gone, but the site cannot delete it.</summary>
    NeedsPerson,

    /// <summary>The post was deleted from the network.</summary>
    Removed,
}
