using System.Text.Json.Serialization;
using Broadsheet.Contracts;
using Broadsheet.Site.Settings;

namespace Broadsheet.Site.Terms;

/// <summary>
/// A section, topic or author as editors have described it: the value of a site record. A value that is null comes from
/// the publication's file, and an empty one overrides the file with nothing.
/// </summary>
public sealed record Term : ExtensibleRecord
{
    /// <summary>The width in pixels of a section's or topic's <see cref="Photo"/>.</summary>
    public const int PictureWidth = 1280;

    public const int PictureHeight = 720;

    /// <summary>The names of a section's parents, outermost first, then the term's own.</summary>
    public required IReadOnlyList<string> Names { get; init; }

    /// <summary>The names that replace these after a rename or a merge; null for a term in use.</summary>
    public IReadOnlyList<string>? MovedTo { get; init; }

    /// <summary>Whether <see cref="MovedTo"/> is another term, and not a new name of this one.</summary>
    public bool IsMerged { get; init; }

    /// <summary>Whether an editor chose the spelling, so that it replaces other spellings in articles.</summary>
    public bool HasFixedSpelling { get; init; }

    /// <summary>
    /// The last segment of a section's URL, if it differs from that of the key: <c>l-etang</c> for <c>letang</c>. It
    /// holds while a record at that path leads here, as a former name does.
    /// </summary>
    public string? UrlSlug { get; init; }

    /// <summary>Plain text for the term's page.</summary>
    public string? Description { get; init; }

    /// <summary>Whether the navigation and the directories leave it out. A hidden topic is shown nowhere.</summary>
    public bool IsHidden { get; init; }

    /// <summary>Place among its siblings, from 1; 0 for none. A top-level section needs one to be listed.</summary>
    public int? Position { get; init; }

    /// <summary>Colour of a top-level section.</summary>
    public ColourOptions? Colour { get; init; }

    /// <summary>A section's names in the other editions, by language.</summary>
    public IReadOnlyDictionary<string, string>? EditionNames { get; init; }

    /// <summary>An author's position or field.</summary>
    public string? Role { get; init; }

    /// <summary>The URL of an author's website.</summary>
    public string? Website { get; init; }

    /// <summary>The URLs of an author's social profiles.</summary>
    public IReadOnlyList<string>? Links { get; init; }

    /// <summary>A WebP file: an author's small square photograph, or a section's or topic's wide picture.</summary>
    public byte[]? Photo { get; init; }

    /// <summary>Key of its entry in the publication's file, if it was renamed since.</summary>
    public string? ConfiguredKey { get; init; }

    /// <summary>Path of the photograph that the publication's file names.</summary>
    [JsonIgnore]
    public string? PhotoFile { get; init; }

    /// <summary>Whether the publication's file has an entry for it.</summary>
    [JsonIgnore]
    public bool IsConfigured { get; init; }

    /// <summary>Its own name.</summary>
    [JsonIgnore]
    public string Name => Names[^1];

    /// <summary>The key of its record: a section's path, such as <c>news/local</c>, or a name's key.</summary>
    public static string GetKey(TermKind kind, IEnumerable<string> names) =>
        kind == TermKind.Section ? SectionLimit.ToPath(names) : NameKey.Create(names.First());

    /// <summary>The kind of site record for a kind of term.</summary>
    public static string GetRecordKind(TermKind kind) =>
        kind switch
        {
            TermKind.Section => SiteRecordKinds.Section,
            TermKind.Topic => SiteRecordKinds.Topic,
            _ => SiteRecordKinds.Author,
        };

    /// <summary>A section's name in the edition of a language; null if it has none of its own there.</summary>
    public string? FindEditionName(string language) =>
        EditionNames?.FirstOrDefault(name => name.Key.Equals(language, StringComparison.OrdinalIgnoreCase)).Value;
}
