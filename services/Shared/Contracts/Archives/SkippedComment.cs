namespace Broadsheet.Contracts;

/// <summary>The kinds of comments that an import leaves out.</summary>
public static class SkippedComment
{
    public const string Spam = "spam";
    public const string Trash = "trash";
    public const string Pingback = "pingback";
    public const string Trackback = "trackback";

    /// <summary>It was deleted in Disqus, or its thread was.</summary>
    public const string Deleted = "deleted";

    public const string Empty = "empty";
    public const string Oversized = "oversized";

    /// <summary>Its thread has another comment with the same id.</summary>
    public const string Duplicate = "duplicate";

    /// <summary>Its article or its author was erased on this site.</summary>
    public const string Erased = "erased";

    /// <summary>It has a plugin's type or state, or belongs to an item that is neither a post nor a page.</summary>
    public const string Other = "other";
}
