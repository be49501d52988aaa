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
}
