using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Messaging;
using Broadsheet.S3;
using Broadsheet.Storage.Articles;
using Broadsheet.Storage.LivePosts;
using Broadsheet.Storage.Recordings;
using MassTransit;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Broadsheet.Storage.Media;

/// <summary>
/// Kills a picture: deletes its files, takes it out of every article and post, and refuses it for ever, whoever sends
/// it.
/// </summary>
internal static class PictureKill
{
    private static readonly TimeSpan TimeLimit = TimeSpan.FromMinutes(2);

    // Well below the time for which Ingestion waits, so that it gets the explanation.
    private static readonly TimeSpan PurgeLimit = TimeSpan.FromSeconds(5);

    /// <summary>The answer for a killed picture.</summary>
    public static ProblemHttpResult Gone { get; } =
        TypedResults.Problem("This picture has been taken down.", statusCode: StatusCodes.Status410Gone);

    /// <summary>The tag under which a CDN keeps the renditions of a picture.</summary>
    public static string GetPageTag(string id) => "media:" + id;

    /// <summary>Has gateways and the CDN drop a file, and not serve it stale.</summary>
    public static Task PurgeAsync(string id, IBus bus, TimeProvider time, CancellationToken cancellation) =>
        bus.PublishCancellableAsync(
            new PagesChanged
            {
                Tags = [GetPageTag(id)],
                Gone = [GetPageTag(id)],
                ChangedAt = time.Now(),
            },
            cancellation
        );

    /// <summary><c>POST /articles/media/{id}/kill?by=&amp;reason=</c>. Can be repeated.</summary>
    public static async Task<IResult> KillAsync(
        string id,
        string? by,
        string? reason,
        [FromServices] S3MediaStore media,
        [FromServices] WriteJournal journal,
        [FromServices] RecordingStore recordings,
        IArticleStore articles,
        ArticleEditor editor,
        ILivePostStore posts,
        LivePostEditor postEditor,
        IBus bus,
        TimeProvider time,
        CancellationToken requestAborted
    )
    {
        var killed = await media.FindKilledAsync(id, requestAborted);
        // A poster has the id of its video, and leaves only with that.
        var isPoster = await recordings.FindAnyAsync(id, requestAborted) is not null;
        if (isPoster || (killed is null && await media.FindAsync(id, requestAborted) is null))
            return TypedResults.Problem($"There is no picture {id}.", statusCode: StatusCodes.Status404NotFound);
        killed ??= new KilledPicture
        {
            Id = id,
            KilledAt = time.Now(),
            By = by,
            Reason = reason,
        };
        // A caller who stops waiting must not leave the picture recorded as killed, but still in the caches.
        using var limit = new CancellationTokenSource(TimeLimit, time);
        var cancellation = limit.Token;
        // Once Storage has stopped serving the picture, the purge can follow. Slow steps come after it.
        await journal.NoteAroundAsync(
            BackupPartNames.KilledPictures,
            id,
            () => media.RecordKillAsync(killed, cancellation),
            cancellation
        );
        if (!await TryPurgeAsync(id, bus, time))
            return TypedResults.Problem(
                "The picture is killed, but the message broker does not respond, so caches and articles may still "
                    + "have it.",
                statusCode: StatusCodes.Status503ServiceUnavailable
            );
        var changed = new List<string>();
        foreach (var article in await articles.FindByMediumAsync(id, cancellation))
        {
            var result = await editor.ExecuteAsync(article.Id, new ArticleCommand.RemovePicture(id, by), cancellation);
            if (result.Ok)
                changed.Add(article.Id);
        }
        foreach (var stored in await posts.FindByMediumAsync(id, cancellation))
#pragma warning disable BS0001 // A post that was withdrawn meanwhile shows no picture.
            await postEditor.ChangeAsync(
                stored.Post.ArticleId,
                stored.Id,
                new LivePostEdit
                {
                    Pictures = [.. stored.Post.Pictures.Where(picture => picture.MediaId != id)],
                    By = by,
                },
                cancellation
            );
#pragma warning restore BS0001
        try
        {
            await media.DeleteRemoteAsync(id, cancellation);
        }
        catch (S3Exception exception)
        {
            return TypedResults.Problem(
                "The picture is off the site, but S3 may still have its files. " + exception.Summary,
                statusCode: StatusCodes.Status503ServiceUnavailable
            );
        }
        return TypedResults.Ok(new PictureKillReport(id, changed));
    }

    private static async Task<bool> TryPurgeAsync(string id, IBus bus, TimeProvider time)
    {
        using var limit = new CancellationTokenSource(PurgeLimit);
        var purge = PurgeAsync(id, bus, time, limit.Token);
        await purge.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return purge.IsCompletedSuccessfully;
    }
}
