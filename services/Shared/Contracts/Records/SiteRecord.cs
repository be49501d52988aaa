using System.Text.Json;

namespace Broadsheet.Contracts;

/// <summary>
/// One thing that editors have decided about the site, such as its settings, a section or a front. Ingestion stores
/// the records; every process has a replica.
/// </summary>
public sealed record SiteRecord
{
    /// <summary>One of <see cref="SiteRecordKinds"/>. A process ignores kinds that it does not know.</summary>
    public required string Kind { get; init; }

    /// <summary>Identifies the record within its kind.</summary>
    public required string Key { get; init; }

    /// <summary>1 for the first value, and one more for each change. The API offers it as the ETag.</summary>
    public int Version { get; init; }

    /// <summary>
    /// Orders the writes: microseconds since 1970, and higher than the record's last. Unlike the version it also grows
    /// in a restore, so that running replicas take the restored value.
    /// </summary>
    public long Stamp { get; init; }

    /// <summary>The value as JSON; null if the record was deleted.</summary>
    public string? Json { get; init; }

    /// <summary>Time of the last change.</summary>
    public DateTimeOffset ChangedAt { get; init; }

    /// <summary>Kind and key, joined by a slash.</summary>
    [System.Text.Json.Serialization.JsonIgnore]
    public string Id => CreateId(Kind, Key);

    public static string CreateId(string kind, string key) => $"{kind}/{key}";

    /// <summary>Parses the value; null if the record was deleted.</summary>
    public T? Read<T>()
        where T : class => Json is null ? null : JsonSerializer.Deserialize<T>(Json, ExtensibleRecord.StoredJson);
}
