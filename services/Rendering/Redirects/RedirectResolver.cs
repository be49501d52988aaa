using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;

namespace Broadsheet.Rendering.Redirects;

/// <summary>
/// Finds where an old URL leads: by the redirect table, else by the former URLs of articles. Both are read from disk,
/// and no response may be cached, so a change counts at once.
/// </summary>
internal sealed class RedirectResolver(
    IReadModel model,
    SiteRecords records,
    RedirectPatterns patterns,
    ArchivePages archives,
    SitePages site,
    MessagePages messages
)
{
    // The browser asks for the rest of a longer chain.
    private const int MaxSteps = 50;
    private const int MaxPatternSteps = 5;

    // WordPress gives the old slug of one post to another.
    private const int MaxClaims = 5;

    /// <summary>Whether a redirect may replace a response: there is no page, or the site only guessed one.</summary>
    public static bool GivesWay(PageResponse page) => page is { Status: 404 or 410 } or { Status: 301, Article: null };

    /// <summary>
    /// The response for a key of <see cref="FormerUrl"/>; null if nothing is known of it. A key with a query does not
    /// match its bare path, at which there may be a live page.
    /// </summary>
    public async Task<PageResponse?> ResolveAsync(string key, CancellationToken cancellation)
    {
        // No pattern applies, because a recording is missing only until it is converted.
        if (FormerUrl.FindMediaKey(FormerUrl.Split(key).Path) is { } file)
            return await FindStepAsync([file], cancellation);
        var hasQuery = key.Contains('?', StringComparison.Ordinal);
        var variant = ListVariant.Parse(key);
        var candidates = variant is null
            ? FormerUrl.ListCandidates(key).Where(other => !hasQuery || other.Contains('?', StringComparison.Ordinal))
            : [key];
        return await FollowAsync(candidates, cancellation)
            ?? (variant is null ? null : await FollowVariantAsync(key, variant, cancellation))
            ?? FormerSitemaps.Find(key)
            ?? await archives.FindFormerAsync(variant?.Key ?? key, isOwnUrlFormer: variant is not null, cancellation)
            ?? await FollowPatternsAsync(key, cancellation);
    }

    /// <summary>Follows a key as the gateway and the routes do for a reader.</summary>
    public async Task<UrlTarget> FindTargetAsync(string key, CancellationToken cancellation)
    {
        var (path, parameters) = FormerUrl.Split(key);
        var namesPage = FormerUrl.NamesPage(string.Join('&', parameters));
        // No page has a dot in its path.
        var found =
            namesPage || path.Contains('.', StringComparison.Ordinal) ? await ResolveAsync(key, cancellation) : null;
        var step = await FindStepAsync([key], cancellation);
        var isTaken = step is { Article: null };
        if (found is null && !(namesPage && path == "/"))
        {
            var page = await ProbeAsync(path, cancellation);
            isTaken |= !namesPage && !GivesWay(page);
            found = !GivesWay(page)
                ? page
                : (parameters is [] || namesPage ? null : await ResolveAsync(key, cancellation))
                    ?? await (
                        page.Status == StatusCodes.Status404NotFound
                            ? ResolveAsync(path, cancellation)
                            : FollowAsync([path], cancellation)
                    )
                    ?? page;
        }
        // A rule may lead to a list without articles. Files are not this service's to find.
        if (found is { Article: null, Location: ['/', ..] next } && !next.Contains('.', StringComparison.Ordinal))
        {
            (path, found) = (next, await ProbeAsync(next, cancellation));
            if (found.Status == StatusCodes.Status404NotFound)
                return new(null, null) { IsTaken = isTaken, EmptyPath = path };
        }
        return new(found?.Location ?? (found?.Status == StatusCodes.Status200OK ? path : null), found?.Article?.Id)
        {
            IsTaken = isTaken,
            Claim = step is { Location: not null, Article: { } holder } ? FormerUrl.RankClaim(holder, key) : null,
        };
    }

    // A pattern may match its own target, so that a browser would never arrive.
    private async Task<PageResponse?> FollowPatternsAsync(string key, CancellationToken cancellation)
    {
        var found = patterns.Find(key);
        for (var step = 0; found is { Location: ['/', ..] location }; step++)
        {
            if (step == MaxPatternSteps || FormerUrl.ToKey(location) is not { } next)
                return null;
            if ((await ProbeAsync(next, cancellation)).Status != StatusCodes.Status404NotFound)
                break;
            var known = await FollowAsync(FormerUrl.ListCandidates(next), cancellation);
            if ((known ?? patterns.Find(next)) is not { } further)
                break;
            found =
                further.Location is not null && found.Status == StatusCodes.Status302Found
                    ? further with
                    {
                        Status = found.Status,
                    }
                    : further;
            if (known is not null)
                break;
        }
        return found;
    }

    /// <summary>The URLs of a claim that are live, gone, or redirect to another page.</summary>
    public async Task<List<string>> ListTakenAsync(UrlClaim claim, CancellationToken cancellation)
    {
        var taken = new List<string>();
        foreach (var url in claim.Urls)
        {
            var key = FormerUrl.ToKey(url)!;
            var found = await ResolveAsync(key, cancellation)
                ?? (FormerUrl.Split(key) is (var path, []) ? await ProbeAsync(path, cancellation) : null);
            var isTaken = claim.Sections is { } sections
                ? found?.Article is { } holder && !SectionLimit.Includes(sections, holder)
                : found is { Status: not StatusCodes.Status404NotFound }
                    && found.Location != claim.Path
                    && key != FormerUrl.ToKey(claim.Path);
            if (isTaken)
                taken.Add(url);
        }
        return taken;
    }

    /// <summary>Follows the first key that is known to the end of its chain; null if none is, or in a loop.</summary>
    public async Task<PageResponse?> FollowAsync(IEnumerable<string> keys, CancellationToken cancellation)
    {
        var (found, seen) = (await FindStepAsync(keys, cancellation), new HashSet<string>());
        while (found is { Article: null, Location: ['/', ..] location } && seen.Count < MaxSteps)
        {
            if (!seen.Add(location))
                return null;
            // Only pages are probed: a file such as the sitemap may be live although a rule has its URL.
            if (
                FormerUrl.ToKey(location) is not { } key
                || key.Contains('.', StringComparison.Ordinal)
                || await FindStepAsync([key], cancellation) is not { } next
            )
                break;
            var page = await ProbeAsync(key, cancellation);
            if (!GivesWay(page))
                break;
            // A rule follows its renamed section, although an article's old URL has taken over the path.
            if (next.Article is not null && page.Location is not null)
                next = page;
            found =
                next.Location is not null && found.Status == StatusCodes.Status302Found
                    ? next with
                    {
                        Status = found.Status,
                    }
                    : next;
        }
        return found;
    }

    private async Task<PageResponse?> FindStepAsync(IEnumerable<string> keys, CancellationToken cancellation)
    {
        foreach (var key in keys)
        {
            if (await records.FindStoredAsync<RedirectRule>(SiteRecordKinds.Redirect, key, cancellation) is { } rule)
                return PageResponse.Redirect(rule.To, rule.Status == StatusCodes.Status301MovedPermanently);
            // With bodies, because other lists are cached and lack the former URLs.
            var claims = await model.ListArticlesAsync(
                ListNames.ForFormerUrl(key),
                0,
                MaxClaims,
                bodies: true,
                cancellation
            );
            var article = claims.MinBy(claim =>
                (claim.Status != ArticleStatus.Published, FormerUrl.RankClaim(claim, key))
            );
            if (article is not null)
                return article.Status == ArticleStatus.Published
                    ? PageResponse.Redirect(article.Path!, permanent: true) with
                    {
                        Article = article,
                    }
                    : await messages.GoneAsync(article, cancellation);
        }
        return null;
    }

    private async Task<PageResponse?> FollowVariantAsync(
        string key,
        ListVariant variant,
        CancellationToken cancellation
    )
    {
        var (path, parameters) = FormerUrl.Split(variant.Key);
        var found = parameters.Length > 0 ? await ResolveAsync(variant.Key, cancellation) : null;
        if (found is null)
        {
            // The feed of an unknown category is not that of the whole site.
            if (FormerUrl.NamesPage(string.Join('&', parameters)))
                return null;
            var page = await ProbeAsync(path == "/index.php" ? "/" : path, cancellation);
            found =
                page.Status == StatusCodes.Status200OK
                    ? PageResponse.Redirect(
                        path == "/index.php" ? "/" : PathString.FromUriComponent(path).ToUriComponent(),
                        permanent: true
                    )
                    : await FollowAsync(FormerUrl.ListCandidates(path), cancellation)
                        ?? (page.Location is null ? null : page);
        }
        if (variant.Feed is { } feed && found is { Article: null, Location: ['/', ..] location })
        {
            var list = (await ProbeAsync(location, cancellation)).Location ?? location;
            // The site knows this URL only of pages that have feeds.
            var hasFeeds = (await ProbeAsync(list.TrimEnd('/') + "/feed", cancellation)).Location is not null;
            found = found with { Location = hasFeeds ? feed.PathFor(list) : list };
        }
        // A feed that has no page with the requested number stays missing.
        return found is { Location: ['/', ..] target } && FormerUrl.ToKey(target) == key ? null : found;
    }

    private Task<PageResponse> ProbeAsync(string url, CancellationToken cancellation) =>
        site.GetByAddressAsync(
            PathString.FromUriComponent(url.Split('?', '#')[0]),
            QueryCollection.Empty,
            cancellation
        );
}
