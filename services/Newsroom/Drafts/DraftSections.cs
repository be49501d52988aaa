using System.Collections.Concurrent;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Articles;
using Broadsheet.Site;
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
        (await clients.Create(Actor.SiteReader).Within(Timeout).Articles.FindAsync(id)).Value?.ReadSectionPath();
}
