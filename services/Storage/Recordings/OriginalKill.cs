using Broadsheet.Storage.Articles;

namespace Broadsheet.Storage.Recordings;

/// <summary>Deletes the originals of a killed article's recordings.</summary>
internal sealed class OriginalKill(
    IArticleStore articles,
    RecordingCollections recordings,
    OriginalStore originals,
    ChunkedFiles files,
    RecordingRemover remover
)
{
    /// <summary>Call it before the version counts as announced, so that the sweep repeats it after a crash.</summary>
    public async Task DeleteOriginalsAsync(StoredArticle killed, CancellationToken cancellation)
    {
        foreach (var id in await articles.MediumUses.ListDroppedAsync(killed.Article, cancellation))
        {
            var original = await originals.FindAsync(id, cancellation);
            // A killed article still gets versions, which must not take a file that was uploaded again since.
            if (original is null || original.Since > await FindKillTimeAsync(killed, cancellation))
                continue;
            // The recording stays public with another article, which may be beyond the caller's sections.
            if (!await articles.MediumUses.IsWithdrawnAsync(id, cancellation))
                continue;
            if (await recordings.Published.FindAsync(id, cancellation) is not null)
            {
                await files.DeleteAsync(recordings.Originals, id, cancellation);
                await files.DeleteAsync(recordings.Retained, id, cancellation);
            }
            // Before its conversion the original is the whole recording.
            else
                await remover.RemoveAsync(id, cancellation);
        }
    }

    /// <summary>Whether a recording is off the site with a killed article, so that it must get no original.</summary>
    public async Task<bool> IsKilledAsync(string id, CancellationToken cancellation) =>
        await articles.MediumUses.IsWithdrawnAsync(id, cancellation)
        && (await articles.FindByMediumAsync(id, cancellation)).Any(stored => stored.Article.Kill is not null);

    private async Task<DateTimeOffset> FindKillTimeAsync(StoredArticle killed, CancellationToken cancellation)
    {
        var versions = await articles.FindVersionsAsync(killed.Id, cancellation);
        var sinceKill = Enumerable.Reverse(versions).TakeWhile(version => version.Article.Kill is not null);
        return sinceKill.LastOrDefault(killed).StoredAt;
    }
}
