namespace Broadsheet.Storage.Recordings;

/// <summary>Reads a file from its chunks, one at a time. It can seek.</summary>
internal sealed class ChunkStream(IChunkStore chunks, string file, long length) : Stream
{
    private (int Index, byte[] Content) current = (-1, []);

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

    /// <summary>Replaces bytes of the file in the store, from a position on.</summary>
    public async Task OverwriteAsync(long position, ReadOnlyMemory<byte> bytes, CancellationToken cancellation)
    {
        for (Position = position; !bytes.IsEmpty; )
        {
            var (index, offset) = await LoadAsync(cancellation);
            var count = Math.Min(bytes.Length, current.Content.Length - offset);
            bytes.Span[..count].CopyTo(current.Content.AsSpan(offset));
            await chunks.WriteAsync(file, index, current.Content, cancellation);
            bytes = bytes[count..];
            Position += count;
        }
    }

    private async Task<(int Index, int Offset)> LoadAsync(CancellationToken cancellation)
    {
        var (index, offset) = ((int)(Position / IChunkStore.ChunkBytes), (int)(Position % IChunkStore.ChunkBytes));
        if (index != current.Index)
            current = (
                index,
                await chunks.ReadAsync(file, index, cancellation)
                    ?? throw new IOException($"Chunk {index} of the recording {file} is missing.")
            );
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
