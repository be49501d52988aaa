using Broadsheet.Site.Settings;
using Broadsheet.Site.Urls;

namespace Broadsheet.Ingestion.Imports;

/// <summary>Foresees where old URLs will lead once an export is imported.</summary>
internal sealed class UrlForecast
{
    private readonly HashSet<string> liveKeys = ["/"];
    private readonly Dictionary<string, UrlTarget> claims = [];
    private readonly HashSet<string> articleIds = [];
    private readonly HashSet<string> vacatedKeys = [];

    /// <summary>Notes the paths of lists that the import will fill.</summary>
    public void AddLists(IEnumerable<string> paths) =>
        liveKeys.UnionWith(paths.Select(FormerUrl.ToKey).OfType<string>());

    /// <summary>Notes the URLs that a post or page will have. A page must have its place.</summary>
    public void Add(ImportPost post)
    {
        if (post is { Place: { IsKnown: true, IsLive: false } } || !post.IsPublic())
            return;
        var target = post.Place is { } place
            ? new UrlTarget(StaticPage.GetUrl(place.Key), null)
            : new("/articles/" + post.Article.Id, post.Article.Id);
        if (post.IsPage())
            AddLists([target.Location!]);
        else
            articleIds.Add(post.Article.Id);
        foreach (var url in OldUrl.List(post))
        {
            // A page gets a rule, which comes before all articles.
            var rank = post.IsPage() ? long.MinValue : FormerUrl.RankClaim(post.Article, url.Key);
            if (!(claims.GetValueOrDefault(url.Key)?.Claim <= rank))
                claims[url.Key] = target with { Claim = rank };
        }
    }

    /// <summary>Notes that a page will leave its path.</summary>
    public void Add(PageMove move) => vacatedKeys.Add(PageMover.ToUrlKey(move.From));

    /// <summary>The place to which a URL will lead, by that to which it leads now.</summary>
    public UrlTarget Find(OldUrl url, UrlTarget now) =>
        vacatedKeys.Contains(url.Key) && claims.TryGetValue(url.Key, out var heir) ? heir
        : IsLive(url.Key) ? new(url.Key, null)
        : now.IsTaken ? Follow(now.EmptyPath) ?? now
        : url.ListPath is { } list ? Follow(list) ?? new(null, null)
        : claims.TryGetValue(url.Key, out var claim)
        && (!(now.Claim < claim.Claim) || articleIds.Contains(now.ArticleId!))
            ? claim
        : now;

    /// <summary>Whether a permalink will stop leading to an article that the export does not have.</summary>
    public bool TakesOver(OldUrl url, UrlTarget now) =>
        url is { Post: not null, Rank: 0 }
        && now is { Location: not null, ArticleId: { } holder }
        && !articleIds.Contains(holder)
        && Find(url, now).ArticleId != holder;

    /// <summary>Whether the import will put a page at a path.</summary>
    public bool IsLive(string path) => liveKeys.Contains(FormerUrl.ToKey(path)!);

    // The target of a rule may be an old URL itself.
    private UrlTarget? Follow(string? path) =>
        path is null ? null
        : IsLive(path) ? new(path, null)
        : claims.GetValueOrDefault(FormerUrl.ToKey(path)!);
}
