namespace Broadsheet.Site.Comments;

/// <summary>The limits of comments and messages. Lengths count Unicode characters.</summary>
public static class CommentLimits
{
    public const int NameLength = 50;
    public const int CommentLength = 3_000;
    public const int MessageLength = 5_000;

    /// <summary>The explanation of a report, and the passage that an error report quotes.</summary>
    public const int NoteLength = 1_000;

    /// <summary>Comments on a page, replies included.</summary>
    public const int PageSize = 50;

    public const int Featured = 3;

    /// <summary>The number of published comments at which a thread closes.</summary>
    public const int ThreadSize = 5_000;
}
