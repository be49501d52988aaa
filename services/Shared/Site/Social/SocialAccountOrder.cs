namespace Broadsheet.Site.Social;

/// <summary>Connects a social account, or replaces its settings.</summary>
public sealed record SocialAccountOrder
{
    /// <summary>
    /// The network of the account, required to connect. It cannot change later, nor can the server and the name.
    /// </summary>
    public SocialNetwork? Network { get; init; }

    /// <summary>The server's URL. Only Mastodon has no default.</summary>
    public string? Server { get; init; }

    /// <summary>Telegram's channel or Bluesky's handle.</summary>
    public string? Name { get; init; }

    /// <summary>
    /// The bot token, access token or app password; at most 500 characters. No response has it. If left out, the saved
    /// one stays.
    /// </summary>
    public string? Token { get; init; }

    /// <summary>The articles that it posts automatically; by default <c>Chosen</c>, which means none.</summary>
    public PostingMode? Mode { get; init; }

    /// <summary>The language of its edition; absent for all editions.</summary>
    public string? Language { get; init; }

    /// <summary>The paths of its sections, such as <c>news/local</c>; none for all.</summary>
    public IReadOnlyList<string>? Sections { get; init; }

    /// <summary>The host of the mirror to which posts link; absent for the main URL.</summary>
    public string? Mirror { get; init; }
}
