namespace Broadsheet.Contracts;

/// <summary>
/// An erased article is a withdrawn one with the highest possible version, and with nothing of its own but the id. This
/// tombstone travels as every version does, so it replaces the article in each store and no late event can undo that.
/// No page or response shows it. The tombstone of a killed article stays killed, so that its URLs are gone and not
/// unknown.
/// </summary>
public static class Erasure
{
    /// <summary>The version of every tombstone.</summary>
    public const int Version = int.MaxValue;

    /// <summary>The header of Storage's 404 for an erased article. The public API does not pass it on.</summary>
    public const string Header = "Article-Erased";

    /// <summary>Whether the article is a tombstone.</summary>
    public static bool IsErased(this Article article) => article.Version == Version;

    /// <summary>Whether the article is the tombstone of a sample, of which nothing shall tell.</summary>
    public static bool IsForgotten(this Article article) =>
        article.IsErased() && article is { Kill: null, Expires: null };

    /// <summary>
    /// Whether the article is the tombstone of an item that its source's retention has deleted. Its URLs are gone, but
    /// partners are not told, because nothing was wrong with it.
    /// </summary>
    public static bool IsExpired(this Article article) => article.IsErased() && article.Expires is not null;

    /// <summary>The tombstone of an article. Its fields are those that consumers of events require.</summary>
    public static Article CreateTombstone(string id, DateTimeOffset now) =>
        new()
        {
            Id = id,
            Version = Version,
            Status = ArticleStatus.Withdrawn,
            Language = "und",
            Section = ["Erased"],
            Headline = "",
            Body = "",
            FirstPublished = now,
            Updated = now,
            Source = new Source { Name = "" },
            Path = "/articles/" + id,
        };
}
