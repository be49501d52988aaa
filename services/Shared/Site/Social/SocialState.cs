using System.Text.Json.Serialization;

namespace Broadsheet.Site.Social;

/// <summary>The state of an article's post on one account.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<SocialState>))]
public enum SocialState
{
    None,
    Waiting,
    Posted,

    /// <summary>The article has changed, and the network cannot edit.</summary>
    Outdated,
    Failed,

    /// <summary>The network may have the post, and cannot be asked.</summary>
    Unknown,
    Removing,

    /// <summary>The post should be gone, but the site cannot delete it.</summary>
    NeedsPerson,
    Removed,
}
