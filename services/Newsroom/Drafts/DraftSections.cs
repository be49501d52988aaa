using System.Collections.Concurrent;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Articles;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>
/// Keeps the draft of an article in the article's current section. No event tells of an article under embargo, so it
/// asks the API, and only for actors whom the answer can concern. While the API is down, the last known section counts.
/// A draft without an article stays with its renamed section when another takes the former name.
/// </summary>
internal sealed class DraftSections(
    DocumentCollection<Draft> drafts,
    IngestionClientFactory clients,
    Actor actor,
    SiteRecords records,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);

    private readonly ConcurrentDictionary<string, Task<string?>> paths = new();

    /// <summary>Asks once for the sections that <see cref="FollowAsync"/> needs for some drafts.</summary>
    public async Task PrepareAsync(IEnumerable<Draft> listed)
    {
        if (actor.Sections is null)
            return;
        var ids = listed
            .Select(draft => draft.ArticleId)
            .OfType<string>()
            .Distinct()
            .Where(id => !paths.ContainsKey(id));
        foreach (var batch in ids.ToList().Chunk(ArticleFilter.MaxIds))
        {
            var page = await CreateClient()
                .Articles.ListAsync(new(batch.Length) { Ids = string.Join(',', batch) })
                .OrNullIfUnavailableAsync();
            foreach (var article in page?.Articles ?? [])
                paths.TryAdd(article.Id, Task.FromResult<string?>(SectionLimit.ToPath(article.Section)));
            // Each single request would wait for its own time-out.
            foreach (var id in page is null ? batch : [])
                paths.TryAdd(id, Task.FromResult<string?>(null));
        }
    }

    public async Task<Draft?> FollowAsync(Draft? draft, CancellationToken cancellation)
    {
        if (draft is { ArticleId: null, IsPage: false } && FollowReuse(draft) != draft)
            return await drafts.ChangeAsync(draft.Id, FollowReuse, cancellation);
        if (actor.Sections is null || draft?.ArticleId is not { } id)
            return draft;
        return await paths.GetOrAdd(id, FindPathAsync) is { } path && path != draft.SectionPath
            ? await drafts.ChangeAsync(draft.Id, known => known with { SectionPath = path }, cancellation)
            : draft;
    }

    private Draft FollowReuse(Draft draft)
    {
        var since = draft.SectionFollowed > draft.Changed ? draft.SectionFollowed.Value : draft.Changed;
        var path = ReusedSection.Follow(draft.SectionPath, since, records);
        if (path == draft.SectionPath)
            return draft;
        draft = draft with { SectionPath = path, SectionFollowed = time.Now() };
        if (site.Value.GetTaxonomy().Find(TermKind.Section, path) is not { } section)
            return draft;
        var article = DraftArticle.Parse(draft.Article);
        article["section"] = string.Join(" / ", section.Names);
        return draft with { Article = DraftArticle.Serialize(article), Section = (string?)article["section"] };
    }

    private async Task<string?> FindPathAsync(string id) =>
        (await CreateClient().Articles.FindAsync(id).OrNullIfUnavailableAsync())?.ReadSectionPath();

    private IngestionClient CreateClient() => clients.Create(Actor.SiteReader).Within(Timeout);
}
