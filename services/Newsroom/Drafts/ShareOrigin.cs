using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>The maker of a share link, and the state of the draft's article when it was made.</summary>
/// <param name="ActorId">Id of the person or key.</param>
/// <param name="Time">Time at which the link was made.</param>
/// <param name="Version">Version of the article; 0 if there was none.</param>
/// <param name="State">One of <see cref="ArticleStates"/>; null if there was no article.</param>
public sealed record ShareOrigin(string ActorId, DateTimeOffset Time, int Version, string? State) : ExtensibleRecord
{
    /// <summary>Whether the draft's source was killed before. A duplicate may be another story by now.</summary>
    public bool WasSourceKilled { get; init; }

    /// <summary>Whether the article that a draft began with is killed or erased.</summary>
    internal static async Task<bool> IsSourceKilledAsync(Draft draft, ArticlesClient articles)
    {
        if (draft.GetSourceId() is not { } id)
            return false;
        var source = await articles.FindWithContentAsync(id).OrNullIfMissingAsync();
        return source is null or { State: ArticleStates.Killed } or { IsWithdrawnBySource: true };
    }

    /// <summary>
    /// Whether the article has been published, changed in public or taken down since. The link's holders were shown one
    /// text, and not the next correction.
    /// </summary>
    internal bool HasEnded(ArticleDetails article) =>
        article.State is not (ArticleStates.Embargoed or ArticleStates.Review or ArticleStates.Rejected)
        && (article.Version, article.State) != (Version, State);
}
