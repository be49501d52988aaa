using System.Buffers;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.Extensions.ObjectPool;

namespace Broadsheet.Gateway.Fast;

/// <summary>
/// Buffers for connections with TLS. Kestrel encrypts each buffer as a record of its own, and its buffers have 4 KiB.
/// These have the size of the largest record (RFC 8446 section 5.1), so a picture takes a quarter of the records.
/// </summary>
internal sealed class TlsBlockPool : MemoryPool<byte>, IMemoryPoolFeature
{
    private const int BlockBytes = 16 * 1024;

    // 16 MiB at most stay after a burst.
    private const int MaxIdleBlocks = 1_024;

    private static readonly DefaultObjectPool<Block> Blocks = new(
        new DefaultPooledObjectPolicy<Block>(),
        MaxIdleBlocks
    );

    /// <summary>The pool of this process.</summary>
    public static TlsBlockPool Instance { get; } = new();

    /// <inheritdoc />
    public MemoryPool<byte> MemoryPool => this;

    /// <inheritdoc />
    public override int MaxBufferSize => BlockBytes;

    /// <inheritdoc />
    public override IMemoryOwner<byte> Rent(int minBufferSize = -1)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(minBufferSize, BlockBytes);
        return Blocks.Get();
    }

    /// <inheritdoc />
    protected override void Dispose(bool disposing) { }

    private sealed class Block : IMemoryOwner<byte>
    {
        public Memory<byte> Memory { get; } = GC.AllocateUninitializedArray<byte>(BlockBytes);

        public void Dispose() => Blocks.Return(this);
    }
}
