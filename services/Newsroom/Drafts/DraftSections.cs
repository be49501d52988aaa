using System.Collections.Concurrent;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Articles;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>
/// Keeps the draft of an article in the article's current section. No event tells of an article under embargo, so it
/// asks the API, and only for actors whom the answer can concern. While the API is down, the last known section counts.
/// </summary>
internal sealed class DraftSections(DocumentCollection<Draft> drafts, IngestionClientFactory clients, Actor actor)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);

    private readonly ConcurrentDictionary<string, Task<string?>> paths = new();

    public async Task<Draft?> FollowAsync(Draft? draft, CancellationToken cancellation)
    {
        if (actor.Sections is null || draft?.ArticleId is not { } id)
            return draft;
        return await paths.GetOrAdd(id, FindPathAsync) is { } path && path != draft.SectionPath
            ? await drafts.ChangeAsync(draft.Id, known => known with { SectionPath = path }, cancellation)
            : draft;
    }

    private async Task<string?> FindPathAsync(string id) =>
        (await clients.Create(Actor.SiteReader).Within(Timeout).Articles.FindAsync(id)).Value?.ReadSectionPath();
}
