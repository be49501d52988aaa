using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Storage.Articles;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Storage.Recordings.Conversions;

/// <summary>Gives articles a new version when the files of one of their recordings have changed.</summary>
internal sealed class RecordingFollower(
    RecordingCollections recordings,
    PlaybackReader playbacks,
    IArticleStore articles,
    ArticleEditor editor,
    TimeProvider time
) : Job(new("recording-articles", TimeSpan.FromSeconds(15)) { IsPolling = true })
{
    // An article that was being stored during the first pass may have the earlier files, and was not found yet.
    private static readonly TimeSpan SecondPass = TimeSpan.FromSeconds(30);

    private readonly DocumentCollection<Conversion> conversions = recordings.Conversions;

    /// <summary>Updates the articles now, and notes a second pass, which also follows a crash.</summary>
    public async Task RequestAsync(string id, CancellationToken cancellation)
    {
        await conversions.ChangeAsync(id, known => known with { FollowAt = time.Now() + SecondPass }, cancellation);
        await UpdateArticlesAsync(id, cancellation);
    }

    public async Task UpdateArticlesAsync(string id, CancellationToken cancellation)
    {
        var playback = await playbacks.FindAsync(id, cancellation);
        foreach (var stored in await articles.FindByMediumAsync(id, cancellation))
            await editor.ExecuteOrSkipAsync(stored.Id, new ArticleCommand.FollowRecording(id, playback), cancellation);
    }

    public override async Task RunAsync(CancellationToken stopping)
    {
        foreach (var due in await conversions.ListAsync(new(Conversion.ByFollowAt.AtMost(time.Now())), stopping))
        {
            await UpdateArticlesAsync(due.Id, stopping);
            await conversions.ChangeAsync(
                due.Id,
                known => known.FollowAt == due.FollowAt ? known with { FollowAt = null } : known,
                stopping
            );
        }
    }
}
