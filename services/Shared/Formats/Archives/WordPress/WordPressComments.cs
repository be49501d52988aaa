using Broadsheet.Contracts;
using Broadsheet.Formats.Archives.Comments;
using Broadsheet.Text;

namespace Broadsheet.Formats.Archives.WordPress;

/// <summary>Reads the comments of an export.</summary>
internal sealed class WordPressComments(WordPressIndex index, WordPressPosts posts)
{
    /// <summary>A thread for each page and post, and a last one that counts the comments of other items.</summary>
    public IEnumerable<ArchiveThread> ReadThreads()
    {
        var others = index.Comments;
        foreach (var range in index.Pages.Concat(index.Posts))
        {
            var thread = ReadThread(range);
            others -= thread.Count + thread.Skipped.Values.Sum();
            yield return thread;
        }
        if (others > 0)
            yield return new() { Skipped = new Dictionary<string, int> { [SkippedComment.Other] = others } };
    }

    private ArchiveThread ReadThread(FileRange range)
    {
        var item = index.Read(range).Element;
        var post = posts.Read(range, withBody: false);
        var thread = new ArchiveThread
        {
            Post = post,
            Title = post.Draft.Headline,
            Created = post.Draft.FirstPublished,
            IsClosed = item.Find("wp:comment_status") == "closed",
        };
        return ThreadFlattener.Fill(thread, item.Children.Where(child => child.Name == "wp:comment"), element =>
            ReadComment(index.Parser.Expand(element), post)
        );
    }

    private WrittenComment ReadComment(WxrElement element, ArchivePost post)
    {
        var approval = element.Find("wp:comment_approved");
        var comment = new ArchiveComment(
            FindId(element, "wp:comment_id") ?? "",
            CommentHtml.ToName(element.Find("wp:comment_author")),
            CommentHtml.ToText(element.Find("wp:comment_content"), post.Draft.BodyBase),
            FindTime(element) ?? post.Draft.FirstPublished ?? DateTimeOffset.UnixEpoch
        )
        {
            Email = element.Find("wp:comment_author_email"),
            IsHeld = approval == "0",
        };
        var skipKind = (element.Find("wp:comment_type") ?? "comment", approval) switch
        {
            ("comment", "0" or "1") => null,
            (_, "spam") => SkippedComment.Spam,
            (_, "trash" or "post-trashed") => SkippedComment.Trash,
            ("pingback", _) => SkippedComment.Pingback,
            ("trackback", _) => SkippedComment.Trackback,
            _ => SkippedComment.Other,
        };
        return new(comment, FindId(element, "wp:comment_parent"), skipKind);
    }

    private static string? FindId(WxrElement element, string name) =>
        PlainText.ToLine(element.Find(name), 100) is { } id and not "0" ? id : null;

    private DateTimeOffset? FindTime(WxrElement element)
    {
        if (element.FindTime("wp:comment_date_gmt") is { } utc)
            return new DateTimeOffset(utc, TimeSpan.Zero);
        return element.FindTime("wp:comment_date") is { } local ? index.ToUtc(local) : null;
    }
}
