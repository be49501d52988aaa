using System.Text.Json.Serialization;

namespace Broadsheet.Site.Social;

/// <summary>The networks to which articles can be posted.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<SocialNetwork>))]
public enum SocialNetwork
{
    /// <summary>A Telegram channel, to which a bot posts.</summary>
    Telegram,

    /// <summary>An account on a Mastodon server, with an access token.</summary>
    Mastodon,

    /// <summary>A Bluesky account, with an app password.</summary>
    Bluesky,
}
