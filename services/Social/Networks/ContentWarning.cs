using System.Text.Json;

namespace Broadsheet.Social.Networks;

/// <summary>The warning that an editor or a moderator has put on a post, on the network itself.</summary>
internal sealed record ContentWarning : ExtensibleRecord
{
    /// <summary>Whether Mastodon hides the picture.</summary>
    public bool IsSensitive { get; init; }

    /// <summary>The words behind which Mastodon hides the text. They count towards its length.</summary>
    public string? Text { get; init; }

    /// <summary>Bluesky's self-labels, as its record has them.</summary>
    public JsonElement? Labels { get; init; }
}
