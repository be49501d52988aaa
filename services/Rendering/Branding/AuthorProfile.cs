namespace Broadsheet.Rendering.Branding;

/// <summary>An author as the publication presents them.</summary>
/// <param name="Role">Position or field; null if not given.</param>
/// <param name="About">A sentence or two; null if not given.</param>
/// <param name="Photo">The photograph's file; null if there is none.</param>
internal sealed record AuthorProfile(string? Role, string? About, Asset? Photo)
{
    public string? Website { get; init; }

    /// <summary>The URLs of social profiles.</summary>
    public IReadOnlyList<string> Links { get; init; } = [];

    public bool IsEmpty => this is { Role: null, About: null, Photo: null, Website: null, Links: [] };
}
