using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Publication;
using Broadsheet.Publication.Pages;
using Broadsheet.Publication.Redirects;
using Broadsheet.Site;
using Broadsheet.Site.Settings;
using Broadsheet.Site.Urls;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Imports;

/// <summary>
/// Gives each page of an export a path of its own. Public pages choose first. A live page hides a redirect, so no page
/// gets a path that was the URL of another item.
/// </summary>
internal sealed class PagePlacer(
    DocumentCollection<ImportedItem> imported,
    SiteRecordStore records,
    RenderingProbe rendering,
    PageMover mover,
    IOptions<SiteOptions> site
)
{
    // Leaves room for a number in a slug that has the greatest length.
    private const int MaxStem = ArticleAddress.SlugLength - 8;

    /// <summary>The places by the ids of the pages, and the earlier pages that must make room.</summary>
    /// <param name="pages">The pages of the export.</param>
    /// <param name="oldKeys">The keys of the URLs that the export's items had.</param>
    /// <param name="publicKeys">The keys of the permalinks of its public posts and pages.</param>
    /// <param name="cancellation">Ends the search.</param>
    public async Task<(Dictionary<string, PagePlace> Places, List<PageMove> Moves)> PlaceAsync(
        IReadOnlyList<ImportPost> pages,
        IReadOnlySet<string> oldKeys,
        IReadOnlySet<string> publicKeys,
        CancellationToken cancellation
    )
    {
        var places = new Dictionary<string, PagePlace>();
        var earlier = (await imported.ListAsync(ImportedItem.Pages, cancellation)).ToDictionary(item => item.Id);
        foreach (var id in pages.Select(page => page.Article.Id))
            if (earlier.GetValueOrDefault(ImportedItem.GetPageId(id)) is { Path: { } key } item)
                places[id] = new(key, IsKnown: true) { MissingMedia = item.MissingMedia };
        // Also the pages of other files: one with the same title would pass for this file's page.
        var taken = earlier.Values.Select(item => item.Path).ToHashSet();
        var pagesByPath = pages.ToLookup(page => (page.Article.Language, page.PagePath!));
        var plan = new Plan(pagesByPath, oldKeys, places, taken);
        var unplaced = pages.Where(page => !places.ContainsKey(page.Article.Id));
        foreach (var level in unplaced.GroupBy(page => page.PagePath.AsSpan().Count('/')).OrderBy(level => level.Key))
            await PlaceLevelAsync(plan, level, cancellation);
        foreach (var (id, place) in places.Where(place => place.Value.IsKnown).ToList())
            places[id] = place with { IsLive = await FindAsync(place.Key, cancellation) is { IsDraft: false } };
        var inTheWay = earlier.Values.Where(page => publicKeys.Contains(PageMover.ToUrlKey(page.Path!)));
        return (places, await PlanMovesAsync(plan, pages, inTheWay, cancellation));
    }

    /// <summary>Remembers the places, so that a later import knows the pages wherever they are by then.</summary>
    public Task RememberAsync(IEnumerable<ImportPost> pages, CancellationToken cancellation) =>
        Task.WhenAll(
            pages
                .Where(page => page.Place is not null)
                .Select(page =>
                    imported.UpsertAsync(
                        ImportedItem.GetPageId(page.Article.Id),
                        known => (known ?? Describe(page)) with { MissingMedia = page.CountMissingMedia() },
                        cancellation
                    )
                )
        );

    private async Task<List<PageMove>> PlanMovesAsync(
        Plan plan,
        IReadOnlyList<ImportPost> pages,
        IEnumerable<ImportedItem> inTheWay,
        CancellationToken cancellation
    )
    {
        var moves = new List<PageMove>();
        foreach (var page in inTheWay)
        {
            if (await mover.PlanAsync(page, cancellation) is not { } move)
                continue;
            var own = pages.FirstOrDefault(post => ImportedItem.GetPageId(post.Article.Id) == page.Id);
            // The old site has renamed it since, perhaps to this very path.
            if (own is not null && page.OldUrl is not null && !HadUrl(own, page.OldUrl))
                continue;
            var heir = pages.FirstOrDefault(post => post.IsPublic() && HadUrl(post, PageMover.ToUrlKey(page.Path!)));
            if (heir is not null && heir == own)
                continue;
            var heirKey = heir is null ? null : plan.Places[heir.Article.Id].Key;
            var newKey = move.IsRenamed ? move.To : await FindFreeKeyAsync(plan, move.From, cancellation);
            moves.Add(move with { To = newKey, Heir = heirKey });
            if (own is not null)
                plan.Places[own.Article.Id] = new(move.IsDraft ? newKey : move.From, IsKnown: true);
        }
        return moves;
    }

    private async Task PlaceLevelAsync(Plan plan, IEnumerable<ImportPost> level, CancellationToken cancellation)
    {
        var waiting = new List<(ImportPost Page, string Key)>();
        // All get a first choice before any gets a number, which may be another page's own path.
        foreach (var page in level.OrderBy(page => !page.IsPublic()))
        {
            var key = ChooseKey(plan, page);
            if (!await TryPlaceAsync(plan, page, key, DescribeOtherPath(page, key), cancellation))
                waiting.Add((page, key));
        }
        foreach (var (page, wanted) in waiting)
            for (var number = 2; AddNumber(wanted, number) is var key; number++)
            {
                var notice = $"Another page has /{wanted}, so this one is at /{key}.";
                if (await TryPlaceAsync(plan, page, key, notice, cancellation))
                    break;
            }
    }

    // A page whose URL changes anyway follows a parent that got a number.
    private string ChooseKey(Plan plan, ImportPost page)
    {
        var key = CreateKey(page);
        var parentPath = string.Join('/', page.PagePath!.Split('/')[..^1]);
        var parent = plan.PagesByPath[(page.Article.Language, parentPath)].MaxBy(one => one.IsPublic());
        if (parentPath is "" || parent is null || HadUrl(page, PageMover.ToUrlKey(key)))
            return key;
        var prefix = CreateKey(parent) + "/";
        return key.StartsWith(prefix, StringComparison.Ordinal)
            ? $"{plan.Places[parent.Article.Id].Key}/{key[prefix.Length..]}"
            : key;
    }

    private async Task<string> FindFreeKeyAsync(Plan plan, string wanted, CancellationToken cancellation)
    {
        for (var number = 2; ; number++)
        {
            var key = AddNumber(wanted, number);
            var isUsed = await records.WasUsedAsync(SiteRecordKinds.Page, key, cancellation);
            if (!isUsed && !await IsOthersUrlAsync([], key, plan.OldKeys, cancellation) && plan.TakenKeys.Add(key))
                return key;
        }
    }

    private async Task<bool> TryPlaceAsync(
        Plan plan,
        ImportPost page,
        string key,
        string? notice,
        CancellationToken cancellation
    )
    {
        if (plan.TakenKeys.Contains(key) || await FindOwnerAsync(page, key, cancellation) is not { } isKnown)
            return false;
        if (!isKnown && await IsOthersUrlAsync(page.Article.FormerUrls ?? [], key, plan.OldKeys, cancellation))
            return false;
        plan.Places[page.Article.Id] = new(key, isKnown, isKnown ? null : notice);
        return plan.TakenKeys.Add(key);
    }

    private static ImportedItem Describe(ImportPost page) =>
        new(ImportedItem.GetPageId(page.Article.Id))
        {
            Path = page.Place!.Key,
            OldUrl = HadUrl(page, PageMover.ToUrlKey(page.Place.Key)) ? null : ListUrlKeys(page).FirstOrDefault(),
        };

    private static bool HadUrl(ImportPost page, string urlKey) => ListUrlKeys(page).Contains(urlKey);

    private static IEnumerable<string?> ListUrlKeys(ImportPost page) =>
        (page.Article.FormerUrls ?? []).Select(FormerUrl.ToKey);

    // False if the key is free, true if it is this page's, and null if it is another's. Release 0.3 remembered no
    // pages: one of its imports shows in the same title, in a redirect of the page's id, or in a deleted page.
    private async Task<bool?> FindOwnerAsync(ImportPost page, string key, CancellationToken cancellation)
    {
        if (await FindAsync(key, cancellation) is not { } present)
            return await records.WasUsedAsync(SiteRecordKinds.Page, key, cancellation);
        if (present.Title == page.Article.Headline)
            return true;
        foreach (var url in (page.Article.FormerUrls ?? []).Where(url => url.Contains('?', StringComparison.Ordinal)))
            if (
                (await records.FindAsync(SiteRecordKinds.Redirect, FormerUrl.ToKey(url)!, cancellation))
                    ?.Read<RedirectRule>()
                    ?.To == StaticPage.GetUrl(key)
            )
                return true;
        return null;
    }

    // Items of earlier files have left a redirect, or an article with that former URL.
    private async Task<bool> IsOthersUrlAsync(
        IReadOnlyList<string> ownUrls,
        string key,
        IReadOnlySet<string> oldKeys,
        CancellationToken cancellation
    )
    {
        var url = FormerUrl.ToKey(StaticPage.GetUrl(key));
        if (url is null || ownUrls.Any(own => FormerUrl.ToKey(own) == url))
            return false;
        return oldKeys.Contains(url)
            || (await records.FindAsync(SiteRecordKinds.Redirect, url, cancellation))?.Read<RedirectRule>() is not null
            || await rendering.ListTargetsAsync([url], cancellation) is [{ Claim: not null }];
    }

    private async Task<StaticPage?> FindAsync(string key, CancellationToken cancellation) =>
        (await records.FindAsync(SiteRecordKinds.Page, key, cancellation))?.Read<StaticPage>();

    private string CreateKey(ImportPost page) =>
        new[] { page.PagePath!, page.PagePath!.Split('/')[^1], page.Article.Headline.Replace('/', ' '), "page" }
            .Select(path => PageKeys.Create(path, page.Article.Language, site.Value, evadesReserved: true).Value)
            .First(key => key is not null)!;

    private string? DescribeOtherPath(ImportPost page, string key) =>
        PageKeys.Create(page.PagePath!, page.Article.Language, site.Value).Problem switch
        {
            null => null,
            { Status: StatusCodes.Status409Conflict } =>
                $"The site itself uses /{page.PagePath}, so the page is at /{key}.",
            _ => $"Its path cannot be used here, so the page is at /{key}.",
        };

    private static string AddNumber(string key, int number)
    {
        var start = key.LastIndexOf('/') + 1;
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{key[..start]}{Slug.Create(key[start..], MaxStem)}-{number}"
        );
    }

    /// <summary>An export's pages, and the places that were given out so far.</summary>
    private sealed record Plan(
        ILookup<(string Language, string Path), ImportPost> PagesByPath,
        IReadOnlySet<string> OldKeys,
        Dictionary<string, PagePlace> Places,
        HashSet<string?> TakenKeys
    );
}
