namespace Broadsheet.Contracts;

/// <summary>Receipt: a Search process finds (or, after a withdrawal, no longer finds) this version.</summary>
[SentBy("Search")]
public sealed record ArticleIndexed
{
    /// <summary>Id of the article.</summary>
    public required string ArticleId { get; init; }

    /// <summary>Number of the version.</summary>
    public required int Version { get; init; }

    /// <summary>Time at which search first found it.</summary>
    public required DateTimeOffset IndexedAt { get; init; }
}
