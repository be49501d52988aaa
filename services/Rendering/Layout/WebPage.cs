using Broadsheet.Rendering.Models;
using Broadsheet.Site.Fronts;

namespace Broadsheet.Rendering.Layout;

/// <summary>Content and metadata of a single page.</summary>
internal sealed record WebPage
{
    /// <summary>Title without the publication's name, which is added. Null on the home page.</summary>
    public string? Title { get; init; }

    /// <summary>One sentence for search engines and link previews.</summary>
    public string? Description { get; init; }

    /// <summary>
    /// Canonical address below the site, encoded; null for searches and errors, which must not be indexed.
    /// </summary>
    public string? Path { get; init; }

    /// <summary>The URL that search engines should prefer to its own.</summary>
    public string? CanonicalUrl { get; init; }

    /// <summary>Whether search engines should leave it out.</summary>
    public bool NoIndex { get; init; }

    /// <summary>Address of its feed below the site, if it is not the edition's.</summary>
    public string? Feed { get; init; }

    /// <summary>Address of its section.</summary>
    public string? Section { get; init; }

    /// <summary>Texts in the language of the page.</summary>
    public required UiStrings Strings { get; init; }

    /// <summary>Subject for structured data; null if there is none.</summary>
    public PageSubject? Subject { get; init; }

    /// <summary>The same page in other languages: language and address below the site.</summary>
    public IReadOnlyList<(string Language, string Path)> Translations { get; init; } = [];

    /// <summary>The paths among them that search engines are to ignore, or to take for another page.</summary>
    public IReadOnlyList<string> UnindexedPaths { get; init; } = [];

    /// <summary>The live updates that the page subscribes to.</summary>
    public LiveSubscription? Subscription { get; init; }

    /// <summary>The stylesheets of the features on this page. Null stands for one that it does not have.</summary>
    public IReadOnlyList<InlineStyle?> Styles { get; init; } = [];

    /// <summary>Host and path of frames that the page may load, for its Content-Security-Policy.</summary>
    public IReadOnlyList<string> Frames { get; init; } = [];

    /// <summary>Whether it has the player of a live channel, whose script must reach the stream's servers.</summary>
    public bool HasChannel { get; init; }

    /// <summary>The model for one of the theme's templates, such as an <see cref="ArticleModel"/>.</summary>
    public object? Model { get; init; }

    /// <summary>
    /// The content of a page without a model, including its only h1. The theme gives it only the layout.
    /// </summary>
    public SafeHtml Main { get; init; }

    /// <summary>The theme's lists that have stories, by key.</summary>
    public Dictionary<string, BandModel> Lists { get; init; } = [];

    /// <summary>The state of its blocks, for editors.</summary>
    public IReadOnlyList<ShownBlock> Blocks { get; init; } = [];

    /// <summary>The cache tags of its blocks and lists.</summary>
    public IReadOnlyList<string> Tags { get; init; } = [];

    /// <summary>Whether a block has the sign-up form, which then does not stand above the footer.</summary>
    public bool HasSignupBlock { get; init; }

    public bool IsHome => Model is HomeModel;
}
