using Broadsheet.Site.Languages;

namespace Broadsheet.Site.Comments;

/// <summary>Finds the words of notices.</summary>
public static class CommentNotices
{
    /// <summary>The key in <see cref="ReaderText"/>. Its text may have the placeholder <c>{limit}</c>.</summary>
    public static string GetTextKey(this CommentNotice notice) =>
        notice switch
        {
            CommentNotice.BadAddress => "badAddress",
            CommentNotice.TooMany => "tooMany",
            CommentNotice.TryLater => "tryLater",
            _ => $"comments{notice}",
        };
}
