namespace Broadsheet.Rendering.Syndication;

/// <summary>A feed format.</summary>
/// <param name="File">File name below the address of a list.</param>
/// <param name="MediaType">Its media type, without parameters.</param>
/// <param name="Name">Its name in feed readers.</param>
/// <param name="Write">Renders a page of a feed.</param>
internal sealed record FeedFormat(string File, string MediaType, string Name, Func<FeedContent, byte[]> Write)
{
    public static FeedFormat Rss { get; } = new("feed.xml", "application/rss+xml", "RSS", RssFeedWriter.Write);

    public static FeedFormat Atom { get; } = new("feed.atom", "application/atom+xml", "Atom", AtomFeedWriter.Write);

    public static FeedFormat Json { get; } =
        new("feed.json", "application/feed+json", "JSON Feed", JsonFeedWriter.Write);

    /// <summary>ninjs 3.0 (IPTC) for news systems.</summary>
    public static FeedFormat Ninjs { get; } = new("feed.ninjs.json", "application/json", "ninjs", NinjsWriter.Write);

    /// <summary>NewsML-G2 (IPTC) for news systems.</summary>
    public static FeedFormat NewsMl { get; } =
        new("feed.newsml.xml", "application/vnd.iptc.g2.newsmessage+xml", "NewsML-G2", NewsMlWriter.Write);

    public static IReadOnlyList<FeedFormat> All { get; } = [Rss, Atom, Json, Ninjs, NewsMl];

    /// <summary>Formats of feed readers, to which pages link.</summary>
    public static IReadOnlyList<FeedFormat> ForReaders { get; } = [Rss, Atom, Json];

    /// <summary>Whether the feed names its withdrawn articles.</summary>
    public bool HasDeletionMarks => this == Atom || this == Ninjs;

    /// <summary>Path of the feed for the list at <paramref name="path"/>.</summary>
    public string PathFor(string path) => path.TrimEnd('/') + "/" + File;

    /// <summary>
    /// Splits the decoded address of a feed into its format and the address of its list: <c>/news/feed.atom</c> belongs
    /// to <c>/news</c>. Null if it is not the address of a feed.
    /// </summary>
    public static (FeedFormat Format, string List)? Parse(string path) =>
        All.FirstOrDefault(format => path.EndsWith("/" + format.File, StringComparison.Ordinal)) is { } format
            ? (format, path[..^(format.File.Length + 1)])
            : null;
}
