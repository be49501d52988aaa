using Broadsheet.Clients.Comments;
using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;
using Broadsheet.Formats.Archives.Comments;
using Broadsheet.Hosting.People;
using Broadsheet.Site.Urls;
using Broadsheet.Text;

namespace Broadsheet.Ingestion.Imports;

/// <summary>Reads the comments of an export into batches for the spool. E-mail addresses become hashes.</summary>
internal static class CommentBatcher
{
    private const int MaxThreads = 100;

    // With one more comment of the greatest length, a batch still fits into a MongoDB document.
    private const int MaxCharacters = 500_000;

    /// <summary>At least one batch. With a site's URL, only the links to its host can match an article.</summary>
    public static IEnumerable<CommentBatch> Read(Archive archive, Uri? siteUrl)
    {
        var batch = new CommentBatch();
        var rest = new ImportCommentCounts();
        var postIds = new HashSet<string>();
        var count = 0;
        var characters = 0;
        foreach (var thread in archive.ReadThreads())
        {
            rest = rest.Add(new() { Skipped = thread.Skipped });
            var part = thread.Post is { } post ? FromPost(thread, post, postIds) : FromLink(thread, siteUrl);
            if (thread is { Count: 0, IsClosed: false, WithdrawnIds: [] })
                continue;
            batch.Threads.Add(part);
            var system = archive.Format == ArchiveFormat.Disqus ? "disqus:" + thread.Forum : "wordpress";
            foreach (var comment in part.IsPage ? [] : thread.Comments)
            {
                if (count == CommentImport.MaxComments || characters > MaxCharacters)
                    yield return SplitThread(ref part);
                part.Comments.Add(Convert(comment, system));
                count++;
                characters += comment.Text.Length;
            }
            foreach (var source in thread.WithdrawnIds.Select(id => $"{system}:{id}"))
            {
                if (characters > MaxCharacters)
                    yield return SplitThread(ref part);
                part.Withdrawn.Add(source);
                characters += source.Length;
            }
            if (batch.Threads.Count >= MaxThreads)
                yield return TakeBatch();
        }
        yield return batch with
        {
            Rest = rest,
        };

        CommentBatch SplitThread(ref ImportThread part)
        {
            var full = TakeBatch();
            part = part with { Count = 0, Comments = [], Withdrawn = [] };
            batch.Threads.Add(part);
            return full;
        }

        CommentBatch TakeBatch()
        {
            var full = batch;
            batch = new();
            count = 0;
            characters = 0;
            return full;
        }
    }

    // The id comes from the guid, so it tells two old sites apart, and it survives a change of the old site's URL.
    private static ImportThread FromPost(ArchiveThread thread, ArchivePost post, HashSet<string> postIds)
    {
        var id = PostConverter.GetId(post);
        // ExportSpooler gives a copy the same id.
        if (!postIds.Add(id))
            id = PostConverter.DeriveId(id, post.Id);
        return Create(thread, id) with { ArticleId = id, IsPage = post.IsPage };
    }

    private static ImportThread FromLink(ArchiveThread thread, Uri? siteUrl)
    {
        var url = thread.Url;
        if (url is not null && siteUrl is not null && !IsSameHost(url, siteUrl))
            url = null;
        return Create(thread, $"disqus {thread.Forum} {thread.Id}") with
        {
            ArticleId = thread.PostGuid is { } guid ? PostConverter.GetId(guid) : null,
            UrlKey = url is null ? null : ToKey(url),
        };
    }

    private static bool IsSameHost(Uri one, Uri other) =>
        WebAddress.GetCanonicalHost(one) == WebAddress.GetCanonicalHost(other);

    // Disqus records the URL of a thread's first reader, to which a newsletter may have added that reader's address.
    private static string? ToKey(Uri url)
    {
        if (FormerUrl.ToKey(url.PathAndQuery) is not { } key || key == "/")
            return null;
        var (path, parameters) = FormerUrl.Split(key);
        return FormerUrl.Join(path, parameters.Where(parameter => !parameter.Contains('@')));
    }

    private static ImportThread Create(ArchiveThread thread, string name) =>
        new(ImportedItem.GetThreadId(name), thread.Title)
        {
            IsClosed = thread.IsClosed,
            Created = thread.Created,
            Count = thread.Count,
        };

    // Some readers type their address into both fields.
    private static string GetName(ArchiveComment comment) =>
        comment.Name.Equals(comment.Email, StringComparison.OrdinalIgnoreCase)
            ? comment.Name.Split('@')[0]
            : comment.Name;

    private static ImportedComment Convert(ArchiveComment comment, string system) =>
        new("", $"{system}:{comment.Id}", GetName(comment), comment.Text, comment.Created)
        {
            Parent = comment.Parent is null ? null : $"{system}:{comment.Parent}",
            ReplyTo = comment.ReplyTo is null ? null : $"{system}:{comment.ReplyTo}",
            AddressHash = comment.Email is null ? null : DataSubject.DeriveId(PersonKind.Reader, comment.Email),
            IsHeld = comment.IsHeld,
        };
}
