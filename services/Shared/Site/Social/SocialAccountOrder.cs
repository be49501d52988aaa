using System.Text.Json.Serialization;

namespace Broadsheet.Site.Social;

/// <summary>Connects a social account, or replaces its settings.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record SocialAccountOrder
{
    /// <summary>Needed to connect. It cannot change, nor can the server and the name.</summary>
    public SocialNetwork? Network { get; init; }

    /// <summary>The server's URL. Only Mastodon has no default.</summary>
    public string? Server { get; init; }

    /// <summary>Telegram's channel or Bluesky's handle.</summary>
    public string? Name { get; init; }

    /// <summary>The bot token, access token or app password. No response has it. Null keeps the saved one.</summary>
    public string? Token { get; init; }

    public PostingMode? Mode { get; init; }

    /// <summary>The language of its edition; null for all editions.</summary>
    public string? Language { get; init; }

    /// <summary>The paths of its sections, such as <c>news/local</c>; none for all.</summary>
    public IReadOnlyList<string>? Sections { get; init; }

    /// <summary>The host of the mirror to which posts link; null for the main URL.</summary>
    public string? Mirror { get; init; }
}
