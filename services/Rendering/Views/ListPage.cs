using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;

namespace Broadsheet.Rendering.Views;

/// <summary>The data of a list's page, apart from its articles.</summary>
/// <param name="Name">Name of the section, topic or author.</param>
/// <param name="Language">Language of the name.</param>
/// <param name="Path">Encoded address below the site.</param>
/// <param name="Tag">Tag of the list: see <see cref="PageTags"/>.</param>
internal sealed record ListPage(string Name, string Language, string Path, string Tag)
{
    /// <summary>The section; null for topics and authors.</summary>
    public Section? Section { get; init; }

    /// <summary>The static page at the same URL, which stands above the list; null if there is none.</summary>
    public HousePage? Introduction { get; init; }

    /// <summary>The editors' words about it, in the site's language; null or empty if there are none.</summary>
    public string? Description { get; init; }

    /// <summary>Whether it was asked for by the name that it had before a rename or a merge.</summary>
    public bool IsMoved { get; init; }

    /// <summary>Sections directly below it.</summary>
    public IReadOnlyList<Section> Below { get; init; } = [];

    /// <summary>Other topics or authors with the same slug, which a reader may have meant.</summary>
    public IReadOnlyList<(string Name, string Path)> Similar { get; init; } = [];

    /// <summary>Tags of the other lists that decide what the page shows, and which URLs lead to it.</summary>
    public IReadOnlyList<string> OtherTags { get; init; } = [];

    /// <summary>The author as the publication presents them; null for other lists.</summary>
    public AuthorProfile? Author { get; init; }

    /// <summary>
    /// Whether the newest article always stands first. Other lists may begin with an older one that has a picture.
    /// </summary>
    public bool IsByTime { get; init; }

    /// <summary>The word for a topic or an author; null for sections.</summary>
    public string? Kind { get; init; }
}
