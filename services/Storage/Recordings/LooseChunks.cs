using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Storage.Recordings;

/// <summary>Chunks that are being uploaded or deleted. The record lets a job clean up after a crash.</summary>
/// <param name="Id">Name of the chunks.</param>
/// <param name="IsInS3">Whether they are in S3.</param>
/// <param name="Since">Start of the upload or deletion, or arrival of the latest part.</param>
internal sealed record LooseChunks(string Id, bool IsInS3, DateTimeOffset Since) : ExtensibleRecord, IDocument
{
    public static readonly DocumentField<LooseChunks, DateTimeOffset> BySince = new(chunks => chunks.Since);

    public static readonly DocumentSchema<LooseChunks> Schema = new("looseChunks", [BySince]) { Holds = HeldData.None };

    /// <summary>Size of a file that is sent in parts; null for other chunks.</summary>
    public long? Size { get; init; }

    /// <summary>Bytes of that file that are stored.</summary>
    public long Received { get; init; }

    /// <summary>SHA-256 of the previous digest and the last chunk. A running hash could not be stored.</summary>
    public byte[] Digest { get; init; } = [];
}
