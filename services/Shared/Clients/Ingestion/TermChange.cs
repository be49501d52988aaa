using Broadsheet.Site;

namespace Broadsheet.Clients.Ingestion;

/// <summary>A new term, or a change of one. A field that is left out stays as it is; an empty one is cleared.</summary>
public sealed record TermChange
{
    /// <summary>Its own name. A new one renames the term in all articles, and its old URLs redirect.</summary>
    public string? Name { get; init; }

    /// <summary>Id of a section's parent; empty for the top level. A new one moves it like a rename.</summary>
    public string? Parent { get; init; }

    /// <summary>Plain text for its page.</summary>
    public string? Description { get; init; }

    /// <summary>Whether the navigation and the directories leave it out. A hidden topic is shown nowhere.</summary>
    public bool? IsHidden { get; init; }

    /// <summary>Place among its siblings, from 1; 0 for none. A top-level section needs one to be listed.</summary>
    public int? Position { get; init; }

    /// <summary>Colour of a top-level section.</summary>
    public ColourOptions? Colour { get; init; }

    /// <summary>A section's names in the other editions, by language.</summary>
    public IReadOnlyDictionary<string, string?>? Names { get; init; }

    /// <summary>An author's position or field.</summary>
    public string? Role { get; init; }

    /// <summary>The URL of an author's website.</summary>
    public string? Website { get; init; }

    /// <summary>The URLs of an author's social profiles.</summary>
    public IReadOnlyList<string>? Links { get; init; }
}
