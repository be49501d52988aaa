using System.Text.Json.Serialization;

namespace Broadsheet.Site.Social;

/// <summary>The networks to which articles can be posted.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<SocialNetwork>))]
public enum SocialNetwork
{
    Telegram,
    Mastodon,
    Bluesky,
}
