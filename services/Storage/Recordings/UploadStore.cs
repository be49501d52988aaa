using System.Security.Cryptography;
using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Storage.Recordings;

/// <summary>Collects files that are sent in parts. Any process can take the next part.</summary>
internal sealed class UploadStore(DocumentCollection<LooseChunks> loose, ChunkedFiles files, TimeProvider time)
{
    private static readonly Problem NotFound = new(
        "There is no such upload. It was used, cancelled, or got no part for a day. Start a new one.",
        StatusCodes.Status404NotFound
    );

    private static readonly Problem Mixed = new Problem(
        "Two requests have sent parts at the same time, so the upload is discarded. Start a new one.",
        StatusCodes.Status409Conflict
    ).WithCode("incomplete");

    public static Upload Describe(LooseChunks file) =>
        new(file.Id, file.Size!.Value, file.Received, file.Since + ChunkedFiles.Lifetime);

    public async Task<Result<LooseChunks>> BeginAsync(long size, CancellationToken cancellation) =>
        size switch
        {
            <= 0 => new Problem("size: give the size of the whole file in bytes."),
            > Recording.MaxBytes => Recording.TooLarge,
            _ => await files.BeginAsync(size, cancellation),
        };

    public async Task<Result<LooseChunks>> FindAsync(string id, CancellationToken cancellation) =>
        await loose.FindAsync(id, cancellation) is { Size: not null } file ? file : NotFound;

    public async Task<Result<LooseChunks>> FindCompleteAsync(string id, CancellationToken cancellation) =>
        (await FindAsync(id, cancellation)).Then<LooseChunks>(file =>
            Describe(file).CheckComplete() is { } problem ? problem : file
        );

    /// <summary>Stores a part chunk by chunk, so that little is lost if its request breaks off.</summary>
    public async Task<Result<LooseChunks>> AppendAsync(
        string id,
        long offset,
        Stream part,
        CancellationToken cancellation
    )
    {
        while (true)
        {
            var chunk = await ChunkedFiles.ReadChunkAsync(part, cancellation);
            // Read after the chunk has arrived, because a repeated request may have overtaken a stalled one.
            var found = await FindAsync(id, cancellation);
            if (found.Value is not { } file || chunk.Length == 0)
                return found;
            if (Check(file, offset, chunk.Length) is { } problem)
                return problem;
            await files
                .GetStore(file.IsInS3)
                .WriteAsync(id, (int)(offset / IChunkStore.ChunkBytes), chunk, cancellation);
            var next = file with
            {
                Received = offset + chunk.Length,
                Digest = SHA256.HashData([.. file.Digest, .. chunk]),
                Since = time.Now(),
            };
            var stored = await loose.ChangeAsync(
                id,
                known => known.Received == file.Received ? next : known,
                CancellationToken.None
            );
            // It was cancelled during the write, or this chunk may have replaced another one that was counted.
            if (stored is null || !stored.Digest.SequenceEqual(next.Digest))
            {
                await files.ReleaseAsync(file);
                return stored is null ? NotFound : Mixed;
            }
            offset = next.Received;
        }
    }

    public ChunkStream Open(LooseChunks file) => new(files.GetStore(file.IsInS3), file.Id, file.Received);

    public async Task<Problem?> DeleteAsync(string id, CancellationToken cancellation)
    {
        var found = await FindAsync(id, cancellation);
        if (found.Ok)
            await files.ReleaseAsync(found.Value);
        return found.Problem;
    }

    private static Problem? Check(LooseChunks file, long offset, int length)
    {
        if (offset != file.Received)
            return new($"offset: the upload continues at {file.Received}.", StatusCodes.Status409Conflict);
        if (offset + length > file.Size)
            return new($"The part ends after the {file.Size} bytes of the file. Start a new upload with its size.");
        return length < IChunkStore.ChunkBytes && offset + length < file.Size
            ? new(
                $"The size of each part but the last must be a multiple of {IChunkStore.ChunkBytes} bytes. "
                    + $"The upload continues at {offset}."
            )
            : null;
    }
}
