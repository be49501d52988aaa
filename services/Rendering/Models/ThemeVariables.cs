using Fluid.Values;

namespace Broadsheet.Rendering.Models;

/// <summary>Every template and partial can read these variables.</summary>
internal sealed record ThemeVariables
{
    /// <summary>The publication, in the edition of this page.</summary>
    public required SiteModel Site { get; init; }

    /// <summary>The parts that every page has.</summary>
    public required PageModel Page { get; init; }

    /// <summary>The interface text in the page's language, such as <c>text.latest</c>.</summary>
    public required Dictionary<string, FluidValue> Text { get; init; }

    /// <summary>The theme's own settings and text.</summary>
    public required ThemeModel Theme { get; init; }

    /// <summary>In the layout: the output of the page's template. Required.</summary>
    public SafeHtml Content { get; init; }

    /// <summary>On a home page.</summary>
    public HomeModel? Home { get; init; }

    /// <summary>On an article's page.</summary>
    public ArticleModel? Article { get; init; }

    /// <summary>On the page of a section, a topic, an author or another list.</summary>
    public ListModel? List { get; init; }

    /// <summary>On the search page.</summary>
    public SearchModel? Search { get; init; }

    /// <summary>On a static page, such as About.</summary>
    public StaticPageModel? StaticPage { get; init; }

    /// <summary>On an error page.</summary>
    public MessageModel? Message { get; init; }
}
