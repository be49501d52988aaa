using System.Text.Json.Nodes;

namespace Broadsheet.Search.Engines.OpenSearch;

/// <summary>One write of a bulk request.</summary>
/// <param name="Action"><c>index</c>, <c>create</c> or <c>delete</c>.</param>
/// <param name="Target">The id of the document, and the condition of the write.</param>
/// <param name="Source">The document as one line of JSON; null for a deletion.</param>
internal sealed record BulkOperation(string Action, JsonObject Target, byte[]? Source)
{
    /// <summary>Writes a document unless it has a higher version, or, without a rewrite, the same.</summary>
    public static BulkOperation IfNewer(string id, long version, bool rewrite, byte[] source) =>
        new(
            "index",
            new()
            {
                ["_id"] = id,
                ["version"] = version,
                ["version_type"] = rewrite ? "external_gte" : "external",
            },
            source
        );

    /// <summary>
    /// Writes a document unless it has changed since it was read; <paramref name="read"/> is null if it was missing.
    /// </summary>
    public static BulkOperation IfUnchanged(string id, JsonNode? read, byte[] source) =>
        read is null
            ? new("create", new() { ["_id"] = id }, source)
            : new(
                "index",
                new()
                {
                    ["_id"] = id,
                    ["if_seq_no"] = (long)read["_seq_no"]!,
                    ["if_primary_term"] = (long)read["_primary_term"]!,
                },
                source
            );
}
