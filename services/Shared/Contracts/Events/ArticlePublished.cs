namespace Broadsheet.Contracts;

/// <summary>A public version of an article, as a line of the export has it.</summary>
/// <remarks>It is also the event by which Storage announces a new version that readers should see.</remarks>
[SentBy("Storage")]
public sealed record ArticlePublished
{
    /// <summary>The whole article with version and path.</summary>
    public required Article Article { get; init; }

    /// <summary>Time at which this version was stored.</summary>
    public required DateTimeOffset StoredAt { get; init; }

    /// <summary>
    /// The first version that readers got; earlier ones were under embargo. Absent in the export and from an earlier
    /// release, where it counts as 1.
    /// </summary>
    public int? FirstPublicVersion { get; init; }

    /// <summary>
    /// True if the version differs from the one before only by a renamed or merged section, topic or author. It is no
    /// news for subscribers.
    /// </summary>
    public bool? IsRefiled { get; init; }

    /// <summary>Posts of a live blog. The export repeats the article for each group of posts.</summary>
    /// <remarks>Only the export has them. On the bus, each post is a <see cref="LivePostChanged"/>.</remarks>
    public IReadOnlyList<LivePost>? Posts { get; init; }
}
