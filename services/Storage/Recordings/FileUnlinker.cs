using Broadsheet.Contracts;
using Broadsheet.Storage.Articles;
using Broadsheet.Storage.LivePosts;

namespace Broadsheet.Storage.Recordings;

/// <summary>Takes a video, an audio file or a document out of every article and post. Can be repeated.</summary>
internal sealed class FileUnlinker(
    IArticleStore articles,
    ArticleEditor editor,
    ILivePostStore posts,
    LivePostEditor postEditor
)
{
    public async Task UnlinkAsync(string id, CancellationToken cancellation)
    {
        foreach (var article in await articles.FindByMediumAsync(id, cancellation))
            await editor.ExecuteOrSkipAsync(article.Id, new ArticleCommand.RemoveFile(id), cancellation);
        foreach (var stored in await posts.FindByMediumAsync(id, cancellation))
        {
            var edit = new LivePostEdit { Body = LinkedDocument.RemoveLinks(stored.Post.Body, id) };
#pragma warning disable BS0001 // A post that was withdrawn meanwhile shows no link.
            await postEditor.ChangeAsync(stored.Post.ArticleId, stored.Id, edit, cancellation);
#pragma warning restore BS0001
        }
    }
}
