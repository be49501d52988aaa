namespace Broadsheet.Storage.Recordings;

/// <summary>Reads a file from its chunks, one at a time. It can seek.</summary>
internal sealed class ChunkStream(IChunkStore chunks, string file, long length) : Stream
{
    private static readonly byte[] Zeros = new byte[64 * 1024];

    private (int Index, byte[] Content) current = (-1, []);
    private bool isChanged;

    public override bool CanRead => true;

    public override bool CanSeek => true;

    public override bool CanWrite => false;

    public override long Length => length;

    public override long Position { get; set; }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (Position >= length)
            return 0;
        var (_, offset) = await LoadAsync(cancellationToken);
        var count = Math.Min(buffer.Length, current.Content.Length - offset);
        current.Content.AsSpan(offset, count).CopyTo(buffer.Span);
        Position += count;
        return count;
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    /// <summary>Replaces bytes of the file from a position on. <see cref="FlushAsync"/> completes the change.</summary>
    public async Task OverwriteAsync(long position, ReadOnlyMemory<byte> bytes, CancellationToken cancellation)
    {
        for (Position = position; !bytes.IsEmpty; )
        {
            var (_, offset) = await LoadAsync(cancellation);
            var count = Math.Min(bytes.Length, current.Content.Length - offset);
            var target = current.Content.AsSpan(offset, count);
            isChanged |= !target.SequenceEqual(bytes.Span[..count]);
            bytes.Span[..count].CopyTo(target);
            bytes = bytes[count..];
            Position += count;
        }
    }

    /// <summary>Overwrites a range with zeros, as far as it lies within the file.</summary>
    public async Task ClearAsync(long start, long end, CancellationToken cancellation)
    {
        end = Math.Min(end, length);
        for (var at = start; at < end; at += Zeros.Length)
            await OverwriteAsync(at, Zeros.AsMemory(0, (int)Math.Min(Zeros.Length, end - at)), cancellation);
    }

    /// <summary>Reads at most <paramref name="count"/> bytes from a position on.</summary>
    public async Task<byte[]> ReadAtAsync(long position, int count, CancellationToken cancellation)
    {
        var bytes = new byte[Math.Clamp(length - position, 0, count)];
        Position = position;
        await ReadExactlyAsync(bytes, cancellation);
        return bytes;
    }

    public override async Task FlushAsync(CancellationToken cancellationToken)
    {
        if (isChanged)
            await chunks.WriteAsync(file, current.Index, current.Content, cancellationToken);
        isChanged = false;
    }

    private async Task<(int Index, int Offset)> LoadAsync(CancellationToken cancellation)
    {
        var (index, offset) = ((int)(Position / IChunkStore.ChunkBytes), (int)(Position % IChunkStore.ChunkBytes));
        if (index == current.Index)
            return (index, offset);
        await FlushAsync(cancellation);
        var content = await chunks.ReadAsync(file, index, cancellation);
        current = (index, content ?? throw new IOException($"Chunk {index} of the recording {file} is missing."));
        return (index, offset);
    }

    public override long Seek(long offset, SeekOrigin origin)
    {
        var start = origin switch
        {
            SeekOrigin.Begin => 0,
            SeekOrigin.Current => Position,
            _ => length,
        };
        // ZipArchive knows a file that is too short by this.
        return start + offset < 0 ? throw new IOException("Seek before the start.") : Position = start + offset;
    }

    public override void Flush() { }

    // ZipArchive reads some headers like this even when it is opened asynchronously.
    public override int Read(byte[] buffer, int offset, int count) =>
        ReadAsync(buffer, offset, count, CancellationToken.None).GetAwaiter().GetResult();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();
}
