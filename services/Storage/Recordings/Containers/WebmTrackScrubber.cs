using System.Runtime.CompilerServices;
using System.Text;
using Broadsheet.Contracts;

namespace Broadsheet.Storage.Recordings.Containers;

/// <summary>Blanks the blocks of a WebM file's text and data tracks (RFC 9559, section 10).</summary>
internal static class WebmTrackScrubber
{
    private const long Segment = 0x18538067;
    private const long Cluster = 0x1F43B675;
    private const long SimpleBlock = 0xA3;
    private const long BlockGroup = 0xA0;
    private const long GroupedBlock = 0xA1;
    private const int MaxReadBytes = 2_000;

    public static async Task ScrubAsync(ChunkStream file, ScrubPlan plan, CancellationToken cancellation)
    {
        var kinds = WebmReader.ListOtherTracks(await file.ReadAtAsync(0, IChunkStore.ChunkBytes, cancellation));
        if (kinds.Count == 0)
            return;
        var tallies = kinds.Keys.ToDictionary(track => track, _ => new CueTally());
        await foreach (var block in ListBlocksAsync(file, cancellation))
            if (kinds.GetValueOrDefault(block.Track) == OmissionKind.Subtitles)
                tallies[block.Track].Add(Encoding.UTF8.GetString(block.Content.Span));

        var dropped = kinds.Keys.Where(track => plan.Removes(tallies[track].Kind)).ToHashSet();
        if (dropped.Count == 0)
            return;
        await foreach (var block in ListBlocksAsync(file, cancellation))
            if (dropped.Contains(block.Track))
                await WebmScrubber.VoidAsync(file, block.Start, block.End, cancellation);
    }

    private static async IAsyncEnumerable<Block> ListBlocksAsync(
        ChunkStream file,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        for (long at = 0; at < file.Length; )
        {
            var bytes = await file.ReadAtAsync(at, MaxReadBytes, cancellation);
            if (WebmScrubber.ReadHeader(bytes) is not var (id, headerBytes, size))
                yield break;
            if (size is null || id is Segment or Cluster)
            {
                at += headerBytes;
                continue;
            }
            var end = Math.Min(at + headerBytes + size.Value, file.Length);
            var content = WebmReader.Find(bytes, id);
            if (id == BlockGroup)
                content = WebmReader.Find(content, GroupedBlock);
            var read = 0;
            if (id is SimpleBlock or BlockGroup && WebmReader.ReadVariable(content.Span, ref read) is { } track)
                yield return new(at, end, track.Raw - track.Marker, content[read..]);
            at = end;
        }
    }

    private readonly record struct Block(long Start, long End, long Track, ReadOnlyMemory<byte> Content);
}
