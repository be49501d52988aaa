namespace Broadsheet.Contracts;

/// <summary>Storage has a new version in which the article is withdrawn.</summary>
[SentBy("Storage")]
public sealed record ArticleWithdrawn
{
    /// <summary>The whole article, with the status "withdrawn".</summary>
    public required Article Article { get; init; }

    /// <summary>Time at which this version was stored.</summary>
    public required DateTimeOffset StoredAt { get; init; }
}
