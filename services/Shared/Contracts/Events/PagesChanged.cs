namespace Broadsheet.Contracts;

/// <summary>Pages have changed. Every gateway evicts the pages with these tags.</summary>
[SentBy("Admin", "Audience", "Rendering", "Storage")]
public sealed record PagesChanged
{
    /// <summary>
    /// Tags as named in the <c>Cache-Tag</c> header of each page, for example <c>home</c>, <c>article:4f0c…</c>,
    /// <c>section:news/politics</c>.
    /// </summary>
    public required IReadOnlyList<string> Tags { get; init; }

    /// <summary>
    /// Tags of withdrawn articles. Their pages are never served again, even while Rendering is down.
    /// </summary>
    public IReadOnlyList<string> Gone { get; init; } = [];

    /// <summary>
    /// Tags of changed articles with a paywall or a retraction; null if there are none. Their earlier pages may have
    /// more than the teaser, or lack the mark, so they are dropped like those under <see cref="Gone"/>.
    /// </summary>
    public IReadOnlyList<string>? Restricted { get; init; }

    /// <summary>
    /// Articles that were withdrawn just now. Each gateway confirms them with <see cref="ArticleRemoved"/>.
    /// </summary>
    public IReadOnlyList<WithdrawnVersion> Withdrawn { get; init; } = [];

    /// <summary>
    /// Messages for readers of open pages; empty if nothing is news, as when a service is rebuilt.
    /// </summary>
    public IReadOnlyList<PageChange> Changes { get; init; } = [];

    /// <summary>
    /// The <see cref="Tags"/> that only the import of an archive has changed; null if there are none.
    /// Subscribers of their feeds are not notified.
    /// </summary>
    public IReadOnlyList<string>? QuietTags { get; init; }

    /// <summary>Changed posts of live blogs, for open pages of their articles.</summary>
    public IReadOnlyList<PostChange> Posts { get; init; } = [];

    /// <summary>Time of the change.</summary>
    public required DateTimeOffset ChangedAt { get; init; }
}
