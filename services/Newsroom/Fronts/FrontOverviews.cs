using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Desk;
using Broadsheet.Newsroom.History;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site.Fronts;

namespace Broadsheet.Newsroom.Fronts;

/// <summary>Reads what the pages of fronts show.</summary>
internal sealed class FrontOverviews(
    IngestionClient api,
    StoredArticles stored,
    ArchiveSearch search,
    HttpContext context,
    UiText text,
    TimeProvider time
)
{
    private const int MostPublished = 12;
    private const int MostEmbargoed = 5;

    public Task<Result<FrontList>> ListAsync() => api.Fronts.ListAsync();

    public async Task<Result<FrontReport>> FindAsync(string id)
    {
        var front = FrontId.IsValid(id) ? await api.Fronts.FindAsync(id) : new Problem("", 404);
        return front.Problem is { Status: StatusCodes.Status404NotFound } missing
            ? missing with
            {
                Detail = text["fronts.noPage"],
            }
            : front;
    }

    public string GetTitle(FrontReport front) =>
        FrontId.IsHome(front.Id)
            ? front.Path == "/"
                ? text["fronts.home"]
                : text["fronts.homeOf", $"\u2068{front.Name ?? front.Path}\u2069"]
            : front.Name ?? FrontId.GetAddress(front.Id);

    /// <summary>The front with its rows. Unless <paramref name="words"/> is null, also articles to add.</summary>
    public async Task<Result<FrontOverview>> ReadAsync(string id, string? words)
    {
        var found = await FindAsync(id);
        if (found.Value is not { } front)
            return found.Problem!;
        words = words?.Trim();
        words = words?[..Math.Min(words.Length, DeskQuery.MaxLength)];
        return new FrontOverview(front, GetTitle(front), await ListRowsAsync(front))
        {
            Words = words ?? "",
            Found = words is null ? null : await FindArticlesAsync(id, words),
        };
    }

    private async Task<List<FrontRow>> ListRowsAsync(FrontReport front)
    {
        var places = front.Places ?? [];
        var shown = places.Where(place => place.Slot is not null).ToDictionary(place => place.Slot!.Value);
        var hidden = await stored
            .FindAllAsync(
                front
                    .Draft.Where((_, index) => !shown.ContainsKey(index))
                    .Select(slot => slot.ArticleId)
                    .OfType<string>()
            )
            .OrNullIfUnavailableAsync();
        var (rows, count) = (new List<FrontRow>(), 0);
        rows.AddRange(places.Where(place => place.Origin == FrontPlace.ArticlePin).Select(place => Show(place, -1)));
        foreach (var (index, slot) in front.Draft.Index())
            rows.Add(
                shown.TryGetValue(index, out var place)
                    ? Show(place, index) with
                    {
                        Slot = slot.ArticleId is null ? null : slot,
                    }
                : slot.ArticleId is { } id ? Hide(slot, index, hidden?.GetValueOrDefault(id))
                : new(FrontPlace.Automatic, index, null, text["fronts.unfilled"])
            );
        var below = places.Where(place => place is { Slot: null, Origin: FrontPlace.Automatic });
        rows.AddRange(below.Select((place, index) => Show(place, front.Draft.Count + index)));
        return rows;

        FrontRow Show(FrontPlace place, int index) =>
            new(place.Origin, index, place.ArticleId, place.Headline)
            {
                Place = ++count,
                Section = string.Join(" / ", place.Section),
                Published = place.Published,
                Picture = place.PictureId,
                IsHeadlineOutdated = place.IsHeadlineOutdated is true,
                IsRetracted = place.IsRetracted is true,
            };
    }

    private FrontRow Hide(FrontSlot slot, int index, ListedArticle? current) =>
        new(FrontPlace.Pinned, index, slot.ArticleId, current?.Headline ?? text["fronts.unreadable"])
        {
            Slot = slot,
            Hidden =
                slot.Until <= time.GetUtcNow() ? "ended"
                : current?.State is ArticleStates.Embargoed or ArticleStates.Withdrawn or ArticleStates.Killed
                    ? current.State
                : "unknown",
            Section = current is null ? null : string.Join(" / ", current.Section),
        };

    /// <summary>Articles to place, also embargoed ones. Without words, the latest of the front's page.</summary>
    public async Task<IReadOnlyList<ListedArticle>?> FindArticlesAsync(string id, string words)
    {
        var address = FrontId.GetAddress(id);
        ArticleListQuery filter =
            words.Length > 0 ? new(0) { Text = words }
            : FrontId.IsHome(id) ? new(0) { Language = address }
            : new(0) { Section = address };
        var hits =
            words.Length > 0
                ? await search.FindAsync(new("published") { Words = words }, context.RequestAborted)
                : null;
        var published = hits is { Rows.Count: > 0 }
            ? hits.Rows.Select(row => row.Article!)
            : await ListAsync(ArticleStates.Published, MostPublished);
        var embargoed = published is null ? null : await ListAsync(ArticleStates.Embargoed, MostEmbargoed);
        return embargoed is null ? null : [.. published!, .. embargoed];

        async Task<IEnumerable<ListedArticle>?> ListAsync(string state, int limit) =>
            (
                await api.Articles.ListAsync(filter with { State = state, Limit = limit }).OrNullIfUnavailableAsync()
            )?.Articles;
    }
}
