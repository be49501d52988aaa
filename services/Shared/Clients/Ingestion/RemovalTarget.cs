namespace Broadsheet.Clients.Ingestion;

/// <summary>A store or process that must no longer serve a killed article.</summary>
/// <param name="Service">
/// Name of the service or outside system that had the article, such as a gateway or the CDN; or
/// <c>translation</c>.
/// </param>
/// <param name="Process">The process; absent for a store that all processes of the service share.</param>
/// <param name="State"><c>done</c>; <c>waiting</c> for its receipt; or <c>down</c>, because it does not report.</param>
/// <param name="RemovedAt">Time at which it removed the article; for a lost process, the latest possible.</param>
/// <param name="LastSeen">Time of the last report of the process.</param>
public sealed record RemovalTarget(
    string Service,
    string? Process,
    string State,
    DateTimeOffset? RemovedAt,
    DateTimeOffset? LastSeen
)
{
    public const string Done = "done";

    public const string Waiting = "waiting";

    public const string Down = "down";

    /// <summary>The <see cref="Service"/> of a translation, which has a report of its own.</summary>
    public const string Translation = "translation";

    /// <summary>Id of the translation.</summary>
    public string? ArticleId { get; init; }

    /// <summary>Language of the translation, as a BCP 47 tag.</summary>
    public string? Language { get; init; }

    /// <summary>The social account that has a post of it.</summary>
    public string? Account { get; init; }

    /// <summary>The URL of that post, or of the account if it is not known.</summary>
    public string? Url { get; init; }

    /// <summary>True if it waits for a person: the site cannot remove the post, or the translation is public.</summary>
    public bool? NeedsPerson { get; init; }
}
