using Broadsheet.Stores.Documents;

namespace Broadsheet.Storage.Recordings;

/// <summary>Chunks that are being uploaded or deleted. The record lets a later upload clean up after a crash.</summary>
/// <param name="Id">Name of the chunks.</param>
/// <param name="IsInS3">Whether they are in S3.</param>
/// <param name="Since">Start of the upload or deletion.</param>
internal sealed record LooseChunks(string Id, bool IsInS3, DateTimeOffset Since) : IDocument
{
    public static readonly DocumentSchema<LooseChunks> Schema = new("looseChunks", [nameof(Since)])
    {
        Holds = HeldData.None,
    };
}
