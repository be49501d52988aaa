namespace Broadsheet.Contracts;

/// <summary>
/// Cache tag of all renditions of a picture, as in <see cref="PagesChanged.Tags"/> and <c>Cache-Tag</c>. It also stands
/// for the picture in receipts (<see cref="ArticleRemoved"/>).
/// </summary>
public static class PictureTag
{
    /// <summary>
    /// The version in a receipt for a kill. Receipts for other removals, which may be undone, have 0.
    /// </summary>
    public const int KilledVersion = 1;

    private const string Prefix = "media:";

    /// <summary>The tag of a picture.</summary>
    public static string FromId(string mediumId) => Prefix + mediumId;

    /// <summary>Whether a tag is a picture's.</summary>
    public static bool Matches(string tag) => tag.StartsWith(Prefix, StringComparison.Ordinal);
}
