namespace Broadsheet.Search.Indexing;

/// <summary>Names of the index's fields.</summary>
internal static class IndexFields
{
    /// <summary>The article's id; also the last sort key.</summary>
    public const string Id = "id";

    /// <summary>The article's version, also stored for withdrawn articles.</summary>
    public const string Version = "version";

    /// <summary>The language whose rules apply to the text. Withdrawn articles have none.</summary>
    public const string Language = "language";

    /// <summary>The paths of its section and of all parent sections, decoded and in lower case.</summary>
    public const string Section = "section";

    /// <summary>The same sections for counting, see <see cref="IndexedArticle.LevelsOf"/>.</summary>
    public const string Levels = "levels";

    /// <summary>The keys of its topics.</summary>
    public const string Topic = "topic";

    /// <summary>The name of its story, if it has one.</summary>
    public const string Story = "story";

    /// <summary>1 if it has a picture of which there is a master; missing otherwise.</summary>
    public const string HasPicture = "hasPicture";

    /// <summary>Time of first publication, in milliseconds since 1970.</summary>
    public const string FirstPublished = "firstPublished";

    /// <summary>The whole text by the rules of its language.</summary>
    public const string Text = "text";

    /// <summary>The whole text as exact words.</summary>
    public const string Exact = "exact";

    /// <summary>Long words by their beginning and end, see <see cref="Language.LongWord"/>.</summary>
    public const string LongWords = "longWords";

    /// <summary>The data for search results as JSON: <see cref="IndexedArticle"/>.</summary>
    public const string Article = "article";

    /// <summary>A live blog with its posts as JSON: <see cref="IndexedLiveBlog"/>. Other articles have none.</summary>
    public const string LiveBlog = "liveBlog";
}
