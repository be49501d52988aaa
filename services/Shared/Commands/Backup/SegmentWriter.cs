using System.Buffers.Binary;
using System.Security.Cryptography;

namespace Broadsheet.Commands.Backup;

/// <summary>
/// Cuts the records of a part into segments. The content of a record decides whether a segment ends after it. So a
/// changed record changes one or two segments, and the next backup writes only these.
/// </summary>
internal sealed class SegmentWriter(BackupFolder folder)
{
    private const int AverageRecords = 500;
    private const int MaxBytes = 16 * 1024 * 1024;

    private readonly MemoryStream segment = new();
    private readonly List<string> names = [];

    public long Count { get; private set; }

    public async Task AddAsync(byte[] line, CancellationToken cancellation)
    {
        segment.Write(line);
        segment.WriteByte((byte)'\n');
        Count++;
        if (
            BinaryPrimitives.ReadUInt32LittleEndian(SHA256.HashData(line)) % AverageRecords == 0
            || segment.Length >= MaxBytes
        )
            await FlushAsync(cancellation);
    }

    public async Task<PartManifest> CompleteAsync(string part, CancellationToken cancellation)
    {
        await FlushAsync(cancellation);
        return new PartManifest(part, Count, names);
    }

    private async Task FlushAsync(CancellationToken cancellation)
    {
        if (segment.Length == 0)
            return;
        names.Add(await folder.WriteSegmentAsync(segment.ToArray(), cancellation));
        segment.SetLength(0);
    }
}
