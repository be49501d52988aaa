using Broadsheet.Site.Settings;

namespace Broadsheet.Site.Terms;

/// <summary>A section, topic or author in the API.</summary>
public sealed record TermReport
{
    /// <summary>Its id in URLs of the API. A subsection's has its parents' in front: <c>news~local</c>.</summary>
    public required string Id { get; init; }

    /// <summary>The name that readers see. A subsection's is without those of its parents.</summary>
    public required string Name { get; init; }

    /// <summary>Names of a section's parents, outermost first.</summary>
    public IReadOnlyList<string> Parents { get; init; } = [];

    /// <summary>Id of a subsection's top-level section, of which it may have the name in another edition.</summary>
    public string? TopLevel { get; init; }

    /// <summary>Path of its page, which exists once it has a published article.</summary>
    public required string Url { get; init; }

    /// <summary>Number of its published articles in all editions. A section's includes its subsections.</summary>
    public int Articles { get; init; }

    /// <summary>Plain text for its page.</summary>
    public string? Description { get; init; }

    /// <summary>Whether the navigation and the directories leave it out. A hidden topic is shown nowhere.</summary>
    public bool IsHidden { get; init; }

    /// <summary>Place among its siblings, from 1. Absent for a top-level section that the navigation lacks.</summary>
    public int? Position { get; init; }

    /// <summary>Colour of a top-level section.</summary>
    public ColourOptions? Colour { get; init; }

    /// <summary>A section's names in the other editions, by language.</summary>
    public IReadOnlyDictionary<string, string>? Names { get; init; }

    /// <summary>An author's position or field.</summary>
    public string? Role { get; init; }

    /// <summary>The URL of an author's website.</summary>
    public string? Website { get; init; }

    /// <summary>The URLs of an author's social profiles.</summary>
    public IReadOnlyList<string>? Links { get; init; }

    /// <summary>Whether it has a photograph.</summary>
    public bool HasPhoto { get; init; }

    /// <summary>Whether the publication's file has an entry for it.</summary>
    public bool IsConfigured { get; init; }

    /// <summary>Names that lead to it since a rename or a merge.</summary>
    public IReadOnlyList<string> FormerNames { get; init; } = [];

    /// <summary>The number in its <c>ETag</c>; absent in lists.</summary>
    public int? Version { get; init; }

    /// <summary>The id of a key, see <see cref="Term.GetKey"/>. No key has a tilde.</summary>
    public static string ToId(string key) => key.Replace('/', '~');
}
