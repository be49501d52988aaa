using Broadsheet.Contracts;

namespace Broadsheet.Commands.Backup;

/// <summary>Makes a part of a new generation from the one before, without writing its unchanged segments.</summary>
internal sealed class PartEditor(BackupFolder folder, Action<string> showProgress)
{
    // So many changes are compared with the last segment. More than these end it anyway.
    private const int ComparedRecords = 200;

    /// <summary>
    /// Adds changed records at the end. The last segment is written again with them, so that frequent runs leave no
    /// tiny files. Null if that segment is damaged.
    /// </summary>
    public async Task<PartManifest?> AppendAsync(
        PartManifest part,
        IAsyncEnumerable<byte[]> changes,
        CancellationToken cancellation
    )
    {
        await using var lines = changes.GetAsyncEnumerator(cancellation);
        var first = new OrderedDictionary<string, byte[]>();
        var hasMore = true;
        while (first.Count < ComparedRecords && (hasMore = await lines.MoveNextAsync()))
            first[RecordId.Read(part.Name, lines.Current)] = lines.Current;
        if (first.Count == 0)
            return part;

        var damaged = new List<string>();
        var tail = await folder
            .ReadLinesAsync(part.Segments.TakeLast(1), damaged, cancellation)
            .ToListAsync(cancellation);
        if (damaged.Count > 0)
            return null;
        var records = new OrderedDictionary<string, byte[]>();
        foreach (var line in tail)
            records[RecordId.Read(part.Name, line)] = line;
        foreach (var (id, line) in first)
            records[id] = line;
        var segments = new SegmentWriter(folder);
        foreach (var line in records.Values)
            await segments.AddAsync(line, cancellation);
        while (hasMore && await lines.MoveNextAsync())
        {
            await segments.AddAsync(lines.Current, cancellation);
            showProgress($"{part.Name}: {Output.Count(segments.Count - tail.Count, "change")}");
        }
        var added = await segments.CompleteAsync(part.Name, cancellation);
        return new(part.Name, part.Count - tail.Count + added.Count, [.. part.Segments.SkipLast(1), .. added.Segments]);
    }

    /// <summary>Takes the killed pictures out of the list, so that their files expire. Reads the whole list.</summary>
    public async Task<PartManifest> RemoveKilledAsync(
        PartManifest pictures,
        PartManifest killed,
        CancellationToken cancellation
    )
    {
        var ids = await folder
            .ReadLinesAsync(killed, cancellation)
            .Select(line => RecordId.Read(killed.Name, line))
            .ToHashSetAsync(cancellationToken: cancellation);
        var (names, count) = (new List<string>(), 0L);
        foreach (var segment in pictures.Segments)
        {
            var lines = await folder.ReadLinesAsync([segment], null, cancellation).ToListAsync(cancellation);
            if (lines.RemoveAll(line => ids.Contains(RecordId.Read(BackupPartNames.Pictures, line))) == 0)
                names.Add(segment);
            else if (lines.Count > 0)
                names.Add(
                    await folder.WriteSegmentAsync([.. lines.SelectMany(line => line.Append((byte)'\n'))], cancellation)
                );
            count += lines.Count;
            showProgress($"{Output.Count(count, "picture")} compared with the kills");
        }
        return new(pictures.Name, count, names);
    }
}
