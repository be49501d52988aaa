using Broadsheet.Contracts;
using Broadsheet.Site.Settings;
using Broadsheet.Site.Terms;

namespace Broadsheet.Clients.Ingestion;

/// <summary>
/// A new section, topic or author, or a change of one. A field that is left out stays as it is; an empty one is
/// cleared.
/// </summary>
[SentBack(typeof(TermReport))]
public sealed record TermChange
{
    /// <summary>
    /// Its own name, of at most 80 characters. A new one renames it in all articles, and its old URLs redirect.
    /// </summary>
    public string? Name { get; init; }

    /// <summary>
    /// Id of a section's parent; empty for the top level. Sections have at most five levels. A new parent moves it like
    /// a rename.
    /// </summary>
    public string? Parent { get; init; }

    /// <summary>Plain text for its page; at most 2,000 characters.</summary>
    public string? Description { get; init; }

    /// <summary>Whether the navigation and the directories leave it out. A hidden topic is shown nowhere.</summary>
    public bool? IsHidden { get; init; }

    /// <summary>Place among its siblings, from 1. 0 takes it out of the navigation or the featured ones.</summary>
    public int? Position { get; init; }

    /// <summary>Colour of a top-level section.</summary>
    public ColourOptions? Colour { get; init; }

    /// <summary>A section's names in the other editions, by language.</summary>
    public IReadOnlyDictionary<string, string?>? Names { get; init; }

    /// <summary>An author's position or field; at most 200 characters.</summary>
    public string? Role { get; init; }

    /// <summary>The URL of an author's website; at most 500 characters.</summary>
    public string? Website { get; init; }

    /// <summary>Up to 10 URLs of an author's social profiles. An empty list clears them.</summary>
    public IReadOnlyList<string>? Links { get; init; }
}
