using Broadsheet.Contracts;
using Broadsheet.Publication.Redirects;
using Broadsheet.Site.Settings;
using Broadsheet.Site.Urls;

namespace Broadsheet.Ingestion.Imports;

/// <summary>A URL of the old site, and the place to which it must lead.</summary>
/// <param name="Url">Its path and query.</param>
/// <param name="Title">The headline of its post, or the name of its list or file.</param>
internal sealed record OldUrl(string Url, string? Title)
{
    public string Key { get; } = FormerUrl.ToKey(Url) ?? "/";

    /// <summary>The post or page that had it; null for a list or a file.</summary>
    public ImportPost? Post { get; init; }

    /// <summary>Its place among the post's URLs; 0 for the permalink.</summary>
    public int Rank { get; init; }

    /// <summary>The path of the list that replaces it.</summary>
    public string? ListPath { get; init; }

    /// <summary>The URLs of a post or page; none unless readers get it.</summary>
    public static IEnumerable<OldUrl> List(ImportPost post) =>
        post.IsPublic()
            ? (post.Article.FormerUrls ?? []).Select(
                (url, rank) => new OldUrl(url, post.Article.Headline) { Post = post, Rank = rank }
            )
            : [];

    /// <summary>The line of the report if it leads to this place; null if that is right.</summary>
    /// <param name="target">The place.</param>
    /// <param name="pageFiles">The keys of the URLs at which readers get a Markdown file, and no stored page.</param>
    public ImportNote? Judge(UrlTarget target, IReadOnlySet<string?> pageFiles)
    {
        if (RedirectRequest.IsReserved(FormerUrl.Split(Key).Path))
            target = new(null, null);
        // The old site too gave the former slug of one post to another.
        if (target.ArticleId is not null && (target.ArticleId == Post?.Article.Id || Rank > 0))
            return null;
        if (target.Location is null)
            return new(
                ImportNote.Url,
                Title,
                ListPath is null
                    ? new Finding("import.deadUrl", $"The old URL {Url} leads nowhere.")
                    : new Finding(
                        "import.emptyList",
                        $"The old URL {Url} leads nowhere, because no published article is in this list."
                    )
            );
        var reached = FormerUrl.ToKey(target.Location);
        // Editors may have moved a known page anywhere, unless it is still at its key.
        return
            Post is null
            || Post.Place is { } place
                && !pageFiles.Contains(reached)
                && (
                    place is { IsKnown: true, IsLive: false }
                    || reached == FormerUrl.ToKey(StaticPage.GetUrl(place.Key))
                )
            ? null
            : new(
                ImportNote.Url,
                Title,
                new Finding(
                    "import.takenUrl",
                    $"The old URL {Url} shows something else. "
                        + $"If that is a section, page or redirect, rename it to free the URL."
                )
            );
    }
}
