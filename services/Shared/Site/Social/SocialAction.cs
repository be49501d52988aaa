using System.Text.Json.Serialization;

namespace Broadsheet.Site.Social;

/// <summary>An editor's decision about a social post.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<SocialAction>))]
public enum SocialAction
{
    /// <summary>Posts the article now. It must be public.</summary>
    Send,

    /// <summary>Deletes an outdated post and posts anew.</summary>
    Replace,

    /// <summary>Deletes the post from the network, or cancels one that has not been sent.</summary>
    Delete,

    /// <summary>Names the post that an unknown outcome has made.</summary>
    Link,

    /// <summary>States that a person has looked, and the account does not have the post.</summary>
    ConfirmAbsent,
}
