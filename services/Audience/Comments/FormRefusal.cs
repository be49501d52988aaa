using Broadsheet.Site.Comments;

namespace Broadsheet.Audience.Comments;

/// <summary>The reason why a reader's form was not accepted.</summary>
/// <param name="Notice">The message for the reader.</param>
/// <param name="Limit">The number of characters that a field may have.</param>
internal sealed record FormRefusal(CommentNotice Notice, int Limit = 0)
{
    /// <summary>Checks the length of a field; null if it is fine.</summary>
    public static FormRefusal? CheckLength(string text, int limit) =>
        CommentText.IsLonger(text, limit) ? new(CommentNotice.TooLong, limit) : null;

    /// <summary>Checks a field that must not be empty.</summary>
    public static FormRefusal? CheckText(string text, int limit) =>
        CommentText.IsBlank(text) ? new(CommentNotice.Empty) : CheckLength(text, limit);
}
