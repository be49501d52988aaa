namespace Broadsheet.Rendering.Models;

/// <summary>An author.</summary>
internal sealed record AuthorModel
{
    /// <summary>The name.</summary>
    public required string Name { get; init; }

    /// <summary>The author's page.</summary>
    public string? Url { get; init; }

    /// <summary>A square photograph.</summary>
    public string? PhotoUrl { get; init; }

    /// <summary>A job title.</summary>
    public string? Role { get; init; }

    /// <summary>A short biography.</summary>
    public string? About { get; init; }

    /// <summary>The attributes <c>lang</c> and <c>dir</c> of role and biography, where needed.</summary>
    public SafeHtml Lang { get; init; }

    /// <summary>The URL of the author's own website.</summary>
    public string? Website { get; init; }

    /// <summary>Social profiles, each named by its host, such as <c>bsky.app</c>.</summary>
    public IReadOnlyList<LinkModel> Links { get; init; } = [];
}
