using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site;
using Broadsheet.Site.Urls;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Pages;

/// <summary>
/// Finds the canonical URLs that name another page. URLs move, so one that leads to the item itself is no override:
/// search engines would be sent to a redirect, and the sitemap would lose the item.
/// </summary>
internal sealed class CanonicalUrls(
    IReadModel model,
    SiteRecords records,
    StaticPageCatalog staticPages,
    IOptions<SiteOptions> site
)
{
    private const int MaxRedirects = 10;
    private const int MaxClaims = 5;
    private const string PermanentLinks = "/articles/";

    /// <summary>The article's canonical URL; null if it has none, or if that leads to the article.</summary>
    public async Task<string?> FindOverrideAsync(Article article, CancellationToken cancellation)
    {
        if (await FollowAsync(article.CanonicalUrl, cancellation) is not { } key)
            return article.CanonicalUrl;
        if (FindArticleId(key) is { } id && (id == article.Id || article.AlsoAs.Contains(id)))
            return null;
        var claims = await model.ListArticlesAsync(ListNames.ForFormerUrl(key), 0, MaxClaims, false, cancellation);
        return claims.Any(claim => claim.Id == article.Id) ? null : article.CanonicalUrl;
    }

    /// <summary>The same for a static page.</summary>
    public async Task<string?> FindOverrideAsync(HousePage page, CancellationToken cancellation)
    {
        var url = page.Stored?.CanonicalUrl;
        return await FollowAsync(url, cancellation) == FormerUrl.ToKey(page.Path) ? null : url;
    }

    /// <summary>Whether search engines may list the article under its own URL.</summary>
    public async Task<bool> IsIndexableAsync(Article article, CancellationToken cancellation) =>
        article.NoIndex is null && await FindOverrideAsync(article, cancellation) is null;

    /// <summary>The same for a static page. A former section's introduction has only a redirect there.</summary>
    public async Task<bool> IsIndexableAsync(HousePage page, CancellationToken cancellation) =>
        page.Stored?.NoIndex is null
        && page.FindMovedSection(site.Value) is null
        && await FindOverrideAsync(page, cancellation) is null;

    /// <summary>The paths of a page's translations that are not indexable.</summary>
    /// <param name="page">The page.</param>
    /// <param name="articles">The articles among which its translations are; none for a static page.</param>
    /// <param name="cancellation">Cancels the reads.</param>
    public async Task<List<string>> ListUnindexedAsync(
        WebPage page,
        IEnumerable<Article> articles,
        CancellationToken cancellation
    )
    {
        var paths = page.Translations.Select(translation => translation.Path).ToHashSet();
        var unindexed = new List<string>();
        foreach (var article in articles.Where(article => paths.Contains(article.Path!)))
            if (!await IsIndexableAsync(article, cancellation))
                unindexed.Add(article.Path!);
        foreach (var other in staticPages.List().Where(other => paths.Contains(other.Path)))
            if (!await IsIndexableAsync(other, cancellation))
                unindexed.Add(other.Path);
        return unindexed;
    }

    private static string? FindArticleId(string key)
    {
        var path = FormerUrl.Split(key).Path;
        return path.StartsWith(PermanentLinks, StringComparison.Ordinal)
            ? path[PermanentLinks.Length..]
            : ArticleUrls.FindArticleId(path);
    }

    // The key at which the site's redirects end; null for a URL of another site.
    private async Task<string?> FollowAsync(string? url, CancellationToken cancellation)
    {
        for (var step = 0; step < MaxRedirects; step++)
        {
            if (url is null || !site.Value.IsOwnUrl(url) || FormerUrl.ToKey(url) is not { } key)
                return null;
            // A live page wins over a rule with its URL.
            if (staticPages.List().Any(page => FormerUrl.ToKey(page.Path) == key))
                return key;
            var rule = await records.FindStoredAsync<RedirectRule>(SiteRecordKinds.Redirect, key, cancellation);
            if (rule is null)
                return key;
            url = rule.To.StartsWith('/') ? site.Value.AddressOf(rule.To) : rule.To;
        }
        return null;
    }
}
