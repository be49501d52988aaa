using Broadsheet.Formats.Articles;

namespace Broadsheet.Formats.Feeds;

/// <summary>Metadata of a feed, and its items in their original order.</summary>
public sealed record ParsedFeed
{
    /// <summary>Name and version of the format: <c>RSS 2.0</c>.</summary>
    public string Format { get; init; } = "";

    public string? Title { get; init; }

    /// <summary>BCP 47 tag, as the feed gives it.</summary>
    public string? Language { get; init; }

    /// <summary>Time for which the feed asks not to be fetched again.</summary>
    public TimeSpan? Ttl { get; init; }

    /// <summary>Address of the website that the feed belongs to.</summary>
    public Uri? Home { get; init; }

    /// <summary>The feed's own address, as the feed gives it.</summary>
    public Uri? Self { get; init; }

    /// <summary>WebSub hubs that push the feed's changes.</summary>
    public IReadOnlyList<Uri> Hubs { get; init; } = [];

    public string? Rights { get; init; }

    public IReadOnlyList<ArticleDraft> Items { get; init; } = [];

    /// <summary>Reasons for the items that were left out, one sentence each.</summary>
    public IReadOnlyList<string> Dropped { get; init; } = [];
}
