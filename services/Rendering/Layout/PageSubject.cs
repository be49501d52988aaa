using Broadsheet.Contracts;
using Broadsheet.Rendering.ReadModel;

namespace Broadsheet.Rendering.Layout;

/// <summary>The subject of a page, for structured data.</summary>
internal abstract record PageSubject
{
    /// <summary>One article.</summary>
    public sealed record ArticlePage(Article Article) : PageSubject
    {
        /// <summary>Posts on the page, if the article is a live blog.</summary>
        public LivePostList Posts { get; init; } = LivePostList.Empty;
    }

    /// <summary>The front page of the site or of an edition, with all articles on it.</summary>
    public sealed record HomePage(IReadOnlyList<Article> Articles) : PageSubject;

    /// <summary>
    /// A page of a list. <paramref name="Steps"/> is the path from the home page to the list, itself last.
    /// </summary>
    public sealed record CollectionPage(
        string Name,
        string Language,
        IReadOnlyList<(string Name, string Path)> Steps,
        IReadOnlyList<Article> Articles
    ) : PageSubject;
}
