namespace Broadsheet.Search.Engines.OpenSearch;

/// <summary>Reads and changes the <see cref="IndexState"/> of an index.</summary>
internal sealed class IndexStateStore(OpenSearchClient client, BulkWriter bulk)
{
    /// <summary>Reads the state; that of a new index has no values.</summary>
    public async Task<IndexState> ReadAsync(string alias, CancellationToken cancellation) =>
        OpenSearchDocument.Read<IndexState>(
            (await client.GetAsync(OpenSearchDocument.StateField, [(alias, IndexState.Id)], cancellation))[0]
        ) ?? new();

    /// <summary>
    /// Changes the state atomically. Returns false, and writes nothing, if <paramref name="change"/> returns null.
    /// </summary>
    public async Task<bool> TryChangeAsync(
        string alias,
        Func<IndexState, IndexState?> change,
        CancellationToken cancellation
    )
    {
        while (true)
        {
            var read = (await client.GetAsync(OpenSearchDocument.StateField, [(alias, IndexState.Id)], cancellation))[
                0
            ];
            if (change(OpenSearchDocument.Read<IndexState>(read) ?? new()) is not { } changed)
                return false;
            var write = BulkOperation.IfUnchanged(IndexState.Id, read, OpenSearchDocument.CreateState(changed));
            if (await bulk.WriteAsync(alias, write, cancellation))
                return true;
        }
    }
}
