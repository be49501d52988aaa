using System.ComponentModel.DataAnnotations;

namespace Broadsheet.Search;

/// <summary>Settings of the index, under <c>Search</c>.</summary>
internal sealed class SearchOptions
{
    /// <summary>Megabytes of new articles that are buffered in memory before they are written as a segment.</summary>
    [Range(1, 1_024)]
    public double BufferMegabytes { get; set; } = 16;

    /// <summary>
    /// Seconds until a change is committed to disk. After a crash, uncommitted changes are fetched again from Storage,
    /// so no article is lost.
    /// </summary>
    [Range(0.1, 60)]
    public double CommitSeconds { get; set; } = 1;

    /// <summary>
    /// PEM file with the certificate authorities that are trusted for OpenSearch, instead of those of the system.
    /// </summary>
    public string? OpenSearchCaFile { get; set; }

    /// <summary>Shards of the index in OpenSearch. A change takes effect with the next rebuild.</summary>
    [Range(1, 128)]
    public int OpenSearchShards { get; set; } = 1;

    /// <summary>
    /// Replicas of each shard in OpenSearch, as far as there are nodes. A change takes effect with the next rebuild.
    /// </summary>
    [Range(0, 16)]
    public int OpenSearchReplicas { get; set; } = 1;
}
