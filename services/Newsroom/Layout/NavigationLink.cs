using Broadsheet.Localization;
using Broadsheet.Newsroom.Access;

namespace Broadsheet.Newsroom.Layout;

/// <summary>
/// Declares a page. The sidebar, the desk's tabs, the frame of Settings and the searches follow from it. A feature
/// registers its links as singletons, or lists them in <see cref="NewsroomMap"/>.
/// </summary>
/// <param name="Place">The place that lists it.</param>
/// <param name="Name">Name of its icon and of its UI texts.</param>
/// <param name="Url">Path and query.</param>
/// <param name="Help">The page of the manual that explains it, such as <c>editors/fronts#launch</c>.</param>
/// <param name="Needs">The permission that the page needs.</param>
internal sealed record NavigationLink(
    NavigationPlace Place,
    string Name,
    string Url,
    string Help,
    Permissions Needs = Permissions.Read
)
{
    /// <summary>The key of its title.</summary>
    public string Title { get; init; } = "nav." + Name;

    /// <summary>The key of the line that describes a page of Settings. Searches read it too.</summary>
    public string About => "nav.about." + Name;

    /// <summary>The key of further words by which the search finds the page. It need not have any.</summary>
    public string Keywords => "nav.keywords." + Name;

    /// <summary>The site's settings that it edits. A search jumps to the id <c>field-NAME</c>.</summary>
    public IReadOnlyList<string> Fields { get; init; } = [];

    /// <summary>The keys of the labels of its other settings.</summary>
    public IReadOnlyList<string> Labels { get; init; } = [];

    /// <summary>The texts that have those keys.</summary>
    public TextSet LabelSet { get; init; } = TextSet.Newsroom;

    /// <summary>The path of its icon in the sidebar, unless <see cref="Icon"/> knows its name.</summary>
    public string? IconPath { get; init; }

    /// <summary>Counts what waits on its page, for the sidebar.</summary>
    public Func<HttpContext, Task<WaitingCount>>? CountAsync { get; init; }

    /// <summary>Whether the site has the page at the moment, for somebody with the permission.</summary>
    public Func<HttpContext, bool> IsOffered { get; init; } = _ => true;

    public bool IsInSettings => Place >= NavigationPlace.Publication;

    public bool IsOnDesk => Url.Split('?')[0] == "/newsroom";

    /// <summary>Whether a request is for this page or one below it.</summary>
    public bool IsCurrent(HttpRequest request) =>
        request.Path.Value?.TrimEnd('/') == "/newsroom"
            ? Name == (request.Query["view"] is [{ Length: > 0 } view] ? view : "all")
            : Url.StartsWith("/newsroom/", StringComparison.Ordinal) && request.Path.StartsWithSegments(Url);
}
