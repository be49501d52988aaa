namespace Broadsheet.Contracts;

/// <summary>
/// The states of all mirrors: which are switched on, and which can be reached. It is the value of a site record. As an
/// event and at <see cref="Path"/>, it serves only the rolling upgrade from releases up to 0.6, which lack that record.
/// </summary>
[SentBy("Publication")]
public sealed record MirrorsChanged
{
    /// <summary>The key of the only site record of its kind.</summary>
    public const string Key = "site";

    /// <summary>Ingestion's route for it. Below <c>/api</c>, the gateway forwards only declared routes.</summary>
    public const string Path = "/api/inner/mirrors";

    /// <summary>Every mirror that was ever switched or checked. Others are on, and not known to be reachable.</summary>
    public required IReadOnlyList<Mirror> Mirrors { get; init; }

    /// <summary>
    /// The secret with which a gateway proves that it belongs to this site. Only the services know it.
    /// </summary>
    public required string Secret { get; init; }

    /// <summary>
    /// A number that grows with each change. It shows which event is newer if they arrive in the wrong order.
    /// </summary>
    public required long Revision { get; init; }

    /// <summary>Time of the change.</summary>
    public required DateTimeOffset ChangedAt { get; init; }

    /// <summary>Whether it is newer than a known state. A new database has another secret, and counts anew.</summary>
    public bool Replaces(MirrorsChanged? known) => known is null || known.Secret != Secret || known.Revision < Revision;
}
