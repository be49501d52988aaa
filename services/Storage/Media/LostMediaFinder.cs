using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site.Settings;
using Broadsheet.Site.Sponsors;
using Broadsheet.Storage.Articles;
using Broadsheet.Storage.LivePosts;
using Broadsheet.Storage.Recordings;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Storage.Media;

/// <summary>
/// Finds files that are gone although nobody has killed or deleted them. A picture counts while an article, a post, a
/// static page or a sponsor has it. That includes withdrawn articles, which can return.
/// </summary>
internal sealed class LostMediaFinder(
    S3MediaStore media,
    IArticleStore articles,
    ILivePostStore posts,
    SiteRecords records,
    RecordingCollections recordings,
    ChunkedFiles chunks
)
{
    private const int PageSize = 200;

    public async ValueTask<bool> IsLostPictureAsync(string id, CancellationToken cancellation)
    {
        if (!await media.IsAbsentAsync(id, cancellation))
            return false;
        var users = await articles.FindByMediumAsync(id, cancellation);
        // A poster has the id of its video, and is deleted with it even if articles have them.
        if (users.SelectMany(ListTexts).SelectMany(text => text.Videos).Any(video => video.MediaId == id))
            return await recordings.Published.FindAsync(id, cancellation) is not null;
        return users
            .SelectMany(ListPictures)
            .Concat((await posts.FindByMediumAsync(id, cancellation)).SelectMany(stored => stored.Post.Pictures))
            .Concat(ListPagePictures())
            .Any(picture => picture?.MediaId == id);
    }

    /// <summary>The ids of all lost pictures, recordings and documents. It reads every article.</summary>
    public IAsyncEnumerable<string> ListAsync(CancellationToken cancellation)
    {
        var start = DateTimeOffset.UnixEpoch;
        var allArticles = BackupPaging.ReadPagesAsync<StoredArticle>(
            last => articles.FindStoredAfterAsync(last?.StoredAt ?? start, last?.Id ?? "", PageSize, cancellation),
            cancellation
        );
        var allPosts = BackupPaging.ReadPagesAsync<StoredLivePost>(
            last => posts.FindStoredAfterAsync(last?.StoredAt ?? start, last?.Id ?? "", PageSize, cancellation),
            cancellation
        );
        var lost = new HashSet<string>();
        return allArticles
            .SelectMany(ListPictures)
            .Concat(allPosts.SelectMany(stored => stored.Post.Pictures))
            .Concat(ListPagePictures().ToAsyncEnumerable())
            .Select(picture => picture?.MediaId)
            .OfType<string>()
            // Thousands of articles may share one picture.
            .Where(id => !lost.Contains(id))
            .Where(IsLostPictureAsync)
            .Concat(media.ListLostAsync(cancellation))
            .Concat(ListLostFilesAsync(recordings.Published, cancellation))
            .Concat(ListLostFilesAsync(recordings.Originals, cancellation))
            .Where(lost.Add);
    }

    private IAsyncEnumerable<string> ListLostFilesAsync(
        DocumentCollection<StoredRecording> files,
        CancellationToken cancellation
    )
    {
        return files.ScanPagesAsync(cancellation).Where(IsLostAsync).Select(file => file.Facts.Id);

        async ValueTask<bool> IsLostAsync(StoredRecording file, CancellationToken stopping)
        {
            var count = (int)((file.Facts.Size + IChunkStore.ChunkBytes - 1) / IChunkStore.ChunkBytes);
            if (await chunks.GetStore(file.IsInS3).HasChunksAsync(file.File, count, stopping))
                return false;
            // It may have been deleted, replaced or moved meanwhile.
            return await files.FindAsync(file.Id, stopping) is { } current
                && current.File == file.File
                && current.IsInS3 == file.IsInS3;
        }
    }

    private IEnumerable<Picture?> ListPagePictures() =>
        records
            .List<Sponsor>(SiteRecordKinds.Sponsor)
            .Values.Select(sponsor => sponsor.Picture)
            .Concat(records.List<StaticPage>(SiteRecordKinds.Page).Values.SelectMany(page => page.Pictures));

    private static IEnumerable<Article> ListTexts(StoredArticle stored) =>
        stored.Plans.Select(plan => plan.To).Append(stored.Article);

    private static IEnumerable<Picture?> ListPictures(StoredArticle stored) =>
        ListTexts(stored)
            .SelectMany(text =>
                text.Videos.Select(video => video.Still).Concat(text.Pictures).Append(text.SharePicture)
            );
}
