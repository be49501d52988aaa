namespace Broadsheet.Contracts;

/// <summary>
/// Receipt: a process no longer serves a withdrawn article. Search and gateways send it, because each of their
/// processes has data of its own.
/// </summary>
[SentBy("Admin", "Gateway", "Search", "Webhooks")]
public sealed record ArticleRemoved
{
    /// <summary>Id of the article, or the <see cref="PictureTag"/> of a picture.</summary>
    public required string ArticleId { get; init; }

    /// <summary>The version that withdrew it.</summary>
    public required int Version { get; init; }

    /// <summary><c>search</c>, <c>gateway</c>, <c>hub</c>, or <c>cdn</c> for the CDN that a gateway purges.</summary>
    public required string Service { get; init; }

    /// <summary>Name of the process, see <see cref="ProcessReported"/>.</summary>
    public required string Process { get; init; }

    /// <summary>Time at which the process removed the article.</summary>
    public required DateTimeOffset RemovedAt { get; init; }
}
