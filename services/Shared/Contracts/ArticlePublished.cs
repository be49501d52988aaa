namespace Broadsheet.Contracts;

/// <summary>Storage has a new version that readers should see.</summary>
public sealed record ArticlePublished
{
    /// <summary>The whole article with version and path.</summary>
    public required Article Article { get; init; }

    /// <summary>Time at which this version was stored.</summary>
    public required DateTimeOffset StoredAt { get; init; }

    /// <summary>
    /// The first version that readers got; earlier ones were under embargo. Null in the export and from an earlier
    /// release, where it counts as 1.
    /// </summary>
    public int? FirstPublicVersion { get; init; }

    /// <summary>
    /// True if the version differs from the one before only by a renamed or merged section, topic or author. It is no
    /// news for subscribers.
    /// </summary>
    public bool? IsRefiled { get; init; }

    /// <summary>
    /// Posts of the live blog, in Storage's export only. It repeats the article for each group of posts. On the bus,
    /// each post is a <see cref="LivePostChanged"/>.
    /// </summary>
    public IReadOnlyList<LivePost>? Posts { get; init; }
}
